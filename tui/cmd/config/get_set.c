/* config get, set and unset. */
#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/base/weburl.h"
#include "core/config/conf_shown.h"
#include "core/config/confedit.h"
#include "core/config/confstore.h"
#include "core/hosts/leaving.h"
#include "core/model/unmatched.h"
#include "core/protect/store_use.h"
#include "tui/call/form_fields.h"
#include "tui/call/row_filter.h"
#include "tui/cmd/config/entries.h"
#include "tui/session/settings.h"

/* --- config get --- */

/* The console's table also has the setting's title, and its value in words. */
static bool
has_titles(const struct listing *out)
{
	return out->on_screen != NULL;
}

static void
add_row(struct listing *out, const struct confkey *k, const void *entry)
{
	char key[CONFKEY_TEXT], value[CONF_PRINT_VALUE];
	char *masked = weburl_mask(conf_print_value(value, k->setting, entry));
	const char *text = out->one_value ? value : masked;

	if (has_titles(out) && (!conf_is_text(k->setting) || text[0] == '\0'))
		text = conf_shown(value, k->setting, entry);
	listing_row(out);
	listing_text(out, confkey_text(key, k));
	listing_style(out, STYLE_FAINT);
	listing_text(out, text);
	if (conf_print_is_default(k->setting, entry))
		listing_style(out, STYLE_FAINT);
	if (has_titles(out))
		listing_text(out, k->setting->title);
	x_free(masked);
	listing_detail(out, "%s", k->setting->doc);
	listing_about(out,
	    &(struct subject){ .kind = FOR_SETTING, .setting = key });
}

static void
add_entry(struct listing *out, struct confkey k, const void *entry,
    bool with_defaults)
{
	for (k.setting = conf_sections[k.kind->section].settings;
	     k.setting->name != NULL; k.setting++)
		if (with_defaults || !conf_print_is_default(k.setting, entry))
			add_row(out, &k, entry);
}

static void
add_all(struct listing *out, const struct conf *conf, bool with_defaults)
{
	const void *entry;
	struct confkey k;

	for (const struct confkind *kind = confkinds; kind->word != NULL;
	     kind++)
		for (size_t i = 0;
		     (entry = confkey_entry_at(&k, conf, kind, i)) != NULL; i++)
			add_entry(out, k, entry, with_defaults);
}

static int
add_named(struct listing *out, const char *key, const struct conf *conf,
    struct err *err)
{
	const void *entry;
	struct confkey k;

	if (confkey_parse(&k, key, err) != 0)
		return -1;
	if ((entry = confkey_entry(&k, conf)) == NULL)
		return err_set(err, ERR_FAILED,
		    "the configuration has no %.300s", key);
	out->one_value = k.setting != NULL;
	if (k.setting == NULL)
		add_entry(out, k, entry, true);
	else
		add_row(out, &k, entry);
	return 0;
}

/* key is NULL for all. */
static void
show(struct listing *out, const char *key, const struct verb_call *call,
    const struct model *m)
{
	static const char *const columns[] = { "key", "value", NULL };
	static const char *const titled[] = { "key", "value", "setting", NULL };
	static const char *const on_screen[] = { "setting", "value", "key",
		NULL };
	static const struct listing_key keys[] = {
		{ 'd', "Remove", "config unset" }, { .key = 0 }
	};
	struct err err;

	out->on_screen = call->on_screen ? on_screen : NULL;
	if (key == NULL) {
		add_all(out, model_conf(m), verb_call_flag(call, "--all"));
	} else if (add_named(out, key, model_conf(m), &err) != 0) {
		snprintf(out->note, sizeof out->note, "%s", err.msg);
		out->on_screen = NULL;
		return;
	}
	out->columns = call->on_screen ? titled : columns;
	out->keys = keys;
	out->opens = "config set";
}

static void
list(struct listing *out, const struct verb_call *call, const struct model *m)
{
	show(out, verb_call_typed(call, IS_SETTING), call, m);
}

/* "store.vault". Returns out. */
static const char *
entry_key(char out[CONFKEY_TEXT], const struct verb_call *call,
    const char *name)
{
	snprintf(out, CONFKEY_TEXT, "%s.%s",
	    confkey_kind(call->verb->section)->word, name);
	return out;
}

void
verb_entry_show(struct listing *out, const struct verb_call *call,
    const struct model *m)
{
	char key[CONFKEY_TEXT];

	if (call->args.n > 0 && call->verb->section == CONF_STORE &&
	    confstore_is_main(call->args.v[0])) {
		show(out, "storage", call, m);
		row_filter_keep(out, "key", "storage.backup_*");
		return;
	}
	if (call->args.n > 0) {
		show(out, entry_key(key, call, call->args.v[0]), call, m);
		return;
	}
	show(out, NULL, call, m);
	row_filter_keep(out, "key", entry_key(key, call, "*"));
}

/* --- config set and unset --- */

static void
add_unmatched(void *arg, const char *key, const char *word)
{
	char *line =
	    x_asprintf("Warning: \"%s\" in %s matches nothing.", word, key);

	words_add(arg, line);
	x_free(line);
}

/* Only of the names that this change adds; doctor reports all. */
static void
warn_of_unmatched(struct verb_result *out, const char *changes,
    const struct model *m)
{
	struct words before = { 0 }, after = { 0 };
	struct conf draft;
	struct err ignored;

	conf_init(&draft);
	unmatched_each(model_conf(m), m, add_unmatched, &before);
	if (settings_draft(&draft, model_conf(m), changes, &ignored) == 0)
		unmatched_each(&draft, m, add_unmatched, &after);
	for (size_t i = 0; i < after.n; i++) {
		bool is_old = false;

		for (size_t k = 0; k < before.n; k++)
			is_old |= strcmp(before.v[k], after.v[i]) == 0;
		if (!is_old)
			verb_warn(out, "%s", after.v[i]);
	}
	words_free(&before);
	words_free(&after);
	conf_free(&draft);
}

/* The value may hold a password, so the title leaves it out. */
static int
plan_set(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	struct buf changes = BUF_INIT(BUF_UNLIMITED);
	int rc;

	if (call->args.n % 2 != 0 || call->args.n > WORDS_MAX)
		return err_set(err, ERR_USAGE,
		    "expected a key and its value, up to %d times",
		    WORDS_MAX / 2);
	for (size_t i = 0; i < call->args.n; i += 2)
		confedit_add(&changes, call->args.v[i], NULL,
		    call->args.v[i + 1]);
	out->plan.title = x_asprintf("set %s%s", call->args.v[0],
	    call->args.n > 2 ? " and more" : "");
	out->harmless = true;
	rc = settings_plan(out, changes.p, MODEL_NONE, m, err);
	if (rc == 0 && out->plan.n > 0)
		warn_of_unmatched(out, changes.p, m);
	buf_free(&changes);
	return rc;
}

/* Whether another entry would take the number of the one that the key names. */
static bool
has_successor(const struct confkey *k, const struct conf *conf)
{
	struct confkey next = *k;

	next.number++;
	return k->setting == NULL && k->number > 0 &&
	    confkey_entry(&next, conf) != NULL;
}

/* Without the host, the settings are invalid, but their error would call it
 * unknown. */
static int
explain_kept_host(const char *key, const struct model *m, struct err *err)
{
	FOR_EACH_HOST (h, m)
		if (str_same(str_after(key, "host."), h->name) &&
		    leaving_check(h, m, err) == 0)
			leaving_check_rules(h, model_conf(m), err);
	return -1;
}

static int
plan_removal(struct verb_result *out, const struct verb_call *call,
    const char *key, const struct model *m, struct err *err)
{
	struct confkey k;

	if (confkey_parse(&k, key, err) != 0)
		return -1;
	if (verb_call_flag(call, "--if-needed") &&
	    has_successor(&k, model_conf(m)))
		return err_set(err, ERR_USAGE,
		    "--if-needed cannot tell whether %.200s was removed "
		    "before, "
		    "as the next entry takes its number; leave that option out",
		    key);
	if (k.kind->section == CONF_STORE && k.setting == NULL &&
	    store_use_check_removal(model_conf(m), k.name, err) != 0)
		return -1;
	out->plan.title = x_asprintf("remove %s", key);
	out->harmless = k.setting != NULL;
	if (settings_plan(out, key, MODEL_NONE, m, err) == 0)
		return 0;
	return err->kind == ERR_CONF ? explain_kept_host(key, m, err) : -1;
}

static int
plan_unset(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	return plan_removal(out, call, call->args.v[0], m, err);
}

int
verb_entry_remove(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	char key[CONFKEY_TEXT];

	return plan_removal(out, call, entry_key(key, call, call->args.v[0]), m,
	    err);
}

static void
offer_value(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	if (call->args.n > 0)
		field_offer_setting(out, call->args.v[0], model_conf(m));
}

static const struct verb_field set_fields[] = {
	{ "Key", .help = "such as cluster.NAME.fence_delay" },
	{ "Value", .help = "without quotes; commas or blanks separate a list",
	    .offer = offer_value },
	{ .label = NULL },
};

const struct verb verb_config_get = {
	.name = "config get",
	.title = "Show a setting",
	.operands = { { "KEY", .type = IS_SETTING | IS_OPTIONAL } },
	.options = OPTIONS({ "--all",
	    .help = "also the settings that have their default" }),
	.help = "show a setting, an entry, or all settings",
	.details = "A key is SETTING, storage.SETTING, alarms.SETTING or "
		   "KIND.NAME.SETTING. The kinds are cluster, host, fence, vm, "
		   "backup, replica, group, filter and command; pool, check "
		   "and action have a number for their name. See "
		   "xendeck.conf(5) for the settings. A secret URL is shown "
		   "only if KEY names that one setting.",
	.examples = "config get\n"
		    "config get cluster.berlin\n"
		    "config get host.adler.reserve",
	.list = list,
	.offline = true,
	.subjects = FOR_CLUSTER | FOR_HOST | FOR_SETTING,
};

const struct verb verb_config_set = {
	.name = "config set",
	.title = "Change a setting",
	.operands = { { "KEY", .type = IS_SETTING },
	    { "VALUE", .type = IS_VALUE | IS_REPEATED } },
	.options = OPTIONS(OPTION_UNVERIFIED),
	.help = "change settings in the configuration file",
	.details =
	    "More pairs of key and value may follow. A list takes commas or "
	    "blanks. It creates missing "
	    "entries, keeps comments, checks the result, and keeps the old "
	    "file as FILE.old. A new host's key is host.CLUSTER/NAME.SETTING.",
	.examples =
	    "config set cluster.berlin.on_host_back auto\n"
	    "config set 'backup.test-*.every' weekly 'backup.test-*.at' 03:00",
	.plan = plan_set,
	.subjects = FOR_SETTING,
	.fields = &(const struct verb_form){ "Change a setting",
	    .fields = set_fields },
};

const struct verb verb_config_unset = {
	.name = "config unset",
	.also = ALSO("config delete"),
	.title = "Remove a setting",
	.operands = { { "KEY", .type = IS_SETTING } },
	.options = OPTIONS(OPTION_UNVERIFIED),
	.help = "remove a setting or an entry from the file",
	.examples = "config unset host.adler.reserve\n"
		    "config unset fence.adler",
	.plan = plan_unset,
	.subjects = FOR_SETTING,
	.done_if = BECAUSE_ABSENT,
};
