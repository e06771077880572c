/* Finds the open jobs of all processes, for a failover. */
#include "tui/session/held.h"

#include <stdio.h>

#include "core/ha/heldvm.h"
#include "tui/term/loop.h"

enum {
	POLL_MS = 500,
	/* A step's ssh notices a dead host after a minute, and its recovery
	   follows. */
	PATIENCE_MS = 180000,
};

void
held_read_jobs(struct otherjobs *jobs, const struct session *s)
{
	const struct ledger_filter open = { .only_open = true };
	struct ledger_job *rows;
	size_t n;

	*jobs = (struct otherjobs){ .v = NULL };
	if (wiring_history(&s->conf, &open, &rows, &n, NULL) != 0)
		return;
	otherjobs_take(jobs, rows, n, NULL, &s->conf);
	wiring_history_free(rows, n);
}

void
held_spare(struct fleet *f, const struct session *s)
{
	struct otherjobs jobs;

	held_read_jobs(&jobs, s);
	heldvm_spare(f, NULL, &jobs, s->model);
	otherjobs_free(&jobs);
}

/* Whether a job holds one of those VMs. With `tells`, it names that job. */
static bool
is_held(const struct fleet *f, const struct session *s, bool tells)
{
	const struct job *job = NULL;
	struct otherjobs jobs;

	held_read_jobs(&jobs, s);
	for (size_t i = 0; job == NULL && i < jobs.n; i++)
		if (heldvm_is_held_by(f, jobs.v[i]))
			job = jobs.v[i];
	if (job != NULL && tells)
		fprintf(stderr, "Waiting for the job \"%s\" to end ...\n",
		    job->title);
	otherjobs_free(&jobs);
	return job != NULL;
}

bool
held_await(const struct fleet *f, struct session *s)
{
	const struct mono end = mono_add_ms(loop_now(), PATIENCE_MS);

	for (bool first = true; is_held(f, s, first); first = false) {
		const struct mono next = mono_add_ms(loop_now(), POLL_MS);

		if (mono_reached(end, loop_now()))
			return false;
		while (!mono_reached(next, loop_now()))
			session_turn(s, next);
	}
	return true;
}
