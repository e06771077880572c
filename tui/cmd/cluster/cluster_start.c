/* cluster start. With a guard it only powers the hosts on, or cancels a stop.
 */
#include "tui/cmd/cluster/cluster_start.h"

#include "core/base/mem.h"
#include "core/ha/failover.h"
#include "core/ha/fencing.h"
#include "core/ha/halt.h"
#include "core/model/notice.h"
#include "core/safety/safety.h"
#include "tui/call/form_fields.h"

int
verb_cluster_choose(uint32_t *cluster, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	const struct conf *conf = model_conf(m);

	*cluster = call->args.n > 0 ? conf_find_cluster(conf, call->args.v[0]) :
				      conf_only_cluster(conf);
	if (call->args.n > 1 || *cluster == CONF_NO_CLUSTER)
		return err_set(err, ERR_USAGE,
		    "expected the name of one cluster");
	if (conf->clusters[*cluster].ha == HA_BY_PACEMAKER)
		return err_set(err, ERR_REFUSED,
		    "Pacemaker manages the VMs of %s; use crm or pcs",
		    conf->clusters[*cluster].name);
	for (uint32_t i = 0; i < conf->nhosts; i++)
		if (conf->hosts[i].cluster == *cluster &&
		    conf_is_server(conf, i))
			return err_set(err, ERR_USAGE, "%s is no Xen cluster",
			    conf->clusters[*cluster].name);
	return safety_writable(conf, *cluster, err);
}

bool
verb_cluster_has_guard(const struct model *m, uint32_t cluster)
{
	return model_conf(m)->clusters[cluster].ha == HA_ON_HOSTS ||
	    notice_find(m, NOTICE_GUARD, cluster, "") != NULL;
}

static void
power_on(struct verb_result *out, const struct host *h, const struct model *m)
{
	if (model_conf(m)->hosts[h->id].nfences == 0 ||
	    fencing_obstacle(m, h) != NULL) {
		verb_warn(out,
		    "No fence device can power %s on; do so by hand.", h->name);
		failover_risk_boot(&out->plan, h, false, m);
		out->incomplete = true;
		return;
	}
	failover_add_fence(&out->plan, h, "on", 0, NULL, m);
}

static int
start_vms(struct verb_result *out, const struct model *m, uint32_t cluster,
    struct err *err)
{
	struct buf left;
	int rc;

	buf_init(&left, sizeof out->warning);
	rc = halt_plan_starts(&out->plan, &left, m, cluster, err);
	if (left.len > 0) {
		verb_warn(out, "%.*s", (int)left.len - 1, left.p);
		out->incomplete = true;
	}
	buf_free(&left);
	return rc;
}

static int
plan_start(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	uint32_t cluster;
	bool all = true;

	if (verb_cluster_choose(&cluster, call, m, err) != 0)
		return -1;
	out->plan.title = x_asprintf("start the cluster %s",
	    model_conf(m)->clusters[cluster].name);
	FOR_EACH_HOST (h, m) {
		if (h->cluster != cluster || h->health == HOST_LIVE)
			continue;
		all &= host_kept_empty(h);
		if (host_kept_empty(h))
			verb_warn(out, "%s is in maintenance and stays off.",
			    h->name);
		else
			power_on(out, h, m);
	}
	halt_plan_cancel(&out->plan, m, cluster);
	out->explains = true;
	if (!verb_cluster_has_guard(m, cluster) && !all)
		verb_preview(out,
		    "No guard runs. To start the VMs, repeat this command when "
		    "the hosts are up.");
	else if (!verb_cluster_has_guard(m, cluster) &&
	    start_vms(out, m, cluster, err) != 0)
		return -1;
	else if (out->plan.n == 0 && all)
		verb_preview(out, "Nothing to do: the cluster is not stopped.");
	else if (verb_cluster_has_guard(m, cluster))
		verb_preview(out,
		    "Guard starts the VMs in order when the hosts are up.");
	return 0;
}

const struct verb verb_cluster_start = {
	.name = "cluster start",
	.title = "Power the cluster on",
	.operands = { { "CLUSTER", .type = IS_CLUSTER | IS_OPTIONAL } },
	.options = OPTIONS(OPTION_SECOND_COPY),
	.help = "power the hosts on, and undo cluster stop",
	.details = "It also cancels a stop that is under way. With a guard, "
		   "hosts that come on by themselves need no command.",
	.search = "ups power boot",
	.callings = "start all, bulk start",
	.examples = "cluster start berlin",
	.plan = plan_start,
	.works_alone = true,
	.subjects = FOR_CLUSTER,
	.rare = true,
};
