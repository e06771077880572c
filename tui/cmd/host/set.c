/* host set. Its options are named after the settings that they change. */
#include <stdio.h>

#include "core/base/mem.h"
#include "core/config/confedit.h"
#include "tui/call/choices.h"
#include "tui/cmd/config/settings_options.h"
#include "tui/session/settings.h"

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

const struct verb verb_host_set = {
	.name = "host set",
	.title = "Change a host's settings",
	.operands = { OPERAND_HOST },
	.options = OPTIONS({ "--address", "ADDRESS",
			       .help = "for SSH; by default its name" },
	    { "--user", "NAME", .help = "the account for SSH" },
	    { "--port", "NUMBER", .help = "the port for SSH" },
	    { "--key", "FILE", .file = FILE_SETTING,
		.help = "the private key for SSH" },
	    { "--migration-address", "ADDRESS",
		.help = "by which the other hosts reach it" },
	    { "--reserve", "SIZE",
		.help = "memory that is never planned for VMs" },
	    { "--cluster", "NAME", IS_CLUSTER,
		.help = "the cluster of a new host" }),
	.help = "change a host's settings, or add a host",
	.examples = "host set adler --reserve 4G\n"
		    "host set eule --cluster berlin --address 10.0.0.5",
	.plan = plan_host,
	.section = CONF_HOST,
	.subjects = FOR_CLUSTER | FOR_HOST,
	.fields =
	    &(const struct verb_form){ "Host settings", host_fields, true },
};
