/* fence add: tests a device, and saves it in the settings. */
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/config/confedit.h"
#include "core/validate/conf_fence.h"
#include "tui/call/choices.h"
#include "tui/cmd/config/settings_options.h"
#include "tui/session/settings.h"

static int
put_agent_options(struct buf *all, const struct verb_call *call,
    struct err *err)
{
	static const char *const named[] = { "--ip", "--username", "--plug" };
	const char *value;
	int rc = 0;

	for (size_t i = 0; i < sizeof named / sizeof *named; i++) {
		if ((value = verb_call_option(call, named[i])) == NULL)
			continue;
		if (strchr(value, ' ') != NULL)
			rc = err_set(err, ERR_USAGE, "%s: expected one word",
			    named[i]);
		buf_printf(all, "%s=%s ", named[i] + 2, value);
	}
	for (size_t i = 0;
	     (value = verb_call_value(call, "--option", i)) != NULL; i++)
		buf_printf(all, "%s ", value);
	return rc;
}

/* A new login must not cost a slow device its timeouts. */
static void
keep_other_options(struct buf *all, const char *old)
{
	char option[GLOBS_WORD], pattern[GLOBS_WORD + 2], word[GLOBS_WORD];

	while (globs_word(&old, option)) {
		const struct conf_fence given = { .options = all->p };

		snprintf(pattern, sizeof pattern, "%.*s=*",
		    (int)strcspn(option, "="), option);
		if (conf_fence_option(word, &given,
			globs_match(CONF_FENCE_USER, option) ? CONF_FENCE_USER :
							       pattern) == NULL)
			buf_printf(all, "%s ", option);
	}
}

/* fence_redfish accepts any certificate if it gets ssl_insecure at all. */
static void
drop_false_insecure(struct buf *all)
{
	struct buf was = *all;
	const char *rest = was.p;
	char option[GLOBS_WORD];

	buf_init(all, BUF_UNLIMITED);
	while (globs_word(&rest, option))
		if (!globs_match("ssl[_-]insecure=0 ssl[_-]insecure=[Nn][Oo] "
				 "ssl[_-]insecure=[Oo][Ff]* "
				 "ssl[_-]insecure=[Ff]*",
			option))
			buf_printf(all, "%s ", option);
	buf_free(&was);
}

static void
preview_plug(struct verb_result *out, const struct conf_host *h)
{
	if (conf_fence_count_plugs(h) == 0)
		verb_preview(out, "A second power supply needs its own plug.");
	else
		verb_preview(out,
		    "%s has a plug already. A fence needs all its plugs to "
		    "report off.",
		    h->name);
}

static int
plan_fence(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	const char *word = verb_call_option(call, "--agent"), *place = "admin";
	const char *agent = word != NULL ? conf_fence_agent(word) : NULL;
	const struct conf *conf = model_conf(m);
	bool has_password = call->password[0] != '\0';
	char entry[CONFKEY_TEXT];
	struct buf changes = BUF_INIT(BUF_UNLIMITED);
	struct buf options = BUF_INIT(BUF_UNLIMITED);
	uint32_t host;
	size_t at;
	int rc;

	if (verb_call_host(&host, call->args.v[0], m, err) != 0 ||
	    verb_call_choice(&place, call, "--run-on", "admin|peer", err) != 0)
		return -1;
	if (agent == NULL)
		return err_set(err, ERR_USAGE,
		    "--agent: expected ipmi, redfish, plug or a fence agent, "
		    "such as fence_apc");
	if (has_password &&
	    (strcmp(place, "peer") == 0 ||
		verb_call_flag(call, "--password-file")))
		return err_set(err, ERR_USAGE,
		    "--password: not with a password file, which an agent on a "
		    "peer needs");
	if (str_same(agent, CONF_FENCE_PLUG) && !verb_call_flag(call, "--ip") &&
	    !verb_call_flag(call, "--option"))
		return err_set(err, ERR_USAGE,
		    "--ip: expected the plug's address");
	rc = put_agent_options(&options, call, err);
	at = conf_fence_find(&conf->hosts[host], agent, options.p);
	if (at < conf->hosts[host].nfences)
		keep_other_options(&options,
		    conf->hosts[host].fences[at].options);
	if (strcasecmp(word, "ipmi") == 0)
		keep_other_options(&options, "lanplus=1");
	if (globs_match(CONF_FENCE_PLUG " */" CONF_FENCE_PLUG, agent))
		keep_other_options(&options, CONF_FENCE_UNPINNED);
	drop_false_insecure(&options);
	out->plan.title = x_asprintf(at < conf->hosts[host].nfences ?
		"replace a fence device of %s" :
		"add a fence device to %s",
	    call->args.v[0]);
	out->harmless = true;
	verb_preview(out,
	    "Ask %s for the power of %s, and save the device if it reports on. "
	    "Nothing is switched.",
	    agent, call->args.v[0]);
	if (str_same(agent, CONF_FENCE_PLUG) && at == conf->hosts[host].nfences)
		preview_plug(out, &conf->hosts[host]);
	snprintf(entry, sizeof entry, "fence.%s/%zu", call->args.v[0], at + 1);
	verb_settings_changes(&changes, entry, call);
	if (agent != word)
		confedit_add(&changes, entry, "agent", agent);
	if (has_password)
		confedit_add(&changes, entry, "password_file",
		    settings_plan_password(&out->plan, "fence", call->password,
			conf));
	if (options.len > 0)
		confedit_add(&changes, entry, "options", options.p);
	if (rc == 0)
		rc = settings_plan(out, changes.p, host, m, err);
	buf_free(&options);
	buf_free(&changes);
	return rc;
}

static const struct verb_field fence_fields[] = {
	{ "Host", .offer = offer_all_hosts },
	{ "Agent", "--agent", .flags = FIELD_PROPOSES | FIELD_REQUIRED,
	    .initial = "ipmi",
	    .words = "ipmi|redfish|plug|fence_apc|fence_sbd" },
	{ "Address", .option = "--ip" },
	{ "User", "--username", "the account on the device; a plug needs none",
	    .flags = 0 },
	{ "Password", "--password", "it goes into a private file",
	    .flags = FIELD_SECRET },
	{ "Outlet", .option = "--plug" },
	{ "Options", "--option",
	    "for Redfish, ssl_insecure=1 trusts any certificate", .flags = 0 },
	{ "Runs on", "--run-on", .flags = FIELD_MORE, .initial = "admin",
	    .words = "admin|peer" },
	{ "Level", "--level", .flags = FIELD_MORE },
	{ "Timeout", "--timeout", .flags = FIELD_MORE },
	{ .label = NULL },
};

const struct verb verb_fence_add = {
	.name = "fence add",
	.title = "Add a fence device",
	.operands = { OPERAND_HOST },
	.options = OPTIONS(
	    { "--agent", "PROGRAM", IS_REQUIRED,
		.help = "required: ipmi, redfish, plug, or a fence agent" },
	    { "--ip", "ADDRESS", .help = "the device's address" },
	    { "--username", "NAME", .help = "the account on the device" },
	    { "--password",
		.help =
		    "read its password from the terminal or standard input" },
	    { "--password-file", "FILE", .file = FILE_SETTING,
		.help = "or use this file of yours" },
	    { "--plug", "NAME",
		.help = "the host's outlet, on a device with several" },
	    { "--option", "KEY=VALUE", IS_REPEATED,
		.help = "more options of the agent, such as cipher=3" },
	    { "--run-on", "admin|peer", IS_CHOICE,
		.help = "on this machine, or on another host" },
	    { "--level", "NUMBER",
		.help = "devices with one number fence together" },
	    { "--timeout", "TIME",
		.help = "the limit for one call of the agent" }),
	.help = "test a new fence device for a host, and save it",
	.details =
	    "The host must be up, and the device must report that. The "
	    "password goes into a private file beside the configuration. A "
	    "device that the host has already gets the new login. With "
	    "redfish, the option ssl_insecure=1 accepts any certificate, such "
	    "as the factory's. A plug is a Shelly or has Tasmota, and needs "
	    "only --ip and --password; add one for each power supply.",
	.search =
	    "stonith ipmi redfish bmc idrac ilo pdu smart plug shelly tasmota",
	.callings = "fence, ipmi, bmc, idrac, ilo, redfish, pdu",
	.examples = "fence add adler --agent fence_apc --ip 10.0.9.1 --plug 3\n"
		    "fence add adler --agent plug --ip 10.0.9.7 --password",
	.plan = plan_fence,
	.subjects = FOR_HOST,
	.fields = &(const struct verb_form){ "Add a fence device", fence_fields,
	    true },
	.done_if = BECAUSE_MADE_BEFORE,
};
