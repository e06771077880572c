/* A failover is an ordinary plan whose steps wait for fence steps. */
#include "core/ha/failover.h"

#include <string.h>

#include "core/actions/action.h"
#include "core/actions/cutmove.h"
#include "core/actions/placement.h"
#include "core/base/mem.h"
#include "core/commands/taskstep.h"
#include "core/ha/deviceowner.h"
#include "core/ha/fencing.h"
#include "core/ha/witness.h"
#include "core/model/bootentry.h"
#include "core/model/devreach.h"
#include "core/model/hostoff.h"
#include "core/model/mirror.h"
#include "core/model/notice.h"
#include "core/model/pacemaker.h"
#include "core/validate/conf_fence.h"

enum {
	PREEMPT_S =
	    120, /* then a guest that ignores its shutdown is destroyed */
	AVOID_MS = 5 * 60 * 1000,
	BACKOFF_MS = 4000,
	FORGET_MS = 60 * 60 * 1000,
};

/* Why the host's devices prove nothing, as the rest of a sentence; or NULL. */
static const char *
device_fault(const struct host *h, const struct model *m)
{
	const struct conf_host *c = &model_conf(m)->hosts[h->id];

	if (c->nfences == 0)
		return "has no fence device";
	if (conf_fence_twin(model_conf(m), c) != NULL)
		return "has the same fence device as another host";
	if (notice_find(m, NOTICE_DISTRUSTED, h->cluster, h->name) != NULL)
		return "its fence device reported off while it ran";
	return fencing_obstacle(m, h);
}

/* Even an empty host keeps its DRBD peers from writing, until it is proven off.
 */
static bool
holds_up_mirror(const struct host *h, const struct model *m)
{
	struct mirror_side own = { 0 }, peer;

	while (mirror_next_side(&own, m, h->id))
		if (mirror_peer_side(&peer, m, h->id, own.path) && peer.fresh &&
		    peer.fenced && peer.peer_disk == MIRROR_DATA_UNKNOWN)
			return true;
	return false;
}

enum proof
failover_proof(const struct host *h, const struct goal *goal,
    const struct model *m)
{
	if (h->health == HOST_LIVE ||
	    (host_rests_empty(h) &&
		!(goal_has_name(goal, h->name) && holds_up_mirror(h, m))))
		return PROOF_NEEDLESS;
	if (device_fault(h, m) != NULL)
		return PROOF_MISSING;
	if (notice_is_down(m, h) && !deviceowner_may_cut(m, h))
		return PROOF_VERIFY;
	return goal_has_name(goal, h->name) ? PROOF_FENCE : PROOF_VERIFY;
}

enum proof *
failover_proofs(uint32_t cluster, const struct goal *goal,
    const struct model *m)
{
	enum proof *v = x_calloc(model_nhosts(m), sizeof *v);

	FOR_EACH_HOST (h, m)
		v[h->id] = h->cluster == cluster ? failover_proof(h, goal, m) :
						   PROOF_NEEDLESS;
	return v;
}

const char *
failover_proof_text(enum proof proof)
{
	static const char *const texts[] = {
		[PROOF_MISSING] =
		    "no fence device, so you must confirm that it is off",
		[PROOF_NEEDLESS] = "needs no fence",
		[PROOF_CONFIRMED] = "not fenced; you confirm that it is off",
		[PROOF_VERIFY] = "verify that its power is off",
		[PROOF_FENCE] = "cut its power and verify that it is off",
	};

	return texts[proof];
}

bool
failover_is_due(const struct host *h, const struct model *m)
{
	return (h->health == HOST_DOWN || h->health == HOST_STALE) &&
	    (h->ncopies > 0 || cutmove_has_lost(m, h));
}

bool
failover_goal(struct goal *g, uint32_t cluster, const struct model *m)
{
	*g = (struct goal){ .kind = REORG_DOWN };
	g->names = x_calloc(model_nhosts(m), sizeof *g->names);
	FOR_EACH_HOST (h, m)
		if (h->cluster == cluster && failover_is_due(h, m))
			g->names[g->n++] = x_strdup(h->name);
	return g->n > 0;
}

void
failover_risk_unverified(struct plan *p, const char *host)
{
	risks_add(&p->risks, RISK_UNVERIFIED,
	    "the fence device of %s is unverified, and could cut the power of "
	    "another host",
	    host);
}

void
failover_risk_boot(struct plan *p, const struct host *h, bool moving,
    const struct model *m)
{
	char text[NOTICE_TEXT];

	if (h->health != HOST_LIVE &&
	    bootentry_warning(text, sizeof text, m, h->id, moving))
		risks_add(&p->risks, RISK_TWICE, "%.*s", (int)strlen(text) - 1,
		    text);
}

void
failover_add_fence(struct plan *p, const struct host *h, const char *action,
    unsigned flags, const char *why, const struct model *m)
{
	struct request r;

	request_init(&r, REQ_FENCE);
	r.host = h->id;
	r.cluster = h->cluster;
	r.arg = x_strdup(action);
	r.flags = flags;
	fencing_prepare(&r, m);
	plan_add(p, &r, why);
	if (strcmp(action, "on") == 0)
		failover_risk_boot(p, h, false, m);
	if (strcmp(action, "off") == 0 && !deviceowner_may_cut(m, h))
		failover_risk_unverified(p, h->name);
}

int
failover_add_proofs(struct plan *p, const enum proof *proofs,
    const struct model *m, struct err *err)
{
	static const char *const actions[] = {
		[PROOF_CONFIRMED] = "confirm",
		[PROOF_VERIFY] = "verify",
		[PROOF_FENCE] = "off",
	};

	for (uint32_t i = 0; i < model_nhosts(m); i++) {
		const struct host *h = model_host(m, i);
		const char *fault =
		    proofs[i] == PROOF_MISSING ? device_fault(h, m) : NULL;

		if (proofs[i] == PROOF_MISSING)
			return err_set(err, ERR_REFUSED,
			    "%s is unreachable and %s. Make sure that it is "
			    "off, then add --confirm-down %s",
			    h->name, fault != NULL ? fault : "is not fenced",
			    h->name);
		if (proofs[i] != PROOF_NEEDLESS)
			failover_add_fence(p, h, actions[proofs[i]],
			    REQUEST_DEAD, failover_proof_text(proofs[i]), m);
	}
	return 0;
}

static bool
is_preempted(const struct replan *r, const char *name)
{
	for (size_t i = 0; i < r->reorg.n; i++)
		if (r->reorg.v[i].kind == MOVE_STOP &&
		    r->fleet.vms[r->reorg.v[i].vm].expendable &&
		    strcmp(r->fleet.vms[r->reorg.v[i].vm].name, name) == 0)
			return true;
	return false;
}

static int
begin_plan(struct plan *p, const struct replan *r, const enum proof *proofs,
    const struct model *m, struct err *err)
{
	if (pacemaker_is_declared(m, r->cluster))
		return err_set(err, ERR_REFUSED,
		    "Pacemaker fences and recovers this cluster; see xendeck "
		    "pacemaker status");

	goal_entitle(p, &r->goal, &r->reorg, &r->fleet, &r->want);
	return failover_add_proofs(p, proofs, m, err);
}

/* Whether the plan settles a migration of the fleet's VM that has lost a host.
 */
static bool
settles(struct cutmove *cut, const struct replan *r, const struct fleet_vm *x,
    const struct model *m)
{
	const struct replan_edit *edit = replan_edit_of(r, x->id);
	const struct vm *vm = model_vm(m, x->id);

	return reorg_is_need(r->goal.kind) && r->goal.kind != REORG_EVACUATE &&
	    vm != NULL && !x->held &&
	    (edit == NULL || edit->host != MODEL_NONE) &&
	    cutmove_of(cut, m, vm);
}

bool
failover_has_steps(const struct replan *r, const struct model *m)
{
	struct cutmove cut;

	for (size_t i = 0; i < r->fleet.nvms; i++)
		if (settles(&cut, r, &r->fleet.vms[i], m) ||
		    (r->fleet.vms[i].held && !hostoff_covers(m, r->cluster, 0)))
			return true;
	return r->reorg.n > 0;
}

bool
failover_leaves_work(const struct replan *r)
{
	for (size_t i = 0; i < r->fleet.nvms; i++)
		if (r->fleet.vms[i].held)
			return true;
	return false;
}

static void
add_settling(struct plan *p, const struct replan *r, const struct model *m)
{
	struct cutmove cut;

	for (size_t i = 0; i < r->fleet.nvms; i++)
		if (settles(&cut, r, &r->fleet.vms[i], m))
			cutmove_plan(p, &cut, m);
}

/* A leftover domain has memory, and its receiver may have xl's lock. */
static void
start_behind_removals(struct plan *p, uint32_t first, uint32_t end)
{
	for (uint32_t i = first; i < end; i++)
		for (uint32_t k = end;
		     p->steps[i].req.op == REQ_DESTROY && k < p->n; k++)
			if (p->steps[k].req.op == REQ_START &&
			    p->steps[k].req.host == p->steps[i].req.host)
				plan_behind(p, k, i);
}

/* They depend on all steps so far. */
static int
add_moves(struct plan *p, const struct replan *r, const struct model *m,
    const struct probes *probes, struct err *err)
{
	uint32_t nproofs = (uint32_t)p->n, nsettling;

	add_settling(p, r, m);
	nsettling = (uint32_t)p->n;
	if (replan_steps_if_off(p, r, m, probes, NULL, err) != 0)
		return -1;
	start_behind_removals(p, nproofs, nsettling);
	plan_require(p, nproofs);
	for (size_t i = nproofs; r->goal.kind == REORG_DOWN && i < p->n; i++) {
		struct request *q = &p->steps[i].req;

		if (q->op == REQ_START)
			q->flags |= REQUEST_RETRY;
		if (q->op == REQ_SHUTDOWN && is_preempted(r, q->name)) {
			q->flags |= REQUEST_HARD;
			q->value = PREEMPT_S;
		}
	}
	return 0;
}

static bool
starts_any(const struct plan *p)
{
	for (size_t i = 0; i < p->n; i++)
		if (p->steps[i].req.op == REQ_START)
			return true;
	return false;
}

int
failover_plan(struct plan *p, const struct replan *r, const enum proof *proofs,
    const struct model *m, const struct probes *probes, struct err *err)
{
	if (begin_plan(p, r, proofs, m, err) != 0)
		return -1;
	for (uint32_t i = 0, n = (uint32_t)p->n; i < n; i++) {
		struct request *fence = &p->steps[i].req;

		/* An operator may fence a host that hangs, but is a member. */
		if (proofs[fence->host] == PROOF_FENCE &&
		    pacemaker_has_guard(m, r->cluster))
			fence->flags |= REQUEST_HARD;
		if (request_proves_off(fence))
			witness_add_steps(p, i, m);
	}
	if (add_moves(p, r, m, probes, err) != 0)
		return -1;
	for (size_t i = 0; r->goal.kind == REORG_DOWN && i < r->want.nhosts;
	     i++)
		if (starts_any(p))
			failover_risk_boot(p,
			    model_host(m, r->fleet.hosts[r->want.hosts[i]].id),
			    true, m);
	return 0;
}

int
failover_plan_pinged(struct plan *p, const struct replan *r,
    const enum proof *proofs, const struct model *m,
    const struct probes *probes, struct err *err)
{
	if (begin_plan(p, r, proofs, m, err) != 0)
		return -1;
	return add_moves(p, r, m, probes, err);
}

/* For a start that its host has let down, returns the step that failed: xl
 * itself, or the filter of its NICs. Else NULL, as a refusal by the safety
 * rules would hold on any host. */
static const struct job_step *
failure_of_start(const struct job *job, const struct job_step *s)
{
	if (s->plan.req.op != REQ_START)
		return NULL;
	if (s->state == STEP_FAILED && s->status > 0)
		return s;
	for (size_t i = 0; i < s->plan.nafter; i++) {
		const struct job_step *before = &job->steps[s->plan.after[i]];

		if (before->state == STEP_FAILED &&
		    taskstep_of(&before->plan.req)->id == TASKSTEP_FILTER_SETUP)
			return before;
	}
	return NULL;
}

/* A VM's failed starts on one host in the last hour. */
struct failures {
	const struct job_step *last;
	int64_t age_ms; /* of the last; INT64_MAX if there is none */
	unsigned count;
};

static struct failures
failures_of(const struct jobs *jobs, const struct vm *vm, uint32_t host,
    const struct model *m)
{
	struct failures f = { NULL, INT64_MAX, 0 };

	for (size_t k = 0; k < jobs_count(jobs); k++) {
		const struct job *job = jobs_at(jobs, k);
		int64_t age_ms = model_wall_ms(m) - job->ended_ms;

		if (job->state == JOB_DONE || age_ms > FORGET_MS)
			continue;
		for (size_t i = 0; i < job->nsteps; i++) {
			const struct job_step *s = &job->steps[i];
			const struct job_step *why = failure_of_start(job, s);

			if (why != NULL && s->plan.req.host == host &&
			    strcmp(s->plan.req.name, vm->name) == 0)
				f = (struct failures){ why, age_ms,
					f.count + 1 };
		}
	}
	return f;
}

const struct job_step *
failover_backoff(const struct jobs *jobs, const struct vm *vm, uint32_t host,
    const struct model *m)
{
	struct failures f = failures_of(jobs, vm, host, m);
	int64_t wait_ms = BACKOFF_MS;

	for (unsigned i = 1; i < f.count && wait_ms < AVOID_MS; i++)
		wait_ms *= 3;
	return f.age_ms < wait_ms && f.age_ms < AVOID_MS ? f.last : NULL;
}

static void
start_elsewhere(struct plan *p, const struct request *failed,
    const struct jobs *jobs, const struct model *m)
{
	const struct vm *vm = uuid_is_nil(&failed->uuid) ?
	    model_find_vm(m, failed->cluster, &failed->uuid, failed->name) :
	    model_vm_alike(m, failed->cluster, &failed->uuid, failed->name);
	size_t first = p->n;

	for (uint32_t i = 0;
	     vm != NULL && !vm->pinned && p->n == first && i < model_nhosts(m);
	     i++) {
		struct err err;
		struct action a;

		if (host_kept_empty(model_host(m, i)) ||
		    placement_objects(NULL, 0, m, vm, i, p) ||
		    devreach_of(m, vm, i, NULL) != DEVREACH_SAME ||
		    failures_of(jobs, vm, i, m).age_ms <= AVOID_MS)
			continue;
		action_init(&a, ACTION_START, vm->id);
		a.host = i;
		a.sworn = a.dead = true;
		action_plan(p, &a, m, &err);
	}
	for (size_t i = first; i < p->n; i++)
		if (p->steps[i].req.op == REQ_START)
			p->steps[i].req.flags |= REQUEST_RETRY;
}

/* The job's proofs stand for hosts that were unreachable before it began. */
static bool
is_proven(const struct job *job, const struct model *m)
{
	FOR_EACH_HOST (h, m) {
		int64_t lost_ms;

		if (h->cluster !=
			model_host(m, job->steps[0].plan.req.host)->cluster ||
		    failover_proof(h, NULL, m) == PROOF_NEEDLESS)
			continue;
		if (h->health == HOST_REFUSED ||
		    h->trouble_since.ns == MONO_NEVER.ns)
			return false;
		lost_ms = model_wall_ms(m) -
		    mono_diff_ms(model_now(m), h->trouble_since);
		if (lost_ms > job->made_ms)
			return false;
	}
	return true;
}

bool
failover_retry(struct plan *p, const struct job *job, const struct jobs *jobs,
    const struct model *m)
{
	if (job->state != JOB_FAILED || job->adopted || job->cancelling ||
	    job->goal == NULL || !is_proven(job, m))
		return false;
	p->title = x_strdup("retry failed starts on other hosts");
	p->goal = goal_copy(job->goal);
	for (size_t i = 0; i < job->nsteps; i++) {
		const struct job_step *s = &job->steps[i];

		if (failure_of_start(job, s) != NULL &&
		    (s->plan.req.flags & REQUEST_RETRY) != 0)
			start_elsewhere(p, &s->plan.req, jobs, m);
	}
	return p->n > 0;
}
