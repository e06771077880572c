/* fence: checks or switches a host's power. */
#include <stdio.h>
#include <string.h>

#include "core/actions/crm.h"
#include "core/base/mem.h"
#include "core/ha/failover.h"
#include "core/ha/fencing.h"
#include "core/validate/conf_fence.h"
#include "tui/call/call.h"

/* From another node, which will live to report the result. */
static int
fence_by_pacemaker(struct plan *p, const struct host *h, const struct model *m,
    struct err *err)
{
	if (pacemaker_usable(m, h->cluster, err) == MODEL_NONE)
		return -1;
	for (uint32_t i = 0; i < model_nhosts(m); i++)
		if (i != h->id && model_host(m, i)->cluster == h->cluster &&
		    model_host(m, i)->health == HOST_LIVE &&
		    pacemaker_runs(m, i))
			return crm_add(p, m, i, "fence", NULL, h->id, err);
	return err_set(err, ERR_UNREACHABLE,
	    "no other node of Pacemaker is reachable");
}

static int
plan_fence(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	const char *action = call->args.n == 2 ? call->args.v[1] : "status";
	bool off = strcmp(action, "off") == 0, on = strcmp(action, "on") == 0;
	const struct conf_host *twin;
	const struct host *h;
	bool by_pacemaker;
	uint32_t host;

	out->harmless = strcmp(action, "status") == 0;
	if (!(off || on || out->harmless))
		return err_set(err, ERR_USAGE,
		    "expected a host, then status, off or on");
	if (verb_call_host(&host, call->args.v[0], m, err) != 0)
		return -1;
	h = model_host(m, host);
	by_pacemaker = off && pacemaker_is_declared(m, h->cluster);
	if (!by_pacemaker && model_conf(m)->hosts[host].nfences == 0)
		return err_set(err, ERR_FAILED,
		    "%s has no fence device; see xendeck help fence add",
		    h->name);
	twin = conf_fence_twin(model_conf(m), &model_conf(m)->hosts[host]);
	if (off && !by_pacemaker && twin != NULL)
		return err_set(err, ERR_REFUSED,
		    "%s and %s have the same fence device, so this could cut "
		    "the wrong host; correct their \"fence\" settings",
		    h->name, twin->name);
	if (!on && !by_pacemaker && fencing_obstacle(m, h) != NULL)
		return err_set(err, ERR_FAILED, "%s %s", h->name,
		    fencing_obstacle(m, h));
	if (off && h->health == HOST_LIVE)
		snprintf(out->warning, sizeof out->warning,
		    "%s is up. Cutting its power crashes its VMs (%u running).",
		    h->name, h->ncopies);
	if (off)
		snprintf(out->word, sizeof out->word, "%s", h->name);
	out->plan.title = out->harmless ?
	    x_asprintf("check the power of %s", h->name) :
	    x_asprintf("power %s %s", h->name, action);
	if (by_pacemaker)
		return fence_by_pacemaker(&out->plan, h, m, err);
	failover_add_fence(&out->plan, h, action, 0, out->plan.title, m);
	return 0;
}

const struct verb verb_fence = {
	.name = "fence",
	.verb = "power",
	.also = ALSO("host fence", "host power"),
	.title = "Check or switch a host's power",
	.operands = { OPERAND_HOST,
	    { "status|off|on", .type = IS_CHOICE | IS_OPTIONAL } },
	.options = OPTIONS(OPTION_UNVERIFIED, OPTION_SECOND_COPY),
	.help = "check or switch a host's power",
	.callings = "fence host, power host, poweroff host, poweron host",
	.examples = "fence adler status",
	.plan = plan_fence,
	.subjects = FOR_HOST,
};
