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

	if (verb_call_count(call, 0, err) != 0 ||
	    goal_cluster(&cluster, &(struct goal){ .kind = REORG_BALANCE },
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
plan_resource(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	const char *op = verb_subcommand(call->verb, "pacemaker"), *id;
	bool moves = strcmp(op, "move") == 0,
	     cleans = strcmp(op, "cleanup") == 0,
	     all = cleans && call->args.n == 0;
	uint32_t cluster = 0, host, via;

	if ((!all && verb_call_count(call, moves ? 2 : 1, err) != 0) ||
	    verb_call_host(&host, moves ? call->args.v[1] : NULL, m, err) !=
		0 ||
	    find_cluster(&cluster, host, call, m, err) != 0 ||
	    (via = pacemaker_usable(m, cluster, err)) == MODEL_NONE)
		return -1;
	if (cleans)
		snprintf(out->warning, sizeof out->warning,
		    "Pacemaker may then start or move what had failed.");
	if (all)
		return crm_add(&out->plan, m, via, op, NULL, host, err);
	if ((id = pacemaker_resource(m, via, call->args.v[0])) == NULL)
		id = call->args.v[0];
	if (*id == '\0' || strchr(id, ' ') != NULL)
		return err_set(err, ERR_USAGE, "'%s' is no resource id", id);
	if (moves)
		snprintf(out->warning, sizeof out->warning,
		    "%s and what depends on it may stop during the move.", id);
	return crm_add(&out->plan, m, via, op, id, host, err);
}

static const struct verb_option options[] = {
	{ "--cluster", NULL, "NAME", "the cluster" },
	{ .name = NULL },
};

static bool
has_pacemaker(const struct vm *vm, const struct model *m)
{
	return pacemaker_is_declared(m, vm->cluster);
}

#define VERB(word, rows, usage, example, builder, text)                        \
	const struct verb verb_pacemaker_##word = { .name =                    \
							"pacemaker " #word,    \
		.group = GROUP_HA,                                             \
		.subjects = (rows),                                            \
		.fits = has_pacemaker,                                         \
		.rare = true,                                                  \
		.args = (usage),                                               \
		.options = options,                                            \
		.help = (text),                                                \
		.examples = "pacemaker " #word example,                        \
		.plan = (builder) }

VERB(apply, FOR_CLUSTER, "", " --yes", plan_apply,
    "hand VMs, rules and fence devices to Pacemaker");
VERB(move, FOR_VM, "RESOURCE HOST", " san-group store2", plan_resource,
    "move any resource, such as a SAN's services");
VERB(clear, FOR_VM, "RESOURCE", " web1", plan_resource,
    "remove the constraints that moves have left");
VERB(cleanup, FOR_CLUSTER | FOR_VM, "[RESOURCE]", " web1", plan_resource,
    "forget failures, so that Pacemaker tries again");
VERB(unmanage, FOR_VM, "RESOURCE", " web1", plan_resource,
    "tell Pacemaker to leave a resource alone");
VERB(manage, FOR_VM, "RESOURCE", " web1", plan_resource,
    "give a resource back to Pacemaker");
