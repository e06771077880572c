/* store add, set and recipe. Their options are named after the settings that
 * they change. */
#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/config/confedit.h"
#include "core/config/confstore.h"
#include "core/protect/store_use.h"
#include "core/storage/protect.h"
#include "tui/cmd/config/settings_options.h"
#include "tui/cmd/store/store_recipe.h"
#include "tui/session/passphrase.h"
#include "tui/session/settings.h"

static void
advise_use(struct verb_result *out, const char *store, const struct conf *conf)
{
	struct buf names = BUF_INIT(BUF_UNLIMITED);

	store_use_put_list(&names, conf, store);
	verb_preview(out,
	    "No scheduled backup goes there yet. To use it, run: xendeck "
	    "protect --all --replica none --store %s",
	    names.p);
	buf_free(&names);
}

/* The store main has no entry, so no option with a value has a setting. */
static int
check_main(const struct verb_call *call, struct err *err)
{
	const char *location = verb_call_option(call, "--location");

	if (location != NULL)
		return err_set(err, ERR_USAGE,
		    "--location: for the store main, run: xendeck config set "
		    "storage.backup_store %.200s",
		    location);
	for (const struct verb_option *o = call->verb->options; o->name != NULL;
	     o++)
		if (o->value != NULL && verb_call_option(call, o->name) != NULL)
			return err_set(err, ERR_USAGE,
			    "%s: the store main follows each VM's rule; see "
			    "xendeck protect --help",
			    o->name);
	return 0;
}

static int
plan_store(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	const bool encrypts = verb_call_flag(call, "--encrypt");
	const bool declines = verb_call_flag(call, "--no-encrypt");
	char entry[CONFKEY_TEXT];
	struct buf changes = BUF_INIT(BUF_UNLIMITED);
	bool exists, only_shows;
	int rc;

	if (encrypts && declines)
		return err_set(err, ERR_USAGE,
		    "--no-encrypt: not together with --encrypt");
	if (confstore_is_main(call->args.v[0]) && check_main(call, err) != 0)
		return -1;
	snprintf(entry, sizeof entry, "store.%s", call->args.v[0]);
	verb_settings_changes(&changes, entry, call);
	only_shows = changes.p[strspn(changes.p, "\n")] == '\0';
	exists = confstore_find(model_conf(m), call->args.v[0]) != NULL ||
	    confstore_is_main(call->args.v[0]);
	if (only_shows && !encrypts && !declines &&
	    (!exists ||
		confstore_is_undefined_main(model_conf(m), call->args.v[0]))) {
		buf_free(&changes);
		return err_set(err, ERR_USAGE,
		    "there is no store '%.64s'; see xendeck store list. A new "
		    "store needs --location",
		    call->args.v[0]);
	}
	if (encrypts || declines) {
		passphrase_put_choice(&changes, call->args.v[0], encrypts);
		only_shows = false;
	}
	if (!exists && !verb_call_flag(call, "--location")) {
		buf_free(&changes);
		return err_set(err, ERR_USAGE,
		    "--location: needed for the new store '%.64s'",
		    call->args.v[0]);
	}
	out->plan.title = x_asprintf("%s the store %s",
	    exists ? "change" : "add", call->args.v[0]);
	out->harmless = !exists || !verb_call_flag(call, "--location");
	if (!out->harmless)
		verb_warn(out, "xendeck moves no backups to the new location.");
	rc = settings_plan(out, changes.p, 0, m, err);
	if (rc == 0 && only_shows)
		store_recipe_review(out, call->args.v[0], m);
	else if (rc == 0 &&
	    store_recipe_show(out, verb_call_option(call, "--location"),
		model_conf(m)))
		verb_preview(out,
		    "To print this again, run: xendeck store recipe %s",
		    call->args.v[0]);
	if (rc == 0 && !confstore_is_main(call->args.v[0]) &&
	    !store_use_is_scheduled(model_conf(m), call->args.v[0]))
		advise_use(out, call->args.v[0], model_conf(m));
	buf_free(&changes);
	return rc;
}

static const struct verb_field store_fields[] = {
	{ "Store", .help = "a new name adds a store" },
	{ "Location", "--location", SETTING },
	{ "Encrypt", .option = "--encrypt" },
	{ "No encryption", .option = "--no-encrypt", .flags = FIELD_MORE },
	{ "Every", "--every", SETTING },
	{ "At", "--at", SETTING },
	{ "Keep last", "--keep-last", SETTING },
	{ "Keep hourly", "--keep-hourly", SETTING },
	{ "Keep daily", "--keep-daily", SETTING },
	{ "Keep weekly", "--keep-weekly", SETTING },
	{ "Keep monthly", "--keep-monthly", SETTING },
	{ .label = NULL },
};

static const struct verb_form form = { "Backup store", store_fields, true };

static const struct verb_option options[] = {
	{ "--location", "DIR|URL",
	    .help = "an absolute directory, or ssh://USER@HOST/PATH" },
	{ "--encrypt",
	    .help = "encrypt each new backup; the default on another machine" },
	{ "--no-encrypt", .help = "let the store's machine read the backups" },
	{ "--every", "INTERVAL", IS_INTERVAL,
	    .help = "such as daily; 0 s: as each VM's rule says" },
	{ "--at", "TIME", .help = "the time of day, such as 03:30" },
	{ "--keep-last", "N", .help = "keep the newest N backups" },
	{ "--keep-hourly", "N", .help = "and one for each of N hours" },
	{ "--keep-daily", "N", .help = "and one for each of N days" },
	{ "--keep-weekly", "N", .help = "and one for each of N weeks" },
	{ "--keep-monthly", "N", .help = "and one for each of N months" },
	{ .name = NULL },
};

const struct verb verb_store_add = {
	.name = "store add",
	.title = "Add a backup store",
	.operands = { { "STORE", .type = IS_STORE },
	    { "LOCATION", .type = IS_OPTIONAL, .option = "--location",
		.alias = "--url --path" } },
	.options = options,
	.help = "add a further backup store",
	.search = "offsite second copy append-only ransomware",
	.callings = "backup storage, backup target, backup server, backup "
		    "destination, borg, pbs",
	.examples = "store add attic --location /mnt/attic --at 03:30",
	.plan = plan_store,
	.section = CONF_STORE,
	.subjects = FOR_CLUSTER | FOR_SETTING,
	.rare = true,
	.fields = &form,
};

const struct verb verb_store_set = {
	.name = "store set",
	.title = "Change a backup store",
	.operands = { { "STORE", .type = IS_STORE } },
	.options = options,
	.help = "change a backup store",
	.examples = "store set vault --keep-daily 14",
	.plan = plan_store,
	.section = CONF_STORE,
	.subjects = FOR_CLUSTER | FOR_SETTING,
	.rare = true,
	.fields = &form,
};

const struct verb verb_store_recipe = {
	.name = "store recipe",
	.title = "Show what a store's server needs",
	.operands = { { "STORE", .type = IS_STORE } },
	.help = "show what a store's server needs",
	.examples = "store recipe main",
	.use_of = &verb_store_set,
};
