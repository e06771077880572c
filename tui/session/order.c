/* From an order to its plan, or to the reasons against it. */
#include "tui/session/order.h"

#include <stdio.h>
#include <string.h>

#include "core/actions/crm.h"
#include "core/actions/mass.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/ha/failover.h"
#include "core/ha/survivor.h"
#include "core/hosts/packages.h"
#include "core/planner/reorg_plan.h"
#include "core/pools/replicate.h"
#include "core/safety/controller_risk.h"
#include "core/safety/start_risk.h"
#include "core/safety/unfenced_risk.h"
#include "core/storage/confirmed.h"
#include "core/storage/takeover_risk.h"
#include "core/xen/diskspec.h"
#include "core/xen/vifspec.h"
#include "tui/session/exemptions.h"
#include "tui/session/hahosts.h"
#include "tui/session/hanode.h"
#include "tui/session/order_rename.h"
#include "tui/session/preflight.h"

void
order_brief_preview(char *out, const struct verb_result *r)
{
	size_t size = strlen(r->preview) + 1;

	memcpy(out, r->preview, size);
	if (r->diff_from > 0 && r->diff_to < size)
		memcpy(out + r->diff_from, r->preview + r->diff_to,
		    size - r->diff_to);
}

void
order_free(struct order *o)
{
	order_unplan(o);
	for (size_t i = 0; i < o->n; i++)
		x_free(o->v[i].path);
	x_free(o->v);
	*o = (struct order){ .v = NULL };
}

void
order_add(struct order *o, uint32_t vm, uint32_t host)
{
	o->v = x_reallocarray(o->v, o->n + 1, sizeof *o->v);
	o->v[o->n++] = (struct order_target){ .vm = vm, .host = host };
}

void
order_reorganise(struct order *o, const struct planning *p)
{
	action_init(&o->action, ACTION_MIGRATE, MODEL_NONE);
	o->planning = p;
	o->allowed = p->allowed;
	for (size_t i = 0; i < p->r.reorg.n; i++)
		order_add(o, p->r.fleet.vms[p->r.reorg.v[i].vm].id, MODEL_NONE);
}

struct action
order_action(const struct order *o, size_t i, const struct probes *probes)
{
	struct action a = o->action;

	a.vm = o->v[i].vm;
	a.host = o->v[i].host;
	a.probes = probes;
	if (o->v[i].path != NULL)
		a.arg = o->v[i].path;
	return a;
}

struct action
order_planned_action(const struct order *o, size_t i, const struct model *m)
{
	struct action a = order_action(o, i, NULL);
	const struct vm *vm = model_vm(m, a.vm);

	for (size_t k = 0; vm != NULL && a.to == MODEL_NONE && k < o->plan.n;
	     k++) {
		const struct request *r = &o->plan.steps[k].req;

		if (r->name != NULL && strcmp(r->name, vm->name) == 0 &&
		    uuid_cmp(&r->uuid, &vm->uuid) == 0 &&
		    (r->op == REQ_MIGRATE || r->op == REQ_START))
			a.to = r->op == REQ_MIGRATE ? r->to : r->host;
	}
	return a;
}

/* One for each target; to be freed. */
static struct action *
all_actions(const struct order *o, const struct probes *probes)
{
	struct action *v = x_calloc(o->n + 1, sizeof *v);

	for (size_t i = 0; i < o->n; i++)
		v[i] = order_action(o, i, probes);
	return v;
}

/* --- Questions for the hosts --- */

bool
order_has_questions(const struct order *o)
{
	return o->n > 0 && action_infos[o->action.kind].arg == ARG_HOST;
}

void
order_ask(const struct order *o, struct work *w, const struct model *m)
{
	struct action *v;

	if (o->planning != NULL) {
		preflight_ask_moves(w, &o->planning->r.reorg,
		    &o->planning->r.fleet, m);
		return;
	}
	v = all_actions(o, work_probes(w));
	preflight_ask(w, v, o->n, m);
	x_free(v);
}

/* --- The plan --- */

static void
refuse(struct order *o, const struct err *err)
{
	char *earlier = o->refusals;

	if (earlier == NULL) {
		o->refused = err->kind;
		o->refusals = x_strdup(err->msg);
	} else {
		o->refusals = x_asprintf("%s\n%s", earlier, err->msg);
		x_free(earlier);
	}
}

static bool
confirmation_helps(struct action a, const struct model *m)
{
	struct err err = { 0 };
	struct plan p;
	bool helps;

	if (a.sworn)
		return false;
	a.sworn = true;
	plan_init(&p);
	helps = mass_plan(&p, &a, 1, m, &err) == 1;
	plan_free(&p);
	return helps;
}

static bool
is_writable(const char *spec)
{
	struct arena mem = { 0 };
	struct obs_disk disk;
	const bool writable =
	    diskspec_read(&disk, &mem, spec) && !disk.readonly;

	arena_free(&mem);
	return writable;
}

/* What all targets would get, although only one VM can have it; or NULL. Each
 * target's own checks see only the model, which has none of this yet. */
static const char *
shared_argument(const struct order *o)
{
	const enum action_kind kind = o->action.kind;
	const char *arg = o->n > 1 ? order_action(o, 0, NULL).arg : NULL;
	char value[OBS_TEXT_MAX + 1];

	if (arg == NULL || !str_same(arg, order_action(o, 1, NULL).arg))
		return NULL;
	if (kind == ACTION_RENAME)
		return "a name";
	if (action_infos[kind].arg == ARG_PATH)
		return "a file";
	if (kind == ACTION_DISK_ATTACH && is_writable(arg))
		return "a writable disk";
	if (kind == ACTION_NIC_ATTACH &&
	    (vifspec_get(value, arg, "mac") || vifspec_get(value, arg, "ip")))
		return "an address";
	return NULL;
}

static void
refuse_all(struct order *o, const struct err *err)
{
	refuse(o, err);
	plan_cut(&o->plan, 0);
	o->nplanned = 0;
	for (size_t i = 0; i < o->n; i++) {
		o->v[i].refused = err->kind;
		o->v[i].planned = o->v[i].may_confirm_down = false;
	}
}

static void
refuse_sharing(struct order *o, const char *what)
{
	struct err err = { 0 };

	err_set(&err, ERR_USAGE,
	    "several VMs cannot share %s; run this for one VM at a time", what);
	refuse_all(o, &err);
}

/* As many as can be done. */
static void
plan_actions(struct order *o, const struct model *m,
    const struct probes *probes)
{
	struct action *v = all_actions(o, probes);
	struct err *errs = x_calloc(o->n + 1, sizeof *errs);
	size_t nproofs;

	survivor_prepare(&o->plan, v, o->n, m);
	nproofs = o->plan.n;
	o->nplanned = mass_plan(&o->plan, v, o->n, m, errs);
	plan_require(&o->plan, nproofs);
	if (o->nplanned == 0)
		plan_cut(&o->plan, 0);
	for (size_t i = 0; i < o->n; i++) {
		struct order_target *t = &o->v[i];

		t->refused = errs[i].kind;
		t->planned = t->refused == ERR_NONE;
		t->may_confirm_down = !t->planned &&
		    confirmation_helps(order_action(o, i, probes), m);
		if (!t->planned)
			refuse(o, &errs[i]);
	}
	o->may_confirm_down =
	    o->n == 1 && o->refused == ERR_REFUSED && o->v->may_confirm_down;
	if (o->action.kind == ACTION_RENAME && o->n == 1 && o->v->planned &&
	    order_rename_rules(o, m, errs) != 0)
		refuse_all(o, errs);
	if (o->action.kind == ACTION_START) {
		o->built.warning[0] = '\0';
	}
	x_free(errs);
	x_free(v);
}

uint32_t *
order_dead_hosts(const struct replan *r, const struct model *m, size_t *n)
{
	uint32_t *hosts = x_calloc(r->fleet.nhosts + 1, sizeof *hosts);

	*n = 0;
	for (uint32_t i = 0; i < r->fleet.nhosts; i++)
		if (reorg_wants_oath(&r->want, i, &r->fleet, m))
			hosts[(*n)++] = i;
	return hosts;
}

/* By typing their names, or else by --confirm-down; to be freed. */
static uint32_t *
confirmed_hosts(const struct order *o, const struct model *m, size_t *n)
{
	const struct fleet *f = &o->planning->r.fleet;
	uint32_t *hosts;

	if (o->action.sworn)
		return order_dead_hosts(&o->planning->r, m, n);
	hosts = x_calloc(f->nhosts + 1, sizeof *hosts);
	*n = 0;
	for (uint32_t i = 0; i < f->nhosts; i++)
		if (planning_is_confirmed(o->planning, f->hosts[i].id))
			hosts[(*n)++] = i;
	return hosts;
}

/* All steps, or none. */
static int
plan_moves(struct order *o, const struct model *m, const struct probes *probes,
    struct err *err)
{
	const struct replan *r = &o->planning->r;
	struct reorg_want down = r->want;
	uint32_t *hosts = confirmed_hosts(o, m, &down.nhosts);
	int rc = 0;

	down.hosts = hosts;
	goal_entitle(&o->plan, &r->goal, &r->reorg, &r->fleet, &r->want);
	o->plan.mark = r->mark;
	if (r->reorg.n > 0)
		rc = reorg_plan(&o->plan, &r->reorg, &r->fleet, m, probes,
		    down.nhosts > 0 ? &down : NULL, &o->stuck, err);
	x_free(hosts);
	if (rc == 0 && crm_maintain(&o->plan, m, err) == 0)
		return 0;
	o->may_confirm_down = r->goal.kind == REORG_DOWN && down.nhosts == 0 &&
	    err->kind == ERR_REFUSED &&
	    planning_live_host(o->planning, m) == NULL;
	if (o->may_confirm_down)
		o->stuck = MODEL_NONE;
	return -1;
}

static int
plan_failover(struct order *o, const struct model *m,
    const struct probes *probes, struct err *err)
{
	const struct replan *r = &o->planning->r;
	enum proof *proofs = failover_proofs(r->cluster, &r->goal, m);
	struct buf told = BUF_INIT(BUF_UNLIMITED);
	int rc;

	o->action.sworn = false;
	for (uint32_t i = 0; i < model_nhosts(m); i++)
		if ((proofs[i] == PROOF_MISSING && o->manual_fence) ||
		    (proofs[i] != PROOF_NEEDLESS &&
			planning_is_confirmed(o->planning, i))) {
			proofs[i] = PROOF_CONFIRMED;
			o->action.sworn = true;
		}
	rc = failover_plan(&o->plan, r, proofs, m, probes, err);
	if (rc == 0)
		rc = confirmed_add_choices(&o->plan, &told, r, proofs, m, err);
	snprintf(o->built.summary, sizeof o->built.summary, "%s",
	    told.len > 0 ? told.p : "");
	buf_free(&told);
	x_free(proofs);
	return rc;
}

static void
plan_goal(struct order *o, const struct model *m, const struct probes *probes)
{
	struct err err = { 0 };
	int rc = o->planning->r.failover ? plan_failover(o, m, probes, &err) :
					   plan_moves(o, m, probes, &err);

	if (rc == 0) {
		o->nplanned = o->n;
		return;
	}
	plan_free(&o->plan);
	refuse(o, &err);
}

static void
warn_of_packages(struct verb_result *r, const char *names,
    const struct model *m)
{
	size_t n = strlen(r->warning);

	snprintf(r->warning + n, sizeof r->warning - n,
	    "%s%s lacks packages for this, so apt first installs: %s",
	    n > 0 ? "\n" : "", model_host(m, conf_self(model_conf(m)))->name,
	    names);
	r->harmless = false;
}

static void
plan_call(struct order *o, const struct model *m)
{
	struct packages k = { hanode_has_file, o->unattended,
		BUF_INIT(BUF_UNLIMITED) };
	struct err err = { 0 };

	if (o->build(&o->built, o->call, m, &err) == 0) {
		o->plan = o->built.plan;
		packages_offer(&o->plan, &k, m);
	} else {
		if (o->built.reads_source)
			packages_offer_for_source(&o->plan, &k, m, &err);
		if (o->plan.n == 0) {
			refuse(o, &err);
			return;
		}
		o->built = (struct verb_result){ .incomplete = true };
		snprintf(o->built.warning, sizeof o->built.warning,
		    "%s\nThis only installs what the image needs. Run the "
		    "command again afterwards.",
		    err.msg);
	}
	plan_init(&o->built.plan);
	if (k.names.len > 0)
		warn_of_packages(&o->built, k.names.p, m);
	buf_free(&k.names);
	o->nplanned = o->plan.n;
}

/* Without ha enable, no device is verified. A cluster accepts that once, with
 * automatic failover or a written fence_verified_only = false. */
static void
declare_unverified_cuts(struct plan *p, const struct conf *conf)
{
	for (size_t i = 0; i < p->n; i++) {
		const struct request *r = &p->steps[i].req;
		const struct conf_cluster *c;

		if (r->op != REQ_FENCE || !str_same(r->arg, "off") ||
		    conf->hosts[r->host].transport == TRANSPORT_SIM)
			continue;
		c = &conf->clusters[r->cluster];
		if (c->ha == HA_BY_XENDECK && c->on_host_down != ON_AUTO &&
		    hahosts_is_fencing_undecided(c, conf))
			failover_risk_unverified(p, conf->hosts[r->host].name);
	}
}

static void
end_exemptions(struct order *o, const struct model *m)
{
	struct buf told = BUF_INIT(BUF_UNLIMITED);
	char *warning = o->built.warning;
	const size_t n = strlen(warning);
	struct err err = { 0 };

	exemptions_follow(&o->plan, &told, m);
	if (exemptions_end(&o->plan, &told, m, &err) != 0)
		refuse_all(o, &err);
	else if (told.len > 0)
		snprintf(warning + n, sizeof o->built.warning - n, "%s%.*s",
		    n > 0 ? "\n" : "", (int)told.len - 1, told.p);
	buf_free(&told);
}

bool
order_plan(struct order *o, const struct model *m, const struct probes *probes)
{
	order_unplan(o);
	if (o->call != NULL)
		plan_call(o, m);
	else if (o->planning != NULL)
		plan_goal(o, m, probes);
	else if (shared_argument(o) != NULL)
		refuse_sharing(o, shared_argument(o));
	else
		plan_actions(o, m, probes);
	/* No failover or evacuation may depend on the configuration's file. */
	if (o->planning == NULL)
		end_exemptions(o, m);
	controller_risk_of_steps(&o->plan, m);
	unfenced_risk_of_steps(&o->plan, m);
	/* A call may replace the disks that saved memory belongs to. */
	if (o->call != NULL)
		start_risk_of_twins(&o->plan, m);
	else if (o->planning == NULL || !o->planning->r.failover)
		start_risk_of_steps(&o->plan, m);
	/* The commands that are calls name the copy that they start. */
	if (o->call == NULL)
		takeover_risk_of_replicas(&o->plan, m);
	if (o->call != NULL ||
	    (o->planning == NULL && o->action.kind != ACTION_REPAIR))
		takeover_risk_of_boots(&o->plan, m);
	declare_unverified_cuts(&o->plan, model_conf(m));
	if (o->plan.n == 0)
		risks_free(&o->plan.risks);
	o->plan.risks.allowed |= o->allowed;
	return order_can(o);
}

/* A plan may do no more than mark a host. */
bool
order_can(const struct order *o)
{
	bool acts_on_host =
	    o->plan.mark.set || (o->planning != NULL && o->plan.n > 0);

	return o->nplanned > 0 || (acts_on_host && o->refusals == NULL);
}

void
order_unplan(struct order *o)
{
	plan_free(&o->plan);
	plan_init(&o->plan);
	o->nplanned = 0;
	o->refused = ERR_NONE;
	o->may_confirm_down = false;
	o->stuck = MODEL_NONE;
	o->admission = (struct admission){ .verdict = ADMISSION_FINE };
	x_replace(&o->refusals, NULL);
}
