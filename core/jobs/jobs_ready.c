/* Steps that only wait until VMs are ready, so that later ones may start. They
 * keep nobody from anything: they have a place of their own on a host, no VM is
 * theirs, and an operator may go on without them. */
#include <stdio.h>
#include <string.h>

#include "core/jobs/jobs_priv.h"

bool
jobs_only_waits(const struct job_step *s)
{
	return s->plan.req.op == REQ_READY;
}

/* Once what it comes behind is over. */
static bool
is_awaited(const struct job *job, const struct job_step *s)
{
	const struct step *p = &s->plan;

	for (size_t i = 0; i < p->nbehind; i++)
		if (!step_over(&job->steps[p->behind[i]]))
			return false;
	return jobs_only_waits(s) && !step_over(s) &&
	    s->state != STEP_ENDING;
}

const struct job_step *
job_awaited(const struct job *job)
{
	for (size_t i = 0; i < job->nsteps; i++)
		if (is_awaited(job, &job->steps[i]))
			return &job->steps[i];
	return NULL;
}

size_t
jobs_go_on(struct jobs *j, uint64_t id, struct mono now, int64_t wall_ms)
{
	struct jobs_node *n = jobs_node_find(j, id);
	char text[JOBS_TEXT];
	size_t found = 0;

	for (size_t i = 0; n != NULL && i < n->job->nsteps; i++) {
		struct jobs_at a = jobs_step_at(j, n, i);

		if (n->job->state != JOB_RUNNING || !is_awaited(n->job, a.s))
			continue;
		if (a.s->state != STEP_NOTING && a.s->state != STEP_WAITING)
			jobs_do(&a, JOB_CANCEL);
		snprintf(text, sizeof text, "the operator skipped the wait for "
		    "%s on %s", a.s->plan.req.arg != NULL ?
		    a.s->plan.req.arg : "it", jobs_host_name(j,
		    a.s->plan.req.host));
		jobs_end_step(&a, STEP_DONE, text, now, wall_ms);
		found++;
	}
	return found;
}

/* --- Before it begins --------------------------------------------------------------- */

bool
jobs_waits_for_none(const struct jobs_at *a, size_t *culprit)
{
	const struct step *p = &a->s->plan;

	if (!jobs_only_waits(a->s) || p->nbehind == 0)
		return false;
	for (size_t i = 0; i < p->nbehind; i++)
		if (a->n->job->steps[p->behind[i]].state == STEP_DONE)
			return false;
	*culprit = p->behind[0];
	return true;
}

/* Nobody is held up by what others wait for, but for as long as he might have
 * waited himself. */
void
jobs_wait_for_place(struct jobs_at *a, const struct jobs_turn *t)
{
	int64_t s = a->s->plan.req.value;
	struct mono end;

	if (a->r->vain.ns == MONO_NEVER.ns)
		a->r->vain = t->now;
	end = mono_add_ms(a->r->vain, s > 0 ? s * 1000 : JOBS_CONNECT_MS);
	mono_lower(t->deadline, end);
	if (mono_reached(end, t->now))
		jobs_fail(a, t->now, t->wall_ms, "other jobs are already "
		    "waiting there for VMs to be ready");
}

/* --- In words --------------------------------------------------------------------- */

static bool
has(const uint32_t *v, size_t n, size_t step)
{
	for (size_t i = 0; i < n; i++)
		if (v[i] == step)
			return true;
	return false;
}

/* What becomes of those that wait for it. */
static const char *
consequence(const struct jobs_at *a)
{
	const char *text = "";

	for (size_t i = a->i + 1; i < a->n->job->nsteps; i++) {
		const struct step *p = &a->n->job->steps[i].plan;

		if (has(p->after, p->nafter, a->i))
			return "; later VMs are not started";
		if (has(p->behind, p->nbehind, a->i))
			text = "; later VMs are started anyway";
	}
	return text;
}

bool
jobs_text_ready(char *out, const struct jobs_at *a)
{
	const char *words = a->s->words, *host = jobs_host_name(a->j,
	    a->s->plan.req.host), *last = words;
	size_t n = words != NULL ? strlen(words) : 0;

	if (!jobs_only_waits(a->s))
		return false;
	if (a->s->status == 0 && a->r->ended) {
		snprintf(out, JOBS_TEXT, "ready on %s: %s", host,
		    a->s->plan.req.arg != NULL ? a->s->plan.req.arg : "all");
		return true;
	}
	if (a->s->status != 1 || n == 0)
		return false;
	while (n > 0 && words[n - 1] == '\n')
		n--;
	for (size_t i = 0; i < n; i++)
		if (words[i] == '\n')
			last = words + i + 1;
	snprintf(out, JOBS_TEXT, "on %s %.*s%s", host,
	    (int)(words + n - last), last, consequence(a));
	return true;
}
