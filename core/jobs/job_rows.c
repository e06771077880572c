/* Groups a job's steps by the VM or host that they are about. While a wait
 * for VMs to be ready lasts, it is in the row of each. */
#include "core/jobs/job_rows.h"

#include <stdlib.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/commands/taskstep.h"

/* NULL: the step is in no row. */
static const char *
subject_of(struct arena *mem, const struct request *r, const struct conf *conf)
{
	char name[TASK_VALUE];

	if (r->op == REQ_FENCE)
		return r->host < conf->nhosts ? conf->hosts[r->host].name :
						NULL;
	if (r->name != NULL)
		return r->name;
	if (r->op == REQ_TASK && *STEP_NAME(name, r->body, about) != '\0')
		return arena_strdup(mem, name);
	return NULL;
}

static enum step_state
state_of(const struct job_step *s)
{
	if (s->state == STEP_UNHEARD)
		return STEP_UNKNOWN;
	return step_over(s) || s->state == STEP_WAITING ? s->state :
							  STEP_RUNNING;
}

static int
by_plan(const void *p, const void *q)
{
	const struct job_row *a = p, *b = q;

	return (a->first > b->first) - (a->first < b->first);
}

static int
compare_subjects(const struct job_row *a, const struct job_row *b)
{
	if (a->is_host != b->is_host)
		return a->is_host ? -1 : 1;
	return strcmp(a->name, b->name);
}

static int
by_subject(const void *p, const void *q)
{
	int order = compare_subjects(p, q);

	return order != 0 ? order : by_plan(p, q);
}

static bool
is_aim(const struct job_step *s)
{
	enum request_op op = s->plan.req.op;

	return op == REQ_START || op == REQ_MIGRATE || op == REQ_SHUTDOWN;
}

/* Adds a later step, which is a row of its own so far. */
static void
merge(struct job_row *row, const struct job_row *step)
{
	static const int concern[STEP_STATES] = { [STEP_DONE] = 0,
		[STEP_WAITING] = 1,
		[STEP_SKIPPED] = 2,
		[STEP_RUNNING] = 3,
		[STEP_FAILED] = 4,
		[STEP_UNKNOWN] = 5 };

	/* A VM that has started does not go back to waiting. */
	if (row->state == STEP_DONE && step->state == STEP_WAITING &&
	    (is_aim(row->aim) && row->aim->plan.req.op != REQ_SHUTDOWN)) {
		row->state = STEP_RUNNING;
		row->at = step->at;
	} else if (concern[step->state] > concern[row->state]) {
		row->state = step->state;
		row->at = step->at;
	}
	if (is_aim(step->aim) ||
	    (!is_aim(row->aim) && !step_recovers(step->aim)))
		row->aim = step->aim;
	if (step->ended_ms > row->ended_ms)
		row->ended_ms = step->ended_ms;
}

/* Adds a row for the step alone, under the subject of `about`. */
static void
add_step(struct job_rows *rows, const struct job_step *s,
    const struct job_step *about, const struct conf *conf)
{
	const char *name = subject_of(&rows->mem, &about->plan.req, conf);

	/* A wait also comes after the fence, but is only for VMs. */
	if (about != s && about->plan.req.op == REQ_FENCE)
		return;
	if (name != NULL && step_counts(s))
		*X_APPEND(rows->v, rows->n, rows->cap) =
		    (struct job_row){ name, about->plan.req.op == REQ_FENCE,
			    state_of(s), .first = s, .aim = about, .at = s,
			    .ended_ms = s->ended_ms };
}

static void
add_steps(struct job_rows *rows, const struct job *job, const struct conf *conf)
{
	for (size_t i = 0; i < job->nsteps; i++) {
		const struct job_step *s = &job->steps[i];

		add_step(rows, s, s, conf);
		if (s->plan.req.op != REQ_READY || step_over(s))
			continue;
		for (size_t k = 0; k < s->plan.nafter; k++)
			add_step(rows, s, &job->steps[s->plan.after[k]], conf);
		for (size_t k = 0; k < s->plan.nbehind; k++)
			add_step(rows, s, &job->steps[s->plan.behind[k]], conf);
	}
}

void
job_rows_make(struct job_rows *rows, const struct job *job,
    const struct conf *conf)
{
	size_t steps;
	struct job_row *v;

	*rows = (struct job_rows){ .n = 0 };
	add_steps(rows, job, conf);
	if (rows->n == 0)
		return;
	v = rows->v;
	steps = rows->n;
	rows->n = 0;
	qsort(v, steps, sizeof *v, by_subject);
	for (size_t i = 0; i < steps; i++)
		if (rows->n > 0 &&
		    compare_subjects(&v[rows->n - 1], &v[i]) == 0)
			merge(&v[rows->n - 1], &v[i]);
		else
			v[rows->n++] = v[i];
	qsort(v, rows->n, sizeof *v, by_plan);
	for (size_t i = 0; i < rows->n; i++) {
		rows->vms += !v[i].is_host;
		rows->vms_done += !v[i].is_host && v[i].state == STEP_DONE;
	}
}

void
job_rows_free(struct job_rows *rows)
{
	x_free(rows->v);
	arena_free(&rows->mem);
}
