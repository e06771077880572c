/* Letting a VM run that was made paused: two consoles that know nothing of each
 * other may have started it on two hosts at once, and no lock is common to both.
 * Each looks at all hosts once more after its own domain is there, so the later
 * one sees the earlier one. Whoever may not go on takes away what he has made,
 * which has never run. */
#include "core/jobs/jobs_priv.h"
#include "core/base/mem.h"
#include "core/safety/safety.h"

bool
jobs_releases(const struct jobs_at *a)
{
	return a->s->plan.req.op == REQ_RELEASE;
}

bool
jobs_undoes(const struct jobs_at *a)
{
	return jobs_releases(a) &&
	    (a->s->plan.req.flags & REQUEST_UNDO) != 0;
}

/* Its host may not have shown it yet: meanwhile the others can look, too. */
bool
jobs_is_made(const struct jobs_at *a)
{
	const struct step *p = &a->s->plan;

	for (size_t i = 0; i < p->nafter; i++)
		if (!a->n->runs[p->after[i]].ended ||
		    a->n->job->steps[p->after[i]].status != 0)
			return false;
	return jobs_releases(a);
}

/* From when on its work can be seen. A domain is there when the command that makes
 * it has ended; of everything else the hosts say when it is done. */
struct mono
jobs_done_at(const struct jobs_at *a, size_t before)
{
	const struct jobs_run *b = &a->n->runs[before];
	const struct job_step *s = &a->n->job->steps[before];

	if (s == jobs_migration_of(a->n->job, a->i) && !step_over(s))
		return b->began_at; /* see jobs_may_overtake */
	return jobs_releases(a) && b->ended && s->status == 0 ? b->ended_at :
	    b->over_at;
}

/* Who has just begun to listen may have missed a guest that reboots, and would
 * have it run twice. */
static bool
has_none(struct jobs_at *a, const struct jobs_turn *t, const struct host *h,
    struct mono since)
{
	if (jobs_releases(a) && mono_before(since, h->sure_at))
		since = h->sure_at;
	if (mono_reached(since, t->now))
		return jobs_look(a, t, h->id, since);
	mono_lower(t->deadline, since);
	return false;
}

/* All of them are asked at once. What a release is about was made there, and has
 * been seen. */
int
jobs_hear_hosts(struct jobs_at *a, const struct jobs_turn *t,
    struct mono since, struct err *err)
{
	const struct request *r = &a->s->plan.req;
	const struct host *silent = NULL;

	for (uint32_t i = 0; i < model_nhosts(t->m); i++) {
		const struct host *h = model_host(t->m, i);

		/* Of those that are not live the rules say what they mean. */
		if (h->cluster != r->cluster ||
		    (i == r->host && jobs_releases(a)) ||
		    h->health != HOST_LIVE || has_none(a, t, h, since))
			continue;
		silent = h;
	}
	return silent == NULL ? 0 : err_set(err, ERR_REFUSED, "%.100s has not "
	    "yet reported whether it has %.100s", silent->name, r->name);
}

bool
jobs_undo(struct jobs_at *a, const struct jobs_turn *t, const struct err *err,
    bool waited)
{
	struct request *r = &a->s->plan.req;

	if (!jobs_releases(a) || jobs_undoes(a) || err->kind != ERR_REFUSED ||
	    (!waited && !safety_yields(t->m, r)))
		return false;
	r->flags |= REQUEST_UNDO;
	x_replace(&a->r->why, err->msg);
	a->r->vain = MONO_NEVER;
	a->r->again = t->now;
	mono_lower(t->deadline, t->now);
	return true;
}

/* The record of a start waits for its release, which would otherwise find the
 * host's shell busy and open another. */
void
jobs_forget(struct jobs_at *a, bool own)
{
	if (jobs_releases(a) && a->i > 0 && a->r[-1].kept) {
		struct jobs_at start = jobs_step_at(a->j, a->n, a->i - 1);

		start.r->kept = false;
		jobs_do(&start, JOB_FORGET);
	}
	a->r->kept = own && a->i + 1 < a->n->job->nsteps &&
	    a->s[1].plan.req.op == REQ_RELEASE && !step_over(&a->s[1]);
	if (own && !a->r->kept)
		jobs_do(a, JOB_FORGET);
}
