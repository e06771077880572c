/* The commands that change Pacemaker's configuration. */
#include <stdio.h>
#include <string.h>

#include "core/actions/crm.h"
#include "core/base/mem.h"
#include "core/ha/cib.h"
#include "core/planner/goal.h"
#include "core/xen/hostsetup.h"
#include "tui/call/call.h"

/* xendomains would start a second copy beside Pacemaker's. */
static int
add_preparation(struct plan *p, uint32_t cluster, const struct model *m,
    struct err *err)
{
	for (uint32_t i = 0; i < model_nhosts(m); i++) {
		if (model_host(m, i)->cluster != cluster)
			continue;
		if (hostsetup_get(model_setup(m, i), "boot", NULL) != NULL)
			return err_set(err, ERR_REFUSED,
			    "%s starts %s at boot, behind Pacemaker; see "
			    "xendeck autostart disable",
			    model_host(m, i)->name,
			    hostsetup_get(model_setup(m, i), "boot", NULL));
		if (crm_add(p, m, i, "install", NULL, MODEL_NONE, err) != 0)
			return -1;
		p->steps[p->n - 1].req.body = cib_agent();
	}
	return 0;
}

static int
plan_apply(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	struct plan *p = &out->plan;
	uint32_t cluster, via;
	struct cib c;
	int rc = -1;

	if (goal_cluster(&cluster, &(struct goal){ .kind = REORG_BALANCE },
		verb_call_option(call, "--cluster"), m, err) != 0 ||
	    (via = pacemaker_usable(m, cluster, err)) == MODEL_NONE)
		return -1;
	p->title = x_asprintf("hand the VMs and rules of %s to Pacemaker",
	    model_conf(m)->clusters[cluster].name);
	if (cib_export(&c, m, cluster, err) == 0 &&
	    add_preparation(p, cluster, m, err) == 0 &&
	    crm_add(p, m, via, "apply", NULL, MODEL_NONE, err) == 0) {
		p->steps[p->n - 1].req.body = cib_input(&c);
		plan_require(p, p->n - 1);
		snprintf(out->warning, sizeof out->warning,
		    "%.900sxendeck pacemaker diff shows all changes and notes.",
		    c.notes.len > 0 ? c.notes.p : "");
		rc = 0;
	}
	cib_free(&c);
	return rc;
}

/* That of --cluster or the host, else the only one with Pacemaker. */
static int
find_cluster(uint32_t *cluster, uint32_t host, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	size_t n = 0;

	for (uint32_t i = 0; i < model_conf(m)->nclusters; i++)
		if (pacemaker_is_declared(m, i) &&
		    conf_about(model_conf(m),
			verb_call_option(call, "--cluster"), i) &&
		    (host == MODEL_NONE || model_host(m, host)->cluster == i) &&
		    n++ == 0)
			*cluster = i;
	return n == 1 ? 0 :
			err_set(err, ERR_USAGE,
			    n == 0 ? "no such cluster has ha = \"pacemaker\"" :
				     "choose a cluster with --cluster");
}

static int
plan_resource(struct verb_result *out, const char *op,
    const struct verb_call *call, const struct model *m, struct err *err)
{
	uint32_t cluster = 0, host, via;
	const char *id;

	if (verb_call_host(&host, verb_call_typed(call, IS_HOST), m, err) !=
		0 ||
	    find_cluster(&cluster, host, call, m, err) != 0 ||
	    (via = pacemaker_usable(m, cluster, err)) == MODEL_NONE)
		return -1;
	if (call->args.n == 0)
		return crm_add(&out->plan, m, via, op, NULL, host, err);
	if ((id = pacemaker_resource(m, via, call->args.v[0])) == NULL)
		id = call->args.v[0];
	if (*id == '\0' || strchr(id, ' ') != NULL)
		return err_set(err, ERR_USAGE, "'%s' is no resource id", id);
	if (host != MODEL_NONE)
		snprintf(out->warning, sizeof out->warning,
		    "%s and what depends on it may stop during the move.", id);
	return crm_add(&out->plan, m, via, op, id, host, err);
}

static int
plan_move(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	return plan_resource(out, "move", call, m, err);
}

static int
plan_clear(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	return plan_resource(out, "clear", call, m, err);
}

static int
plan_cleanup(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	snprintf(out->warning, sizeof out->warning,
	    "Pacemaker may then start or move what had failed.");
	return plan_resource(out, "cleanup", call, m, err);
}

static int
plan_unmanage(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	return plan_resource(out, "unmanage", call, m, err);
}

static int
plan_manage(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	return plan_resource(out, "manage", call, m, err);
}

static const struct verb_option options[] = {
	{ "--cluster", "NAME", IS_CLUSTER, .help = "the cluster" },
	{ .name = NULL },
};

static bool
has_pacemaker(const struct vm *vm, const struct model *m)
{
	return pacemaker_is_declared(m, vm->cluster);
}

const struct verb verb_pacemaker_apply = {
	.name = "pacemaker apply",
	.title = "Hand the VMs to Pacemaker",
	.options = options,
	.help = "hand VMs, rules and fence devices to Pacemaker",
	.examples = "pacemaker apply --yes",
	.plan = plan_apply,
	.subjects = FOR_CLUSTER,
	.fits = has_pacemaker,
	.rare = true,
};

const struct verb verb_pacemaker_move = {
	.name = "pacemaker move",
	.title = "Move a Pacemaker resource",
	.operands = { { "RESOURCE", .type = IS_VM }, OPERAND_HOST },
	.options = options,
	.help = "move any resource, such as a SAN's services",
	.examples = "pacemaker move san-group store2",
	.plan = plan_move,
	.subjects = FOR_VM,
	.fits = has_pacemaker,
	.rare = true,
};

const struct verb verb_pacemaker_clear = {
	.name = "pacemaker clear",
	.title = "Clear a move's constraints",
	.operands = { { "RESOURCE", .type = IS_VM } },
	.options = options,
	.help = "remove the constraints that moves have left",
	.examples = "pacemaker clear web1",
	.plan = plan_clear,
	.subjects = FOR_VM,
	.fits = has_pacemaker,
	.rare = true,
};

const struct verb verb_pacemaker_cleanup = {
	.name = "pacemaker cleanup",
	.title = "Forget a resource's failures",
	.operands = { { "RESOURCE", .type = IS_VM | IS_OPTIONAL } },
	.options = options,
	.help = "forget failures, so that Pacemaker tries again",
	.examples = "pacemaker cleanup web1",
	.plan = plan_cleanup,
	.subjects = FOR_CLUSTER | FOR_VM,
	.fits = has_pacemaker,
	.rare = true,
};

const struct verb verb_pacemaker_unmanage = {
	.name = "pacemaker unmanage",
	.title = "Take a resource from Pacemaker",
	.operands = { { "RESOURCE", .type = IS_VM } },
	.options = options,
	.help = "tell Pacemaker to leave a resource alone",
	.examples = "pacemaker unmanage web1",
	.plan = plan_unmanage,
	.subjects = FOR_VM,
	.fits = has_pacemaker,
	.rare = true,
};

const struct verb verb_pacemaker_manage = {
	.name = "pacemaker manage",
	.title = "Give a resource back to Pacemaker",
	.operands = { { "RESOURCE", .type = IS_VM } },
	.options = options,
	.help = "give a resource back to Pacemaker",
	.examples = "pacemaker manage web1",
	.plan = plan_manage,
	.subjects = FOR_VM,
	.fits = has_pacemaker,
	.rare = true,
};
