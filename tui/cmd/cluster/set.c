/* cluster set. Its options are named after the settings that they change. */
#include <stdio.h>

#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/config/confedit.h"
#include "tui/call/choices.h"
#include "tui/cmd/config/settings_options.h"
#include "tui/session/settings.h"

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

const struct verb verb_cluster_set = {
	.name = "cluster set",
	.also = ALSO("ha set"),
	.title = "Change a cluster's settings",
	.operands = { { "CLUSTER", .type = IS_CLUSTER } },
	.options = OPTIONS(
	    { "--on-host-down", "auto|suggest|nothing", IS_CHOICE,
		.help = "auto: guard fences a failed host and starts "
			"its VMs elsewhere" },
	    { "--on-host-back", "auto|suggest|nothing", IS_CHOICE,
		.help =
		    "auto: guard moves the VMs back when the host returns" },
	    { "--fence-delay", "TIME",
		.help = "how long a host must be unreachable first" },
	    { "--power-on-after-fence", "true|false", IS_CHOICE,
		.help = "power a fenced host on after the failover" },
	    { "--production", "true|false", IS_CHOICE,
		.help = "confirm interruptions by typing a name" },
	    { "--move-disks", "true|false", IS_CHOICE,
		.help = "let plans copy local disks" },
	    OPTION_UNVERIFIED),
	.help = "switch automatic failover and other cluster settings",
	.search = "ha high availability",
	.examples = "cluster set berlin --on-host-down auto",
	.plan = plan_cluster,
	.section = CONF_CLUSTER,
	.subjects = FOR_CLUSTER,
	.fields = &(const struct verb_form){ "Cluster settings", cluster_fields,
	    true },
};
