/* Steps without which a guest would stand still, or stay off, for no reason of its own:
 * one that waits to be let run, on the host that it was made on or has moved to, is let
 * run, and one that the job has shut down is started where it was to go. Neither a
 * pause nor a moment's trouble ends them. */
#include "core/jobs/jobs_priv.h"
#include "core/safety/safety.h"

const struct job_step *
jobs_migration_of(const struct job *job, size_t step)
{
	const struct step *p = &job->steps[step].plan;

	for (size_t i = 0; i < p->nafter; i++) {
		const struct job_step *b;

		if (p->req.op != REQ_UNPAUSE || p->after[i] >= step)
			break;
		b = &job->steps[p->after[i]];
		if (b->plan.req.op == REQ_MIGRATE &&
		    (b->plan.req.flags & REQUEST_PAUSED) != 0)
			return b;
	}
	return NULL;
}

bool
jobs_ends_handover(const struct jobs_at *a)
{
	return jobs_releases(a) || jobs_migration_of(a->n->job, a->i) != NULL;
}

bool
jobs_may_overtake(const struct jobs_at *a, const struct job_step *before,
    const struct model *m)
{
	return before == jobs_migration_of(a->n->job, a->i) &&
	    (before->state == STEP_RUNNING || before->state == STEP_SETTLING) &&
	    jobs_sight_sent(m, &before->plan.req);
}

bool
jobs_is_through(const struct job *job, size_t step)
{
	const struct job_step *migration = jobs_migration_of(job, step);

	return step_over(&job->steps[step]) &&
	    (migration == NULL || step_over(migration));
}

bool
jobs_is_needed(const struct jobs_at *a)
{
	return jobs_ends_handover(a) || jobs_is_owed(a) || step_recovers(a->s);
}

/* Whether it would be needed if that step was done after all. */
static bool
hangs_on(const struct jobs_at *a, size_t before)
{
	const struct request *b = &a->n->job->steps[before].plan.req;

	return jobs_ends_handover(a) || (a->s->plan.req.op == REQ_START &&
	    b->op == REQ_SHUTDOWN && jobs_same_vm(b, &a->s->plan.req));
}

/* A migration that broke, and both hosts show what is left of it: that is repaired, and
 * does not go on by itself. */
static bool
is_broken(const struct jobs_at *a, size_t before, const struct model *m)
{
	const struct jobs_at b = jobs_step_at(a->j, a->n, before);
	const struct request *r = &b.s->plan.req;

	return r->op == REQ_MIGRATE && jobs_is_final(&b) &&
	    jobs_looked(m, r->host, b.r->ended_at) &&
	    jobs_looked(m, r->to, b.r->ended_at);
}

bool
jobs_may_turn_out(const struct jobs_at *a, size_t before,
    const struct jobs_turn *t)
{
	const struct jobs_run *b = &a->n->runs[before];

	return !a->n->job->cancelling && b->looking &&
	    a->n->job->steps[before].state == STEP_UNKNOWN &&
	    hangs_on(a, before) && !is_broken(a, before, t->m) &&
	    mono_diff_ms(t->now, b->over_at) < JOBS_UNHEARD_MS;
}

bool
jobs_may_be_needed(const struct jobs_at *a, const struct jobs_turn *t)
{
	const struct step *p = &a->s->plan;

	for (size_t i = 0; i < p->nafter && p->after[i] < a->i; i++) {
		const struct job_step *b = &a->n->job->steps[p->after[i]];

		if (jobs_may_turn_out(a, p->after[i], t) || (!step_over(b) &&
		    b->run_id[0] != '\0' && hangs_on(a, p->after[i])))
			return true;
	}
	return jobs_is_needed(a);
}

bool
jobs_was_needed_by(const struct jobs_at *a, size_t *later)
{
	for (*later = a->i + 1; *later < a->n->job->nsteps; ++*later) {
		struct jobs_at b = jobs_step_at(a->j, a->n, *later);

		for (size_t i = 0; i < b.s->plan.nafter; i++)
			if (b.s->plan.after[i] == a->i && hangs_on(&b, a->i))
				return true;
	}
	return false;
}

bool
jobs_is_held_up(const struct jobs_at *a, const struct model *m)
{
	const struct request *r = &a->s->plan.req;

	if (!jobs_has_shut_down(a->n->job, a->i, false) || jobs_undoes(a) ||
	    jobs_is_there(m, r))
		return false;
	for (uint32_t i = 0; i < model_nhosts(m); i++)
		if (model_host(m, i)->cluster == r->cluster &&
		    (!model_host_live(m, i) || (i != r->host &&
		    safety_is_booting(m, model_host(m, i)))))
			return true;
	return false;
}

static bool
has_begun_before(const struct jobs_at *a)
{
	const struct step *p = &a->s->plan;

	for (size_t i = 0; i < p->nafter; i++)
		if (p->after[i] < a->i &&
		    a->n->job->steps[p->after[i]].state != STEP_WAITING)
			return true;
	return false;
}

bool
jobs_rests(const struct jobs_at *a)
{
	return a->n->job->state == JOB_PAUSED && !a->n->job->cancelling &&
	    a->s->state == STEP_WAITING && !jobs_is_owed(a) &&
	    !jobs_task_has_begun(a->n->job, a->i) &&
	    !(jobs_ends_handover(a) && has_begun_before(a));
}

bool
jobs_all_rests(struct jobs_node *n)
{
	for (size_t i = 0; i < n->job->nsteps; i++) {
		const struct jobs_at a = jobs_step_at(NULL, n, i);

		if (!step_over(a.s) && !jobs_rests(&a))
			return false;
	}
	return n->job->state == JOB_PAUSED;
}
