/* The settings screen's forms for a cluster, a host and a fence device.
 * Their options are named after the settings that they change. */
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/config/confedit.h"
#include "core/config/confstore.h"
#include "core/storage/protect.h"
#include "core/validate/conf_fence.h"
#include "tui/call/choices.h"
#include "tui/cmd/config/settings_options.h"
#include "tui/cmd/config/store_recipe.h"
#include "tui/session/passphrase.h"
#include "tui/session/settings.h"

/* --- config cluster --- */

static void
explain_failover(struct verb_result *out, uint32_t cluster,
    const struct model *m)
{
	const struct conf *conf = model_conf(m);

	verb_preview(out,
	    "Guard will power a failed host off, and start its VMs elsewhere.");
	for (size_t i = 0; i < conf->nhosts; i++)
		if (conf->hosts[i].cluster == cluster &&
		    conf->hosts[i].nfences == 0)
			verb_warn(out,
			    "%s has no fence device yet. Run: xendeck fence "
			    "add %s",
			    conf->hosts[i].name, conf->hosts[i].name);
	verb_warn_unguarded(out, cluster, m);
}

static int
plan_cluster(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	const char *failover = verb_call_option(call, "--on-host-down");
	const struct conf *conf = model_conf(m);
	char entry[CONFKEY_TEXT];
	uint32_t cluster, host = 0;
	struct buf changes = BUF_INIT(BUF_UNLIMITED);
	int rc;

	if (verb_call_count(call, 1, err) != 0)
		return -1;
	if ((cluster = conf_find_cluster(conf, call->args.v[0])) ==
	    CONF_NO_CLUSTER)
		return err_set(err, ERR_USAGE, "no cluster is called '%.100s'",
		    call->args.v[0]);
	while (host + 1 < conf->nhosts && conf->hosts[host].cluster != cluster)
		host++;
	out->plan.title =
	    x_asprintf("change the settings of %s", call->args.v[0]);
	out->harmless = true;
	snprintf(entry, sizeof entry, "cluster.%s", call->args.v[0]);
	verb_settings_changes(&changes, entry, call);
	if (str_same(failover, "auto"))
		explain_failover(out, cluster, m);
	/* Without guard on the hosts, that rule would let no device cut. */
	if (str_same(failover, "auto") &&
	    conf->clusters[cluster].ha == HA_BY_XENDECK &&
	    conf->clusters[cluster].fence_verified_only)
		confedit_add(&changes, entry, "fence_verified_only", NULL);
	rc = settings_plan(out, changes.p, host, m, err);
	buf_free(&changes);
	return rc;
}

/* --- config host --- */

static int
plan_host(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	const struct conf *conf = model_conf(m);
	uint32_t cluster = CONF_NO_CLUSTER, host;
	char entry[CONFKEY_TEXT];
	struct buf changes = BUF_INIT(BUF_UNLIMITED);
	bool exists;
	int rc;

	if (verb_call_count(call, 1, err) != 0)
		return -1;
	host = conf_find_host(conf, call->args.v[0]);
	exists = host != CONF_NO_HOST;
	if (exists)
		cluster = conf->hosts[host].cluster;
	else if (conf->nclusters > 1 && !verb_call_flag(call, "--cluster"))
		return err_set(err, ERR_USAGE,
		    "--cluster: needed for the new host '%.64s'",
		    call->args.v[0]);
	else if (verb_call_place(&cluster, &host, call, m, err) != 0)
		return -1;
	snprintf(entry, sizeof entry, "host.%s/%s",
	    conf->clusters[cluster].name, call->args.v[0]);
	out->plan.title =
	    x_asprintf(exists ? "change the settings of %s" : "add the host %s",
		call->args.v[0]);
	out->harmless = exists;
	if (!exists) {
		confedit_add(&changes, entry, "name", call->args.v[0]);
		verb_warn(out,
		    "Until %s answers, no VM of %s can start or fail over "
		    "without a confirmation.",
		    call->args.v[0], conf->clusters[cluster].name);
	}
	verb_settings_changes(&changes, entry, call);
	rc = settings_plan(out, changes.p, host, m, err);
	buf_free(&changes);
	return rc;
}

/* --- config store --- */

static bool
has_scheduled_backups(const struct conf *conf, const char *store)
{
	for (size_t i = 0; i < conf->nbackups; i++) {
		const struct confstore_list stores =
		    confstore_of(conf, &conf->backups[i]);

		if (conf->backups[i].every_ms > 0 &&
		    confstore_has(&stores, store))
			return true;
	}
	return false;
}

/* --store names all stores, so the advice repeats those of the rule for all
 * VMs, or else all in use. */
static void
advise_use(struct verb_result *out, const char *store, const struct conf *conf)
{
	const struct conf_backup rule =
	    confstore_vm_rule(conf, 0, "*", CONFSTORE_MAIN);
	const struct confstore_list l =
	    conf->nclusters == 1 && rule.every_ms > 0 ?
	    confstore_of(conf, &rule) :
	    confstore_all(conf);
	struct buf names = BUF_INIT(BUF_UNLIMITED);

	for (size_t i = 0; i < l.n; i++)
		if (has_scheduled_backups(conf, l.v[i]) &&
		    !protect_is_undefined_main(conf, l.v[i]))
			buf_printf(&names, "%s,", l.v[i]);
	if (names.len == 0 && !protect_is_undefined_main(conf, CONFSTORE_MAIN))
		buf_puts(&names, CONFSTORE_MAIN ",");
	buf_puts(&names, store);
	verb_preview(out, "To use it, run: xendeck protect VM --store %s",
	    names.p);
	buf_free(&names);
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

	if (verb_call_count(call, 1, err) != 0)
		return -1;
	if (encrypts && declines)
		return err_set(err, ERR_USAGE,
		    "--no-encrypt: not together with --encrypt");
	snprintf(entry, sizeof entry, "store.%s", call->args.v[0]);
	verb_settings_changes(&changes, entry, call);
	only_shows = changes.p[strspn(changes.p, "\n")] == '\0';
	exists = confstore_find(model_conf(m), call->args.v[0]) != NULL ||
	    (confstore_is_main(call->args.v[0]) && only_shows);
	if (only_shows && !encrypts && !declines &&
	    (!exists ||
		protect_is_undefined_main(model_conf(m), call->args.v[0]))) {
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
	if (!confstore_is_main(call->args.v[0]) &&
	    !has_scheduled_backups(model_conf(m), call->args.v[0])) {
		if (exists)
			verb_preview(out,
			    "No scheduled backup goes there yet.");
		advise_use(out, call->args.v[0], model_conf(m));
	}
	rc = settings_plan(out, changes.p, 0, m, err);
	if (rc == 0 && only_shows)
		store_recipe_review(out, call->args.v[0], m);
	else if (rc == 0 &&
	    store_recipe_show(out, verb_call_option(call, "--location"),
		model_conf(m)))
		verb_preview(out,
		    "To print this again, run: xendeck store recipe %s",
		    call->args.v[0]);
	buf_free(&changes);
	return rc;
}

/* --- fence add --- */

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

	if (verb_call_count(call, 1, err) != 0 ||
	    verb_call_host(&host, call->args.v[0], m, err) != 0 ||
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

static void
offer_all_hosts(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	const struct conf *conf = model_conf(m);

	(void)call;
	for (size_t i = 0; i < conf->nhosts; i++)
		field_choice(out, conf->hosts[i].name, "%s",
		    conf->hosts[i].nfences == 0 ? "no fence device" : "");
}

/* --- The entries --- */

static const struct verb_field cluster_fields[] = {
	{ "Cluster", .offer = offer_clusters },
	{ "Failover", "--on-host-down", SETTING },
	{ "Failback", "--on-host-back", SETTING },
	{ "Fence delay", "--fence-delay", SETTING },
	{ "Power on", "--power-on-after-fence", SETTING },
	{ "Production", "--production", SETTING },
	{ "Move disks", "--move-disks", SETTING },
	{ .label = NULL },
};

static const struct verb_field host_fields[] = {
	{ "Host", .help = "a new name adds a host", .offer = offer_all_hosts },
	{ "Address", "--address", SETTING },
	{ "User", "--user", SETTING },
	{ "Port", "--port", SETTING },
	{ "SSH key", "--key", SETTING },
	{ "Migration", "--migration-address", SETTING },
	{ "Reserve", "--reserve", SETTING },
	{ "Cluster", "--cluster", .flags = FIELD_MORE | FIELD_FIRM,
	    .offer = offer_clusters },
	{ .label = NULL },
};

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

const struct verb verb_config_cluster = {
	.name = "config cluster",
	.group = GROUP_SETUP,
	.args = "CLUSTER",
	.options = OPTIONS({ "--on-host-down", NULL, "auto|suggest|nothing",
			       "auto: guard fences a failed host and starts "
			       "its VMs elsewhere" },
	    { "--on-host-back", NULL, "auto|suggest|nothing",
		"auto: guard moves the VMs back when the host returns" },
	    { "--fence-delay", NULL, "TIME",
		"how long a host must be unreachable first" },
	    { "--power-on-after-fence", NULL, "true|false",
		"power a fenced host on after the failover" },
	    { "--production", NULL, "true|false",
		"confirm interruptions by typing a name" },
	    { "--move-disks", NULL, "true|false",
		"let plans copy local disks" },
	    OPTION_UNVERIFIED),
	.help = "switch automatic failover and other cluster settings",
	.search = "ha high availability",
	.examples = "cluster set berlin --on-host-down auto",
	.plan = plan_cluster,
	.subjects = FOR_CLUSTER,
	.fields = &(const struct verb_form){ "Cluster settings", cluster_fields,
	    true },
};

const struct verb verb_config_host = {
	.name = "config host",
	.files = FILES({ FILE_SETTING, .option = "--key" }),
	.group = GROUP_SETUP,
	.args = "HOST",
	.options = OPTIONS({ "--address", NULL, "ADDRESS",
			       "for SSH; by default its name" },
	    { "--user", NULL, "NAME", "the account for SSH" },
	    { "--port", NULL, "NUMBER", "the port for SSH" },
	    { "--key", NULL, "FILE", "the private key for SSH" },
	    { "--migration-address", NULL, "ADDRESS",
		"by which the other hosts reach it" },
	    { "--reserve", NULL, "SIZE",
		"memory that is never planned for VMs" },
	    { "--cluster", NULL, "NAME", "the cluster of a new host" }),
	.help = "change a host's settings, or add a host",
	.examples = "host set adler --reserve 4G\n"
		    "host set eule --cluster berlin --address 10.0.0.5",
	.plan = plan_host,
	.subjects = FOR_CLUSTER | FOR_HOST,
	.fields =
	    &(const struct verb_form){ "Host settings", host_fields, true },
};

const struct verb verb_fence_add = {
	.name = "fence add",
	.files = FILES({ FILE_SETTING, .option = "--password-file" }),
	.group = GROUP_HA,
	.args = "HOST",
	.options =
	    OPTIONS({ "--agent", NULL, "PROGRAM",
			"required: ipmi, redfish, plug, or a fence agent" },
		{ "--ip", NULL, "ADDRESS", "the device's address" },
		{ "--username", NULL, "NAME", "the account on the device" },
		{ "--password", NULL, NULL,
		    "read its password from the terminal or standard input" },
		{ "--password-file", NULL, "FILE",
		    "or use this file of yours" },
		{ "--plug", NULL, "NAME",
		    "the host's outlet, on a device with several" },
		{ "--option", NULL, "KEY=VALUE",
		    "more options of the agent, such as cipher=3" },
		{ "--run-on", NULL, "admin|peer",
		    "on this machine, or on another host" },
		{ "--level", NULL, "NUMBER",
		    "devices with one number fence together" },
		{ "--timeout", NULL, "TIME",
		    "the limit for one call of the agent" }),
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
	.examples = "fence add adler --agent fence_apc --ip 10.0.9.1 --plug 3\n"
		    "fence add adler --agent plug --ip 10.0.9.7 --password",
	.plan = plan_fence,
	.subjects = FOR_HOST,
	.fields = &(const struct verb_form){ "Add a fence device", fence_fields,
	    true },
};

const struct verb verb_config_store = {
	.name = "config store",
	.group = GROUP_SETUP,
	.args = "STORE",
	.options =
	    OPTIONS({ "--location", NULL, "DIR|URL",
			"an absolute directory, or ssh://USER@HOST/PATH" },
		{ "--encrypt", NULL, NULL,
		    "encrypt each new backup; the default on another machine" },
		{ "--no-encrypt", NULL, NULL,
		    "let the store's machine read the backups" },
		{ "--every", NULL, "INTERVAL",
		    "such as daily; 0 s: as each VM's rule says" },
		{ "--at", NULL, "TIME", "the time of day, such as 03:30" },
		{ "--keep-last", NULL, "N", "keep the newest N backups" },
		{ "--keep-hourly", NULL, "N", "and one for each of N hours" },
		{ "--keep-daily", NULL, "N", "and one for each of N days" },
		{ "--keep-weekly", NULL, "N", "and one for each of N weeks" },
		{ "--keep-monthly", NULL, "N",
		    "and one for each of N months" }),
	.help = "add or change a further backup store",
	.search = "offsite second copy append-only ransomware",
	.examples = "store add attic --location /mnt/attic --at 03:30",
	.plan = plan_store,
	.subjects = FOR_CLUSTER | FOR_SETTING,
	.rare = true,
	.fields =
	    &(const struct verb_form){ "Backup store", store_fields, true },
};
