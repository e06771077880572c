/* What runners tell. It is believed only about a run that is looked for: what
 * comes twice, too late, or about another try of the same step, changes
 * nothing. */
#include <string.h>

#include "core/jobs/jobs_priv.h"
#include "core/base/mem.h"

static bool
expects(const struct jobs_at *a)
{
	return a->s->state == STEP_RUNNING || a->s->state == STEP_UNHEARD ||
	    (a->r->open && (a->s->state == STEP_UNKNOWN ||
	    a->s->state == STEP_ENDING));
}

static bool
find(struct jobs *j, const struct run_news *n, struct jobs_at *a)
{
	for (size_t k = j->n; k-- > 0;)
		for (size_t i = 0; i < j->v[k]->job->nsteps; i++) {
			*a = jobs_step_at(j, j->v[k], i);
			if (request_run_host(&a->s->plan.req) == n->host &&
			    strcmp(a->s->run_id, n->id) == 0)
				return true;
		}
	return false;
}

static void
show(struct jobs_at *a)
{
	if (a->r->said.pm >= 0 || a->r->copying.at.ns == 0)
		a->s->progress_pm = a->r->said.pm;
	if (a->s->progress_pm > a->s->reached_pm)
		a->s->reached_pm = a->s->progress_pm;
	a->s->round = a->r->said.round;
	a->s->left_s = a->s->kb_s > 0 ? a->r->said.left_kb / a->s->kb_s : 0;
	x_replace(&a->s->words,
	    a->r->said.nwords != 0 ? a->r->said.words : NULL);
	x_replace(&a->s->awaits,
	    a->r->said.waits[0] != '\0' ? a->r->said.waits : NULL);
	a->j->generation++;
}

static void
take_started(struct jobs_at *a, struct mono now)
{
	a->r->started = true;
	a->r->vain = MONO_NEVER;
	a->r->pause_ms = JOBS_PAUSE_MS;
	if (a->r->replay) {
		a->r->replay = false;
		progress_init(&a->r->said);
		a->r->rated_at = (struct mono){ 0 };
		show(a);
		/* How far it is must be known before it may be cancelled. */
		a->r->again = mono_add_ms(now, JOBS_REPLAY_MS);
	}
	if (a->s->state != STEP_UNHEARD)
		return;
	a->r->cancel_lost = a->r->cancelled; /* with the link, for all we know */
	jobs_set_state(a, STEP_RUNNING, now);
	a->s->deadline = mono_add_ms(a->r->began_at, jobs_limit_ms(a));
	/* One that is overdue gets the time to say that it is over. */
	if (a->s->deadline.ns < mono_add_ms(now, JOBS_PAUSE_MS).ns)
		a->s->deadline = mono_add_ms(now, JOBS_PAUSE_MS);
}

static void
take_ended(struct jobs_at *a, const struct run_news *n, struct mono now)
{
	progress_end(&a->r->said);
	show(a);
	x_replace(&a->s->verdict,
	    a->r->said.verdict[0] != '\0' ? a->r->said.verdict : NULL);
	x_replace(&a->s->store,
	    a->r->said.store[0] != '\0' ? a->r->said.store : NULL);
	x_replace(&a->s->surge,
	    a->r->said.surge[0] != '\0' ? a->r->said.surge : NULL);
	x_replace(&a->s->difference,
	    a->r->said.difference[0] != '\0' ? a->r->said.difference : NULL);
	x_replace(&a->s->removal,
	    a->r->said.removal[0] != '\0' ? a->r->said.removal : NULL);
	x_replace(&a->s->warning,
	    a->r->said.warning[0] != '\0' ? a->r->said.warning : NULL);
	a->s->status = n->status;
	a->r->started = true;
	jobs_ended(a, now);
}

/* It never began. Whoever has heard that it did knows better: then its record
 * got lost, and with it the word how it ended. */
static void
take_absent(struct jobs_at *a, struct mono now, int64_t wall_ms)
{
	if (a->r->started) {
		a->r->gone = true;
		jobs_ended(a, now);
		return;
	}
	a->r->open = false;
	if (a->s->state == STEP_UNKNOWN || a->s->state == STEP_ENDING) {
		a->r->never = true;
		return;
	}
	if (++a->r->absent < JOBS_RUN_AGAIN) {
		jobs_set_state(a, STEP_WAITING, now);
		a->r->pause_ms = JOBS_PAUSE_MS;
		a->r->again = mono_add_ms(now, a->r->pause_ms);
		return;
	}
	jobs_fail(a, now, wall_ms,
	    "the host did not start it after repeated requests");
}

/* Over some seconds: reports come in bursts. */
static void
rate(struct jobs_at *a, struct mono now)
{
	enum { OVER_MS = 3000 };
	int64_t ms = mono_diff_ms(now, a->r->rated_at);

	if (a->r->rated_at.ns != 0 && ms < OVER_MS)
		return;
	if (a->r->rated_at.ns != 0)
		a->s->kb_s = (a->r->said.kb - a->r->rated_kb) * 1000 / ms;
	a->r->rated_at = now;
	a->r->rated_kb = a->r->said.kb;
}

/* What still gets on is not overdue, however long it takes. */
static void
take_output(struct jobs_at *a, const struct run_news *n, struct mono now)
{
	int was_pm = a->r->said.pm, was_round = a->r->said.round;

	progress_feed(&a->r->said, n->text, n->n);
	if (a->r->copying.at.ns == 0)
		rate(a, now);
	if (a->s->state == STEP_RUNNING && !a->r->asked &&
	    (a->r->said.pm != was_pm || a->r->said.round != was_round))
		a->s->deadline = mono_add_ms(now, jobs_limit_ms(a));
	show(a);
}

static void
try_later(struct jobs_at *a, const char *why, struct mono now)
{
	jobs_set_state(a, STEP_WAITING, now);
	x_replace(&a->r->why, why);
	if (a->r->vain.ns == MONO_NEVER.ns)
		a->r->vain = now;
	a->r->again = mono_add_ms(now, a->r->pause_ms);
	jobs_grow_pause(a->r);
}

/* Nothing was run. The host may have had too much to do, or another command about
 * the VM. */
static void
take_guarded(struct jobs_at *a, const char *why, struct mono now,
    int64_t wall_ms)
{
	if (a->r->started || a->s->state == STEP_UNKNOWN ||
	    a->s->state == STEP_ENDING)
		return;
	why = why != NULL ? why : "the host refused it";
	if (jobs_is_needed(a))
		try_later(a, why, now);
	else
		jobs_fail(a, now, wall_ms, why);
}

void
jobs_news(struct jobs *j, const struct run_news *n, struct mono now,
    int64_t wall_ms)
{
	struct jobs_at a;

	if (!find(j, n, &a) || !expects(&a))
		return;
	switch (n->what) {
	case RUN_STARTED:
		take_started(&a, now);
		break;
	case RUN_OUTPUT:
		take_output(&a, n, now);
		break;
	case RUN_ENDED:
		take_ended(&a, n, now);
		break;
	case RUN_GUARDED:
		take_guarded(&a, n->why, now, wall_ms);
		break;
	case RUN_ABSENT:
		if (a.s->state == STEP_RUNNING && !a.r->asked)
			break; /* nobody asked */
		take_absent(&a, now, wall_ms);
		break;
	case RUN_GONE:
		a.r->gone = true;
		jobs_ended(&a, now);
		break;
	case RUN_UNHEARD:
		if (a.s->state == STEP_RUNNING)
			jobs_unheard(&a, now);
		break;
	}
	j->generation++;
}

void
jobs_not_started(struct jobs *j, const struct job_effect *e, const char *why,
    struct mono now)
{
	struct jobs_node *n = e->job != NULL ?
	    jobs_node_find(j, e->job->id) : NULL;
	struct jobs_at a;

	if (n == NULL || e->step >= n->job->nsteps || e->run.id == NULL)
		return;
	a = jobs_step_at(j, n, e->step);
	if (strcmp(a.s->run_id, e->run.id) != 0)
		return;
	if (e->type == JOB_START) {
		if (a.s->state == STEP_RUNNING && !a.r->started)
			try_later(&a, why, now);
	} else if (e->type == JOB_ATTACH) {
		a.r->again = mono_add_ms(now, a.r->pause_ms);
	} else if (e->type == JOB_CANCEL) {
		a.r->cancelled = false; /* it is asked once more */
		a.r->again = mono_add_ms(now, JOBS_PAUSE_MS);
	}
	j->generation++;
}
