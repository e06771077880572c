/* Lets guard start a VM elsewhere if its own host is up, but cannot start it.
 * The planner only learns which hosts are open to it. On a host with a replica,
 * the start itself then takes a last round, so the replica's age is no matter.
 */
#include "core/actions/migrate.h"
#include "core/base/str.h"
#include "core/guard/guard_priv.h"
#include "core/planner/reorg_plan.h"
#include "core/protect/fallback.h"

enum {
	BACKOFF_MS = 20000,
	DOUBLINGS = 5,
	FORGET_MS = 60 * 60 * 1000,
};

/* Why guard would not fail the VM over to its replica; or NULL. */
static const char *
objection(const struct guard *g, const struct vm *vm)
{
	const struct conf_replica *rule =
	    conf_find_replica(model_conf(g->m), g->cluster, vm->name);

	if (g->conf->on_host_down != ON_AUTO)
		return "on_host_down is not \"auto\"";
	return rule == NULL || rule->max_loss_ms <= 0 ?
	    "its replica has no max_loss" :
	    NULL;
}

static bool
has_skipped_start(const struct job *job, const struct vm *vm, uint32_t host)
{
	for (size_t i = 0; i < job->nsteps; i++) {
		const struct request *r = &job->steps[i].plan.req;

		if (r->op == REQ_START && r->host == host &&
		    str_same(r->name, vm->name))
			return job->steps[i].state == STEP_SKIPPED;
	}
	return false;
}

/* The last job whose round has failed, while it is too early for another; or
 * NULL. */
static const struct job *
backoff(const struct guard *g, const struct vm *vm, uint32_t host)
{
	const int64_t now_ms = model_wall_ms(g->m);
	const struct job *last = NULL;
	unsigned doublings = 0;

	for (size_t k = 0; k < jobs_count(g->io.jobs); k++) {
		const struct job *job = jobs_at(g->io.jobs, k);

		if (job->state != JOB_FAILED ||
		    now_ms - job->ended_ms > FORGET_MS ||
		    !has_skipped_start(job, vm, host))
			continue;
		doublings += last != NULL && doublings < DOUBLINGS;
		last = job;
	}
	return last != NULL &&
		now_ms - last->ended_ms < (int64_t)BACKOFF_MS << doublings ?
	    last :
	    NULL;
}

static void
allow(struct fleet *f, struct fleet_vm *x, uint32_t host)
{
	uint64_t *bits;

	if (x->allowed == NULL)
		return;
	bits = arena_array(&f->mem, f->nhosts / 64 + 1, sizeof *bits);
	for (size_t i = 0; i <= f->nhosts / 64; i++)
		bits[i] = x->allowed[i];
	bits[host / 64] |= UINT64_C(1) << (host % 64);
	x->allowed = bits;
}

/* Returns whether guard may start it on that host, with its replica. */
static bool
admit_replica(struct guard *g, struct replan *r, const struct vm *vm,
    uint32_t host, const char *cause)
{
	const struct job *failed = backoff(g, vm, host);
	const char *against = objection(g, vm);
	char why[NOTICE_TEXT] = "";

	if (against != NULL)
		guard_say(why, "%.140s, and guard leaves it there, as %s",
		    cause, against);
	else if (failed != NULL)
		guard_say(why, "%.100s, and its move to %.64s failed: %s",
		    cause, model_host(g->m, host)->name, failed->outcome);
	else
		return true;
	refusals_add(&r->refused, vm->id, host, why);
	return false;
}

void
guard_fallback_adjust(struct guard *g, struct replan *r, struct fleet_vm *x)
{
	const struct vm *vm = model_vm(g->m, x->id);
	const uint32_t own = fallback_own_host(g->m, vm);
	bool has_way = false;
	struct err cause;

	if (r->goal.kind != REORG_START || !x->wanted ||
	    !fallback_is_needed(g->m, vm, &cause))
		return;
	x->claimed = arena_strdup(&r->fleet.mem, cause.msg);
	for (uint32_t i = 0; i < r->fleet.nhosts; i++) {
		uint32_t host = r->fleet.hosts[i].id;

		if (host == own || !fallback_suits(g->m, vm, host))
			continue;
		if (fallback_needs_round(g->m, vm, host)) {
			allow(&r->fleet, x, i);
			if (!admit_replica(g, r, vm, host, cause.msg))
				continue;
		}
		has_way |= host == fallback_best(g->m, vm, own) &&
		    failover_backoff(g->io.jobs, vm, host, g->m) == NULL;
	}
	/* Else xl gets its try, and the planner may make room there. */
	if (has_way && fallback_check_needs(g->m, vm, own, NULL) != 0)
		refusals_add(&r->refused, vm->id, own, cause.msg);
}

bool
guard_needs_preflight(const struct guard *g, const struct replan *r)
{
	for (size_t i = 0; i < r->reorg.n; i++) {
		struct action a;

		reorg_action(&a, &r->reorg, i, &r->fleet, false);
		if (a.kind == ACTION_MIGRATE || a.kind == ACTION_MOVE ||
		    migrate_start_moves_disks(&a, g->m, a.host))
			return true;
	}
	return false;
}
