/* A job that lost all its processes has not run its recovery, so nothing shows
 * yet what it has left. */
#include "tui/cli/takeover.h"

#include <stdio.h>

#include "core/base/mem.h"
#include "tui/session/work.h"

enum { TURN_MS = 200, JOURNAL_MS = 30000 };

static void
take_rows(void *arg, uint32_t query, const struct ledger_job *v, size_t n,
    const char *error)
{
	(void)query;
	(void)v;
	(void)n;
	(void)error;
	*(bool *)arg = true;
}

static void
turn(struct work *w, struct session *s)
{
	struct mono next = mono_add_ms(loop_now(), TURN_MS);

	work_turn(w, &next);
	session_turn(s, next);
}

/* Returns whether the job has succeeded. */
static bool
finish(struct work *w, struct session *s, uint64_t id)
{
	const struct job *job;

	while ((job = jobs_find(work_jobs(w), id)) != NULL && !job_over(job))
		turn(w, s);
	if (job != NULL && !job->adopted && job->state != JOB_DONE)
		fprintf(stderr, "xendeck: %s\n", job->outcome);
	return job == NULL || job->state == JOB_DONE;
}

/* Sees the VMs' jobs through. Returns how many there were, and in *failed how
 * many of those have not succeeded. */
static size_t
finish_all(size_t *failed, struct work *w, struct session *s,
    const struct targets *vms)
{
	uint64_t *ids = x_calloc(vms->n + 1, sizeof *ids);
	size_t n = 0, step;

	for (size_t i = 0; i < vms->n; i++) {
		const struct vm *vm = model_vm(s->model, vms->v[i]);
		const struct job *job = vm == NULL ?
		    NULL :
		    jobs_of_vm(work_jobs(w), vm->cluster, &vm->uuid, vm->name,
			&step);

		if (job == NULL)
			continue;
		fprintf(stderr, "xendeck: finishing the %sjob to %s\n",
		    job->adopted ? "interrupted " : "", job->title);
		ids[n++] = job->id;
	}
	*failed = 0;
	for (size_t i = 0; i < n; i++)
		*failed += !finish(w, s, ids[i]);
	work_tidy(w);
	x_free(ids);
	return n;
}

/* The journal offers such jobs before it answers its first query. What they
 * still owe their VMs is then paid by further jobs. */
bool
takeover_finish(struct session *s, const struct targets *vms)
{
	struct mono end = mono_add_ms(loop_now(), JOURNAL_MS);
	bool answered = false;
	struct work *w = work_open(s, true,
	    &(struct work_sink){ .rows = take_rows, .arg = &answered }, NULL);
	size_t n, failed;

	if (w == NULL)
		return false;
	work_query(w, &(struct ledger_filter){ .limit = 1 });
	while (!answered && mono_before(loop_now(), end))
		turn(w, s);
	n = finish_all(&failed, w, s, vms);
	n += finish_all(&failed, w, s, vms);
	work_close(w);
	return n > 0 && failed == 0;
}
