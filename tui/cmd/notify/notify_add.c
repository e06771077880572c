/* notify add: tests a receiver of alarms from each host that may run guard, and
 * then saves it. */
#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/commands/task.h"
#include "core/config/confedit.h"
#include "core/monitor/conf_monitor.h"
#include "core/monitor/webhook.h"
#include "core/monitor/weekly_time.h"
#include "core/protect/own_relay.h"
#include "core/protect/remedy.h"
#include "tui/call/form_fields.h"
#include "tui/session/settings.h"

struct adding {
	struct verb_result *out;
	const struct verb_call *call;
	const struct model *m;
	uint32_t cluster;  /* whose hosts run guard, or CONF_NO_CLUSTER */
	struct conf saved; /* a console's own actions may be older */
	size_t nactions;   /* with the new ones */
	struct task tests;
	struct buf changes;
};

/* --- The options --- */

static int
check_url(const struct verb_call *call, const char *option, struct err *err)
{
	const char *url = verb_call_option(call, option);

	if (url == NULL || conf_monitor_is_web_url(url))
		return 0;
	return err_set(err, ERR_USAGE,
	    "%s: expected a URL that begins with https:// or http://", option);
}

static int
check_address(const struct verb_call *call, const char *option, struct err *err)
{
	const char *text = verb_call_option(call, option);

	if (text == NULL || conf_monitor_has_addresses(text))
		return 0;
	return err_set(err, ERR_USAGE,
	    "%s: expected an address such as ops@example.net", option);
}

static int
check_options(const struct verb_call *call, struct err *err)
{
	bool mail = verb_call_flag(call, "--mail");
	bool smtp = verb_call_flag(call, "--smtp");
	bool user = verb_call_flag(call, "--user");
	bool password = call->password[0] != '\0';

	if (!mail && !verb_call_flag(call, "--webhook") &&
	    !verb_call_flag(call, "--heartbeat"))
		return err_set(err, ERR_USAGE,
		    "--mail: expected an address, or else a webhook or "
		    "heartbeat");
	if (!mail && (smtp || verb_call_flag(call, "--from")))
		return err_set(err, ERR_USAGE, "--mail: missing the recipient");
	if (str_same(verb_call_option(call, "--smtp"), ""))
		return err_set(err, ERR_USAGE,
		    "--smtp: expected a server such as smtp.example.net");
	if (user && !smtp)
		return err_set(err, ERR_USAGE, "--smtp: needed for a login");
	if (user != password)
		return err_set(err, ERR_USAGE, "%s: needed for a login",
		    user ? "--password" : "--user");
	if (check_address(call, "--mail", err) != 0 ||
	    check_address(call, "--from", err) != 0 ||
	    check_url(call, "--webhook", err) != 0 ||
	    check_url(call, "--heartbeat", err) != 0)
		return -1;
	return 0;
}

/* To be freed. The ports are those of RFC 8314. */
static char *
url_of_server(const char *server, bool has_login)
{
	const char *port = server != NULL ? strrchr(server, ':') : NULL;

	if (server == NULL || strstr(server, "://") != NULL)
		return x_strdup(server);
	if (port == NULL || strchr(port, ']') != NULL)
		return x_asprintf("smtp://%s:%d", server, has_login ? 587 : 25);
	return x_asprintf("%s://%s", str_same(port, ":465") ? "smtps" : "smtp",
	    server);
}

/* With commas, as a header needs them. */
static void
put_recipients(struct buf *out, const char *list)
{
	while (*(list += strspn(list, ", ")) != '\0') {
		int n = (int)strcspn(list, ", ");

		buf_printf(out, "%s%.*s", out->len > 0 ? ", " : "", n, list);
		list += n;
	}
}

/* --- The tests --- */

static int
check_hosts(struct adding *a, struct err *err)
{
	FOR_EACH_HOST (h, a->m) {
		if (h->cluster != a->cluster || h->health == HOST_LIVE)
			continue;
		if (!verb_call_flag(a->call, "--force"))
			return err_set(err, ERR_UNREACHABLE,
			    "%s is unreachable, so it cannot send a test; to "
			    "skip it, add --force",
			    h->name);
		verb_warn(a->out,
		    "%s sends no test. Once it is back, run: xendeck notify "
		    "test",
		    h->name);
	}
	return 0;
}

static void
add_tests(struct adding *a, const char *what, const struct stepargs *args)
{
	bool tested = false;
	struct task_step *s;

	FOR_EACH_HOST (h, a->m) {
		if (h->cluster != a->cluster || h->health != HOST_LIVE)
			continue;
		s = task_step(&a->tests, TASK_PREPARE, TASKSTEP_NOTIFY_HOST,
		    "%s", what);
		s->host = h->id;
		stepcodec_write(&s->args, args);
		tested = true;
	}
	if (tested)
		return;
	s = task_step(&a->tests, TASK_PREPARE, TASKSTEP_NOTIFY_HERE,
	    "%s from this machine", what);
	stepcodec_write(&s->args, args);
}

/* --- The receivers --- */

static bool
takes_all_alarms(const struct conf_reaction *r)
{
	return conf_monitor_is_unfiltered(r) && r->cluster == NULL &&
	    r->after_ms == 0;
}

/* The same receiver again changes its entry, as for a new password. */
static void
choose_entry(char key[CONFKEY_TEXT], struct adding *a, enum reaction_type type,
    const char *target)
{
	size_t number = 0;

	for (size_t i = 0; number == 0 && i < a->saved.nreactions; i++) {
		const struct conf_reaction *r = &a->saved.reactions[i];

		if (r->type == type && takes_all_alarms(r) &&
		    str_same(type == REACT_MAIL ? r->to : r->url, target))
			number = i + 1;
	}
	snprintf(key, CONFKEY_TEXT, "action.%zu",
	    number != 0 ? number : ++a->nactions);
	confedit_add(&a->changes, key, "type",
	    conf_word_of(conf_reaction_types, type));
	confedit_add(&a->changes, key, type == REACT_MAIL ? "to" : "url",
	    target);
}

static void
add_mail(struct adding *a, const char *addresses)
{
	const char *user = verb_call_option(a->call, "--user");
	char *smtp =
	    url_of_server(verb_call_option(a->call, "--smtp"), user != NULL);
	struct notify_args mail = { .smtp = smtp,
		.user = user,
		.sender = verb_call_option(a->call, "--from") };
	struct buf to = BUF_INIT(BUF_UNLIMITED);
	char key[CONFKEY_TEXT];

	if (user != NULL)
		mail.password_file = settings_plan_password(&a->out->plan,
		    "mail", a->call->password, model_conf(a->m));
	put_recipients(&to, addresses);
	choose_entry(key, a, REACT_MAIL, to.p);
	confedit_add(&a->changes, key, "smtp", mail.smtp);
	confedit_add(&a->changes, key, "from", mail.sender);
	confedit_add(&a->changes, key, "user", mail.user);
	confedit_add(&a->changes, key, "password_file", mail.password_file);
	add_tests(a, "send a test mail",
	    &(struct stepargs){
		.to = to.p, .notify = mail, .new_file = mail.password_file });
	verb_preview(a->out, "Mail every alarm to %s, through %s.", to.p,
	    smtp != NULL ? smtp : "sendmail");
	if (weekly_time_next_ms(&a->saved, 0) != WEEKLY_NEVER)
		verb_preview(a->out,
		    "Also mail a report every %s, even if all is well.",
		    weekly_time_text(&a->saved));
	verb_preview(a->out,
	    "A server may accept a mail and then drop it, so check your "
	    "inbox.");
	buf_free(&to);
	x_free(smtp);
}

static void
add_webhook(struct adding *a, const char *url)
{
	const char *service = webhook_service(url);
	char key[CONFKEY_TEXT], site[WEBURL_SITE];

	choose_entry(key, a, REACT_WEBHOOK, url);
	add_tests(a, "post a test to the webhook",
	    &(struct stepargs){ .notify.url = url });
	weburl_site(site, url);
	if (service != NULL)
		verb_preview(a->out, "Post every alarm to %s at %s.", service,
		    site);
	else
		verb_preview(a->out,
		    "Post every alarm to %s, as JSON. If that is a chat "
		    "service, end the URL with its name, such as #ntfy.",
		    site);
}

static void
add_heartbeat(struct adding *a, const char *url)
{
	confedit_add(&a->changes, "heartbeat", NULL, url);
	add_tests(a, "call the heartbeat URL",
	    &(struct stepargs){ .notify = { url, .heartbeat = true } });
	verb_preview(a->out,
	    "Call the heartbeat URL every %d s while all is well.",
	    a->saved.heartbeat_ms / 1000);
	if (a->saved.heartbeat != NULL && !str_same(a->saved.heartbeat, url))
		verb_warn(a->out, "The old heartbeat URL is no longer called.");
}

static void
warn_of_own_relay(struct adding *a)
{
	char text[OWN_RELAY_TEXT];
	struct conf after;
	struct err err;

	conf_init(&after);
	if (settings_draft(&after, model_conf(a->m), a->changes.p, &err) == 0 &&
	    own_relay_warning(text, &after, a->m))
		verb_warn(a->out, "%s. %s.", text,
		    remedy_infos[REMEDY_ADD_OUTSIDE_RECEIVER].note);
	conf_free(&after);
}

static int
build(struct adding *a, struct err *err)
{
	const struct conf *conf = model_conf(a->m);
	uint32_t host = settings_any_host(conf);
	const char *value;

	a->nactions = a->saved.nreactions;
	task_init(&a->tests, &a->out->plan, conf, host);
	if ((value = verb_call_option(a->call, "--mail")) != NULL)
		add_mail(a, value);
	if ((value = verb_call_option(a->call, "--webhook")) != NULL)
		add_webhook(a, value);
	if ((value = verb_call_option(a->call, "--heartbeat")) != NULL)
		add_heartbeat(a, value);
	task_add(&a->out->plan, &a->tests, "add a receiver of alarms");
	verb_preview(a->out,
	    "Nothing is saved unless a test from %s is accepted.%s",
	    a->cluster != CONF_NO_CLUSTER ? "each host" : "this machine",
	    conf->simulated ? " The demo only pretends to send it." : "");
	verb_warn_unguarded(a->out, conf->hosts[host].cluster, a->m);
	warn_of_own_relay(a);
	a->out->harmless = true;
	return settings_plan(a->out, a->changes.p, host, a->m, err);
}

static int
plan(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	struct adding a = { out, call, m, conf_ha_cluster(model_conf(m)),
		.changes = BUF_INIT(BUF_UNLIMITED) };
	int rc;

	if (check_options(call, err) != 0 || check_hosts(&a, err) != 0)
		return -1;
	conf_init(&a.saved);
	if ((rc = settings_draft(&a.saved, model_conf(m), "", err)) == 0)
		rc = build(&a, err);
	conf_free(&a.saved);
	buf_free(&a.changes);
	return rc;
}

static const struct verb_option options[] = {
	{ "--mail", "ADDRESS,...", IS_SEVERAL,
	    .help = "who gets the alarms by mail" },
	{ "--smtp", "SERVER[:PORT]",
	    .help = "such as smtp.example.net; default: the local sendmail" },
	{ "--user", "NAME", .help = "the login on that server" },
	{ "--password",
	    .help = "read its password from the terminal or standard input" },
	{ "--from", "ADDRESS",
	    .help = "the sender; default: the login or the recipient" },
	{ "--webhook", "URL",
	    .help = "of a chat service, or of a program that takes JSON" },
	{ "--heartbeat", "URL",
	    .help = "it is called every minute while all is well" },
	{ "--force", .help = "skip the test from an unreachable host" },
	{ .name = NULL },
};

static const struct verb_field fields[] = {
	{ "Mail to", "--mail", .flags = FIELD_LIST },
	{ "SMTP server", .option = "--smtp" },
	{ "User", .option = "--user" },
	{ "Password", "--password", "it goes into a private file",
	    .flags = FIELD_SECRET },
	{ "Sender", .option = "--from" },
	{ "Webhook", .option = "--webhook" },
	{ "Heartbeat", .option = "--heartbeat" },
	{ "Force", "--force", .flags = FIELD_MORE },
	{ .label = NULL },
};

const struct verb verb_notify_add = {
	.name = "notify add",
	.title = "Send alarms by mail or webhook",
	.options = options,
	.help = "send alarms by mail or to a webhook",
	.details = "It first sends a test from each host that may run guard. A "
		   "login needs TLS, and its default port is 587. The password "
		   "goes into a private file beside the configuration. "
		   "A webhook may belong to Slack, Mattermost, Discord, Teams, "
		   "Telegram, Gotify or ntfy.",
	.search = "mail email smtp webhook heartbeat alert alarms chat slack "
		  "mattermost discord teams telegram gotify ntfy",
	.callings = "notify, mail, webhook, mail alerts, add mail, setup "
		    "mail, mail settings",
	.examples =
	    "notify add --mail ops@example.net --smtp smtp.example.net\n"
	    "notify add --webhook https://chat.example.net/hooks/xen",
	.plan = plan,
	.subjects = FOR_CLUSTER | FOR_HOST | FOR_VM | FOR_SETTING,
	.fields = &(const struct verb_form){ "Send alarms", fields, true },
	.done_if = BECAUSE_MADE_BEFORE,
};
