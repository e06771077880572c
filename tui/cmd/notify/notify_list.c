/* notify list and notify remove: the receivers of alarms. Both read the saved
 * settings, because a console's own actions may be older. */
#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/base/units.h"
#include "core/base/weburl.h"
#include "core/config/confkey.h"
#include "core/monitor/webhook.h"
#include "core/monitor/weekly_time.h"
#include "tui/call/form_fields.h"
#include "tui/session/settings.h"

struct receiver {
	size_t next; /* the action to look at; after the last, the heartbeat */
	const struct conf_reaction *action; /* NULL: the heartbeat */
	const char *type, *to;
	char key[CONFKEY_TEXT], site[WEBURL_SITE];
};

/* Steps through the receivers; begin with a zeroed one. */
static bool
next_receiver(struct receiver *r, const struct conf *conf)
{
	while (r->next < conf->nreactions) {
		const struct conf_reaction *a = &conf->reactions[r->next++];

		if (a->type <= REACT_BALANCE)
			continue;
		r->action = a;
		r->type = conf_word_of(conf_reaction_types, a->type);
		if (a->type == REACT_WEBHOOK && webhook_service(a->url) != NULL)
			r->type = webhook_service(a->url);
		r->to = notify_target(r->site, a);
		snprintf(r->key, sizeof r->key, "action.%zu", r->next);
		return true;
	}
	if (r->next++ > conf->nreactions || conf->heartbeat == NULL)
		return false;
	r->action = NULL;
	r->type = "heartbeat";
	r->to = weburl_site(r->site, conf->heartbeat);
	snprintf(r->key, sizeof r->key, "heartbeat");
	return true;
}

/* --- notify list --- */

static void
put_filter(struct buf *out, const struct conf_reaction *a)
{
	buf_puts(out, a->alarms != NULL ? a->alarms : "all alarms");
	if (a->checks != NULL)
		buf_printf(out, " of the checks %s", a->checks);
	if (a->match != NULL)
		buf_printf(out, " about %s", a->match);
	if (a->cluster != NULL)
		buf_printf(out, " in %s", a->cluster);
	if (!a->warnings)
		buf_puts(out, ", no warnings");
	if (a->after_ms > 0) {
		buf_puts(out, ", after ");
		units_put_ms(out, a->after_ms);
	}
}

static void
add_row(struct listing *out, const struct receiver *r, const struct conf *conf)
{
	const struct conf_reaction *a = r->action;
	struct buf gets = BUF_INIT(BUF_UNLIMITED);

	if (a != NULL)
		put_filter(&gets, a);
	else
		buf_puts(&gets, "calls while all is well");
	listing_row(out);
	listing_text(out, r->key);
	listing_text(out, r->type);
	listing_text(out, r->to);
	listing_text(out, gets.p);
	if (a != NULL && a->type == REACT_MAIL)
		listing_detail(out, "Sent through %s.%s",
		    a->smtp != NULL ? a->smtp : "sendmail",
		    weekly_time_is_for(conf, a) &&
			    weekly_time_next_ms(conf, 0) != WEEKLY_NEVER ?
			" It also gets the weekly report, which :report "
			"shows." :
			"");
	listing_about(out, &(struct subject){ FOR_SETTING, .setting = r->key });
	buf_free(&gets);
}

static void
list(struct listing *out, const struct verb_call *call, const struct model *m)
{
	static const char *const columns[] = { "key", "type", "to", "gets",
		NULL };
	static const struct listing_key keys[] = { { 'n', "New", "notify add" },
		{ 't', "Test all", "notify test" },
		{ 'd', "Remove", "notify remove" }, { .key = 0 } };
	const struct conf *conf = model_conf(m);
	struct conf saved;
	struct err ignored;

	(void)call;
	out->columns = columns;
	out->keys = keys;
	out->opens = "config get";
	conf_init(&saved);
	if (settings_draft(&saved, conf, "", &ignored) == 0)
		conf = &saved;
	for (struct receiver r = { 0 }; next_receiver(&r, conf);)
		add_row(out, &r, conf);
	if (out->n == 0)
		snprintf(out->hint, sizeof out->hint,
		    "Alarms reach nobody. Run: xendeck notify add --mail "
		    "ADDRESS");
	conf_free(&saved);
}

/* --- notify remove --- */

static bool
is_named(const struct receiver *r, const char *word)
{
	return str_same(r->key, word) || str_same(r->to, word) ||
	    str_same(str_after(r->key, "action."), word);
}

static void
describe_removal(struct verb_result *out, const struct receiver *r)
{
	if (r->action != NULL)
		verb_preview(out, "Send no more alarms to %s (%s).", r->to,
		    r->type);
	else
		verb_preview(out,
		    "Stop the heartbeat. Unless you pause the check at %s, it "
		    "will report an outage.",
		    r->to);
	if (r->action != NULL && r->action->password_file != NULL)
		verb_preview(out, "The password stays in %s.",
		    r->action->password_file);
}

static int
choose(char key[CONFKEY_TEXT], struct verb_result *out, const char *word,
    const struct conf *saved, struct err *err)
{
	size_t named = 0, others = 0;

	for (struct receiver r = { 0 }; next_receiver(&r, saved);) {
		if (!is_named(&r, word)) {
			others +=
			    r.action != NULL && r.action->type != REACT_POPUP;
		} else if (named++ == 0) {
			memcpy(key, r.key, CONFKEY_TEXT);
			describe_removal(out, &r);
		}
	}
	if (named != 1)
		return err_set(err, ERR_FAILED,
		    "%s receiver matches '%.100s'; take its key from: xendeck "
		    "notify list",
		    named == 0 ? "no" : "more than one", word);
	if (others == 0)
		verb_warn(out, "After that, alarms reach nobody.");
	return 0;
}

static int
plan_remove(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	char key[CONFKEY_TEXT] = "";
	struct conf saved;
	int rc;

	conf_init(&saved);
	if ((rc = settings_draft(&saved, model_conf(m), "", err)) == 0)
		rc = choose(key, out, call->args.v[0], &saved, err);
	conf_free(&saved);
	if (rc != 0)
		return -1;
	out->plan.title = x_strdup("remove a receiver of alarms");
	return settings_plan(out, key, MODEL_NONE, m, err);
}

const struct verb verb_notify_list = {
	.name = "notify list",
	.title = "List the receivers of alarms",
	.help = "list the receivers of alarms",
	.details = "It shows only the server of a URL, since the rest is often "
		   "a password.",
	.examples = "notify list",
	.list = list,
	.offline = true,
	.subjects = FOR_CLUSTER | FOR_HOST | FOR_SETTING,
};

const struct verb verb_notify_remove = {
	.name = "notify remove",
	.title = "Remove a receiver of alarms",
	.operands = { { "KEY", .type = IS_SETTING } },
	.help = "remove a receiver of alarms",
	.details = "`notify list` shows the keys. An address or server from "
		   "that list works too.",
	.examples = "notify remove action.1\n"
		    "notify remove ops@example.net",
	.plan = plan_remove,
	.subjects = FOR_SETTING,
	.rare = true,
};
