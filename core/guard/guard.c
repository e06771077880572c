/* Guard's turn: judge hosts and VMs, publish the state, and apply at most one
 * plan. It plans from the present state alone, so it needs no recovery after a
 * crash beyond the journal's. */
#include <stdlib.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/base/utf8.h"
#include "core/guard/guard_priv.h"
#include "core/guard/lone_boot.h"
#include "core/model/alone.h"
#include "core/model/bootentry.h"
#include "core/model/controller.h"
#include "core/model/lost.h"
#include "core/model/wanted.h"
#include "core/planner/advice.h"
#include "core/pools/replicate.h"
#include "core/protect/remedy.h"
#include "core/safety/unfenced_risk.h"
#include "core/validate/conf_fence.h"

enum {
	RENEW_MS = 10000,
	RETRY_MS = 20000,
	FIRST_RETRY_MS = 5000, /* after a failed start */
	HELD_RETRY_MS = 2000,  /* for a VM that a failover has left */
	PREFLIGHT_MS = 45000,
	SETTLE_MS = 30000, /* before VMs go to a host that has come back */
	ADVISE_MS = 10 * 60 * 1000,
};

struct guard *
guard_new(uint32_t cluster, const struct guard_io *io)
{
	struct guard *g = x_calloc(1, sizeof *g);
	size_t n = model_nhosts(io->model);

	g->io = *io;
	g->m = io->model;
	g->cluster = cluster;
	g->conf = &model_conf(g->m)->clusters[cluster];
	for (uint32_t i = 0; i < n; i++) {
		g->first += model_host(g->m, i)->cluster < cluster;
		g->end += model_host(g->m, i)->cluster <= cluster;
	}
	g->hosts = x_calloc(n, sizeof *g->hosts);
	for (uint32_t i = g->first; i < g->end; i++)
		g->hosts[i].twin = conf_fence_twin(model_conf(g->m),
		    &model_conf(g->m)->hosts[i]);
	g->proofs = failover_proofs(cluster, NULL, g->m);
	return g;
}

void
guard_free(struct guard *g)
{
	for (size_t i = 0; i < g->nvms; i++) {
		x_free(g->vms[i].name);
		x_free(g->vms[i].failure);
		x_free(g->vms[i].refusal);
	}
	replan_free(&g->draft);
	x_free(g->vms);
	x_free(g->hosts);
	x_free(g->proofs);
	x_free(g);
}

void
guard_publish(const struct guard *g, enum notice_kind kind, const char *name,
    const char *text)
{
	const struct notice *was = notice_find(g->m, kind, g->cluster, name);
	struct notice n = { kind, g->cluster, name, "", 0 };
	char clean[NOTICE_TEXT];

	if (text != NULL) {
		/* As the model keeps it, or it would be written in every turn.
		 */
		utf8_clean(clean, sizeof clean, text, strlen(text));
		n = notice_now(g->m, kind, g->cluster, name, clean);
	}
	if (was == NULL ? text != NULL :
			  strcmp(was->text, n.text) != 0 ||
		    llabs(n.until_ms - was->until_ms) >= RENEW_MS)
		g->io.notice(g->io.arg, &n);
}

/* --- Applying plans --- */

struct activity {
	bool any, recovery, fence;
};

/* Replication does not count, as some round may always be running. Nor does the
 * comparison of a mirror, which takes hours. */
static struct activity
activity_of(const struct guard *g)
{
	struct activity a = { false, false, false };
	char vm[TASK_VALUE];

	for (size_t k = 0; k < jobs_count(g->io.jobs); k++) {
		const struct job *job = jobs_at(g->io.jobs, k);

		for (size_t i = 0; !job_over(job) && i < job->nsteps; i++) {
			const struct request *r = &job->steps[i].plan.req;

			if (r->host < g->first || r->host >= g->end ||
			    replicate_vm_of(vm, r) ||
			    taskstep_of(r)->id == TASKSTEP_MIRROR_VERIFY)
				continue;
			a.any = true;
			a.recovery |= job->goal != NULL &&
			    (job->goal->kind == REORG_DOWN ||
				job->goal->kind == REORG_START);
			a.fence |=
			    r->op == REQ_FENCE && !step_over(&job->steps[i]);
		}
	}
	return a;
}

/* Frees the plan. Returns the job's id; 0 for an empty plan. */
static uint64_t
apply(struct guard *g, struct plan *p)
{
	uint64_t job = p->n > 0 ? g->io.apply(g->io.arg, p) : 0;

	for (size_t i = 0; i < p->n; i++)
		if (request_proves_off(&p->steps[i].req) &&
		    g->proofs[p->steps[i].req.host] == PROOF_FENCE)
			g->hosts[p->steps[i].req.host].owed_power =
			    g->conf->power_on_after_fence;
	plan_free(p);
	return job;
}

static bool
has_proof(const struct guard *g, enum proof proof)
{
	for (uint32_t i = g->first; i < g->end; i++)
		if (g->proofs[i] == proof)
			return true;
	return false;
}

static void
drop_draft(struct guard *g)
{
	replan_free(&g->draft);
	g->drafting = false;
}

/* For the VMs' own alarms. err: why the draft gave no plan, if so. */
static void
note_failures(struct guard *g, const struct err *err)
{
	const struct replan *r = &g->draft;
	char why[NOTICE_TEXT];

	for (size_t i = 0; i < r->reorg.nleft; i++) {
		const char *name = r->fleet.vms[r->reorg.left[i].vm].name;

		reorg_left_why(why, sizeof why, &r->reorg.left[i], &r->fleet);
		x_replace(&guard_vm_of(g, name)->failure, why);
	}
	for (size_t i = 0; err->kind != ERR_NONE && i < r->reorg.n; i++) {
		const char *name = r->fleet.vms[r->reorg.v[i].vm].name;

		x_replace(&guard_vm_of(g, name)->failure, err->msg);
	}
}

static void
apply_draft(struct guard *g)
{
	const struct replan *r = &g->draft;
	struct err err = { 0 };
	struct plan p;

	plan_init(&p);
	if (failover_has_steps(r, g->m) &&
	    (replan_holds(r, g->m, &err) != 0 ||
		failover_plan_pinged(&p, r, g->proofs, g->m, g->io.probes,
		    &err) != 0))
		plan_cut(&p, 0);
	if (reorg_is_need(r->goal.kind) && !g->expects_defs)
		note_failures(g, &err);
	if (p.n == 0 && failover_leaves_work(r))
		g->recover_again = mono_add_ms(g->now, HELD_RETRY_MS);
	if (!reorg_is_need(r->goal.kind)) {
		apply(g, &p);
	} else if ((g->job = apply(g, &p)) == 0 && !g->expects_defs) {
		g->failure[0] = '\0';
		if (err.kind == ERR_NONE && r->reorg.nleft > 0 &&
		    !failover_leaves_work(r)) {
			reorg_left_why(err.msg, sizeof err.msg, r->reorg.left,
			    &r->fleet);
			guard_say(g->failure, "cannot start %s: %s",
			    r->fleet.vms[r->reorg.left->vm].name, err.msg);
		}
		guard_say(g->failure, "%s", err.msg);
	}
	drop_draft(g);
}

/* Returns whether the hosts had to be asked about its moves. */
static bool
solve(struct guard *g)
{
	replan_solve(&g->draft);
	if (!guard_needs_preflight(g, &g->draft))
		return false;
	g->io.ask_moves(g->io.arg, &g->draft);
	g->draft_until = mono_add_ms(g->now, PREFLIGHT_MS);
	return true;
}

static void
finish_draft(struct guard *g)
{
	while (replan_heed(&g->draft, g->m, g->io.probes))
		if (solve(g))
			return;
	apply_draft(g);
}

/* Why only an operator may promote the replica; or NULL. */
static const char *
replica_objection(const struct guard *g, const struct vm *vm,
    const struct replica *r)
{
	const struct conf_replica *rule =
	    conf_find_replica(model_conf(g->m), g->cluster, vm->name);

	if (rule == NULL || rule->max_loss_ms <= 0)
		return "has no max_loss";
	if (controller_of(g->m, vm, r->host) != TRI_NO)
		return "may be that of a domain controller";
	if (replication_loss_ms(g->m, r) > rule->max_loss_ms)
		return "exceeds max_loss";
	if (alone_may_be_behind(g->m, r))
		return "is on a host that has been off; power the other on to "
		       "lose nothing";
	return NULL;
}

static void
refuse_old_replicas(struct guard *g, struct replan *r, const struct fleet_vm *x)
{
	const struct vm *vm = model_vm(g->m, x->id);

	for (size_t i = 0; x->replicas != NULL && i < r->fleet.nhosts; i++) {
		char why[NOTICE_TEXT] = "", way[REMEDY_TEXT];
		const char *objection;
		struct remedy by_hand;
		struct replica found;

		if (x->replicas[i] == NULL ||
		    !replication_find(&found, g->m, vm, r->fleet.hosts[i].id) ||
		    (objection = replica_objection(g, vm, &found)) == NULL)
			continue;
		by_hand =
		    remedy_for_unproven(g->m, model_host(g->m, found.source));
		if (lost_needs_backup(g->m, vm))
			guard_say(why, "%s, %s; restore that backup instead",
			    x->replicas[i], objection);
		guard_say(why, "%s, %s; to use it, %s", x->replicas[i],
		    objection, remedy_clause(way, &by_hand, g->m));
		refusals_add(&r->refused, vm->id, found.host, why);
		if (model_host(g->m, found.source)->health != HOST_LIVE)
			x_replace(&guard_vm_of(g, vm->name)->refusal, why);
	}
}

/* Nor does guard decide that a host which it cannot ask has no newer copy. */
static void
refuse_doubtful(struct guard *g, struct replan *r, const struct vm *vm)
{
	char why[NOTICE_TEXT] = "";

	guard_alone_explain(why, g, vm);
	if (why[0] == '\0')
		return;
	for (uint32_t i = g->first; i < g->end; i++)
		refusals_add(&r->refused, vm->id, i, why);
	x_replace(&guard_vm_of(g, vm->name)->refusal, why);
}

/* Only an operator accepts the risk of an outdated DRBD side. */
static void
refuse_unfenced(struct guard *g, struct replan *r, const struct vm *vm)
{
	for (uint32_t i = g->first; i < g->end; i++) {
		struct remedy by_hand = { REMEDY_START, .vm = vm };
		char why[NOTICE_TEXT] = "", way[REMEDY_TEXT];
		const struct host *h = model_host(g->m, i);
		struct mirror_side side;

		if (h->health != HOST_LIVE ||
		    !unfenced_risk_find(&side, g->m, vm, i))
			continue;
		if (vm->ncopies > 0)
			by_hand = remedy_for_unproven(g->m,
			    model_host(g->m, vm->host));
		guard_say(why,
		    "DRBD %.64s has no fencing, and may be outdated on %s; to "
		    "use it, %s",
		    side.name, h->name, remedy_clause(way, &by_hand, g->m));
		refusals_add(&r->refused, vm->id, i, why);
		x_replace(&guard_vm_of(g, vm->name)->refusal, why);
	}
}

/* Guard's own knowledge, which the rules lack. Unattended, it interrupts a VM
 * only to bring another one back. */
static void
adjust_vm(struct guard *g, struct replan *r, struct fleet_vm *x)
{
	const struct vm *vm = model_vm(g->m, x->id);

	if (!reorg_is_need(r->goal.kind))
		x->cold = x->expendable = false;
	if (x->at == FLEET_NONE)
		x->wanted = guard_wants(g, vm);
	else if (wanted_is_stopped_as(g->m, vm, NOTICE_BY_OPERATOR) &&
	    r->goal.kind == REORG_DOWN)
		x->wanted = false;
	x_replace(&guard_vm_of(g, vm->name)->refusal, NULL);
	refuse_doubtful(g, r, vm);
	refuse_old_replicas(g, r, x);
	guard_retreat_adjust(g, r, x);
	guard_fallback_adjust(g, r, x);
	if (!x->wanted || (vm->ncopies > 0 && !model_vm_stale(g->m, vm)))
		return;
	refuse_unfenced(g, r, vm);
	for (uint32_t i = g->first; i < g->end; i++) {
		const struct job_step *s =
		    failover_backoff(g->io.jobs, vm, i, g->m);

		if (s != NULL)
			refusals_add(&r->refused, vm->id, i, s->outcome);
	}
}

int
guard_prepare(struct guard *g, struct replan *r, struct goal *goal,
    struct err *err)
{
	r->live_only = goal->kind == REORG_EVACUATE;
	r->failover = !r->live_only;
	if (replan_begin(r, goal, g->conf->name, g->m, err) != 0)
		return -1;
	for (size_t i = 0; i < r->fleet.nvms; i++)
		adjust_vm(g, r, &r->fleet.vms[i]);
	refusals_apply(&r->refused, &r->fleet);
	return 0;
}

/* Takes the goal over. */
static void
begin_draft(struct guard *g, struct goal *goal)
{
	struct err err;

	drop_draft(g);
	if (guard_prepare(g, &g->draft, goal, &err) != 0)
		return;
	if (g->draft.failover && g->io.spare_held != NULL)
		g->io.spare_held(g->io.arg, &g->draft.fleet);
	g->drafting = true;
	if (!solve(g))
		finish_draft(g);
}

/* --- Recovery --- */

/* A job that waits for a dead host blocks the failover of its VMs, here or in
 * another console. The fence ends that job. */
static void
fence_only(struct guard *g)
{
	struct plan p;

	plan_init(&p);
	p.title = x_strdup("fence the unreachable hosts");
	for (uint32_t i = g->first; i < g->end; i++)
		if (g->proofs[i] == PROOF_VERIFY &&
		    notice_fenced_ms(g->m, model_host(g->m, i)) != 0)
			g->proofs[i] = PROOF_NEEDLESS;
	failover_add_proofs(&p, g->proofs, g->m, NULL);
	apply(g, &p);
}

static void
review_job(struct guard *g)
{
	const struct job *job = jobs_find(g->io.jobs, g->job);
	bool start_failed = false, starts = false;

	if (job == NULL || !job_over(job))
		return;
	g->job = 0;
	g->refused = job->state == JOB_REFUSED;
	g->failure[0] = '\0';
	for (size_t i = 0; i < job->nsteps; i++) {
		const struct job_step *s = &job->steps[i];

		if (s->plan.req.op == REQ_START && s->status == 0 &&
		    job->goal->kind == REORG_START)
			guard_count_start(g, s->plan.req.name);
		starts |= s->plan.req.op == REQ_START;
		start_failed |= s->plan.req.op == REQ_START && s->status > 0;
		if (s->state == STEP_FAILED)
			guard_say(g->failure, "%s", s->outcome);
		if (s->plan.req.op == REQ_START && s->state != STEP_DONE)
			x_replace(&guard_vm_of(g, s->plan.req.name)->failure,
			    s->state == STEP_FAILED ? s->outcome :
						      job->outcome);
	}
	if (job->state != JOB_DONE)
		guard_say(g->failure, "%s", job->outcome);
	else /* the hosts have yet to report what it has settled */
		g->recover_again =
		    mono_add_ms(g->now, starts ? 0 : HELD_RETRY_MS);
	if (start_failed)
		g->recover_again = mono_add_ms(g->now, FIRST_RETRY_MS);
}

static void
recover(struct guard *g, bool lost, bool waiting, bool blocked)
{
	struct goal goal;

	g->recover_again = mono_add_ms(g->now, RETRY_MS);
	if (blocked || g->refused) {
		g->refused = false;
		fence_only(g);
		return;
	}
	if (lost) {
		failover_goal(&goal, g->cluster, g->m);
		begin_draft(g, &goal);
	}
	if (waiting && g->job == 0 && !(lost && g->drafting))
		begin_draft(g, &(struct goal){ .kind = REORG_START });
}

/* A host that has just come back may have newer decisions and copies. */
static bool
awaits_news(const struct guard *g)
{
	enum { NEWS_MS = 20000 };

	for (uint32_t i = g->first; i < g->end; i++) {
		const struct host *h = model_host(g->m, i);

		if (h->health == HOST_LIVE &&
		    mono_diff_ms(g->now, h->since) < NEWS_MS &&
		    (!mono_reached(g->hosts[i].news_read, g->now) ||
			!model_has_fresh_defs(g->m, i)))
			return true;
	}
	return false;
}

/* What must go before the starts. Returns whether there was anything. */
static bool
clear_way(struct guard *g)
{
	struct plan p;

	plan_init(&p);
	guard_stop_late(g, &p);
	if (p.n == 0)
		guard_alone_settle(g, &p);
	if (apply(g, &p) == 0)
		return false;
	g->recover_again = mono_add_ms(g->now, FIRST_RETRY_MS);
	return true;
}

/* --- When all is quiet --- */

static void
follow_advice(struct guard *g, const struct host *h)
{
	const struct alarm *x = g->io.alarms != NULL ?
	    alarms_about(g->io.alarms, h->id, MODEL_NONE) :
	    NULL;
	bool overloaded =
	    x != NULL && alarm_is_loud(x) && alarm_has_percent(x->kind);
	struct guard_host *s = &g->hosts[h->id];
	struct advice a;
	struct goal goal;

	if (!mono_reached(s->advise_again, g->now) ||
	    !advice_about(&a, g->m, h->id, overloaded) ||
	    a.reaction != ON_AUTO || a.later[0] != '\0')
		return;
	/* Preflight may refuse for as long as the host could still be booting.
	 */
	s->advise_again = mono_add_ms(g->now,
	    h->facts.uptime_s <= OBS_BOOT_S ? SETTLE_MS : ADVISE_MS);
	if (goal_parse(&goal,
		(const char *const[]){ goal_infos[a.goal].word, h->name },
		a.goal == REORG_RETURN ? 2 : 1, NULL) == 0)
		begin_draft(g, &goal);
	goal_free(&goal);
}

static void
power_on(struct guard *g, const struct host *h)
{
	struct guard_host *s = &g->hosts[h->id];
	char warning[NOTICE_TEXT];
	struct plan p;

	/* SBD cannot power a host on, and would erase the proof. */
	if (!s->owed_power ||
	    conf_fence_count_sbd(&model_conf(g->m)->hosts[h->id]) > 0 ||
	    bootentry_warning(warning, sizeof warning, g->m, h->id, true))
		return;
	s->owed_power = false;
	plan_init(&p);
	p.title = x_asprintf("power %s on", h->name);
	failover_add_fence(&p, h, "on", 0, "power_on_after_fence is set", g->m);
	apply(g, &p);
}

static void
tidy(struct guard *g)
{
	struct goal goal;
	struct plan p;

	g->tidy_again = mono_add_ms(g->now, RENEW_MS);
	plan_init(&p);
	p.goal = goal_copy(&(struct goal){ .kind = REORG_START });
	guard_clear_crashed(g, &p);
	apply(g, &p);
	plan_init(&p);
	if (g->conf->on_host_down == ON_AUTO)
		guard_close_move(g, &p);
	guard_reset_mirror(g, &p);
	apply(g, &p);
	if (!has_proof(g, PROOF_FENCE) && guard_retreat_goal(g, &goal))
		begin_draft(g, &goal);
	for (uint32_t i = g->first;
	     i < g->end && !g->drafting && !activity_of(g).any; i++)
		if (g->proofs[i] == PROOF_VERIFY)
			power_on(g, model_host(g->m, i));
		else if (model_host(g->m, i)->health == HOST_LIVE &&
		    !has_proof(g, PROOF_FENCE))
			follow_advice(g, model_host(g->m, i));
}

/* Returns how many hosts wait for a failover. */
static unsigned
report_hosts(struct guard *g)
{
	unsigned lost = 0;

	for (uint32_t i = g->first; i < g->end; i++) {
		const struct host *h = model_host(g->m, i);
		struct guard_host *s = &g->hosts[i];

		if (h->health != HOST_LIVE)
			s->advise_again = mono_add_ms(g->now, SETTLE_MS);
		if (g->conf->on_host_down == ON_AUTO &&
		    failover_is_due(h, g->m)) {
			guard_say(s->trouble, "%s", g->failure);
			lost++;
		}
		guard_publish(g, NOTICE_BLOCKER, h->name,
		    blocker_code(s->blocker));
		guard_publish(g, NOTICE_TROUBLE, h->name,
		    s->trouble[0] != '\0' ? s->trouble : NULL);
	}
	return lost;
}

static void
announce(const struct guard *g)
{
	/* For readers with another configuration. */
	const char *unarmed = g->conf->on_host_down == ON_AUTO ?
	    g->unarmed :
	    "guard runs without on_host_down = \"auto\"";

	guard_publish(g, NOTICE_GUARD, "",
	    g->conf->ha == HA_BY_PACEMAKER ? "" : unarmed);
}

void
guard_renew(const struct guard *g)
{
	if (g->has_turned)
		announce(g);
}

void
guard_turn(struct guard *g, bool asking)
{
	struct activity busy = activity_of(g);
	bool waiting, lost, urgent;

	g->has_turned = true;
	if (g->conf->ha == HA_BY_PACEMAKER) {
		announce(g);
		return;
	}
	g->now = model_now(g->m);
	g->fencing = busy.fence;
	review_job(g);
	guard_judge_hosts(g);
	guard_alone_follow(g);
	guard_follow_halt(g);
	waiting = guard_watch_vms(g) && !awaits_news(g);
	lost = report_hosts(g) > 0;
	announce(g);
	urgent = waiting || lost || busy.recovery;
	if (!urgent)
		g->failure[0] = '\0';
	guard_forecast(g, !g->drafting && !busy.recovery);
	if (g->io.quiet || !g->quorate || has_proof(g, PROOF_MISSING) ||
	    notice_find(g->m, NOTICE_HOLD, g->cluster, "") != NULL) {
		drop_draft(g);
		g->recover_again = g->now;
	} else if (clear_way(g)) {
		drop_draft(g);
	} else if (g->drafting) {
		if (!asking || mono_reached(g->draft_until, g->now))
			finish_draft(g);
	} else if (urgent && !busy.fence &&
	    mono_reached(g->recover_again, g->now)) {
		recover(g, lost, waiting, busy.recovery);
	} else if (!busy.recovery && mono_reached(g->tidy_again, g->now)) {
		tidy(g);
	}
}

bool
guard_balance(struct guard *g)
{
	if (!g->quorate || has_proof(g, PROOF_MISSING) ||
	    has_proof(g, PROOF_FENCE) || g->drafting || activity_of(g).any)
		return false;
	begin_draft(g, &(struct goal){ .kind = REORG_BALANCE });
	return true;
}

void
guard_set_unsynced(struct guard *g, uint32_t host, const char *why)
{
	/* Another process writes the host's decisions, and the journal looks
	 * for such changes every 3 s. */
	enum { JOURNAL_MS = 5000 };

	g->hosts[host].unsynced[0] = '\0';
	if (why == NULL)
		return;
	guard_say(g->hosts[host].unsynced, "%s", why);
	g->hosts[host].news_read = mono_add_ms(model_now(g->m), JOURNAL_MS);
}
