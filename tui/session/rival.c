/* Guard and an operator may both fail a host over. The journal admits one of
 * the two jobs, and the operator's command follows guard's there. */
#include "tui/session/rival.h"

#include <stdio.h>

enum { JOBS = 20, POLL_MS = 1000 };

enum rival { RIVAL_NONE, RIVAL_DONE, RIVAL_RUNS };

static enum rival
find(const struct conf *conf, const struct goal *goal, int64_t since_ms)
{
	enum rival found = RIVAL_NONE;
	struct ledger_job *v;
	size_t n;

	if (wiring_history(conf, &(struct ledger_filter){ .limit = JOBS }, &v,
		&n, NULL) != 0)
		return RIVAL_NONE;
	for (size_t i = 0; i < n && found != RIVAL_RUNS; i++) {
		struct goal *other = goal_read(v[i].goal);
		bool same = other != NULL && other->kind == goal->kind &&
		    goal_meets(other, goal);

		if (same && v[i].ended_ms == 0 && v[i].live &&
		    v[i].state != JOB_PAUSED)
			found = RIVAL_RUNS;
		else if (same && v[i].state == JOB_DONE &&
		    v[i].ended_ms >= since_ms)
			found = RIVAL_DONE;
		goal_drop(other);
	}
	wiring_history_free(v, n);
	return found;
}

static void
observe(struct session *s, int64_t ms)
{
	struct mono end = mono_add_ms(loop_now(), ms);

	while (!mono_reached(end, loop_now()))
		session_turn(s, end);
}

bool
rival_await(struct session *s, const struct goal *goal, int64_t since_ms)
{
	enum rival rival = find(&s->conf, goal, since_ms);

	if (rival == RIVAL_NONE)
		return false;
	fputs("Another job has the same goal. Waiting for its result ...\n",
	    stderr);
	while (rival == RIVAL_RUNS) {
		observe(s, POLL_MS);
		rival = find(&s->conf, goal, since_ms);
	}
	observe(s, 2 * (int64_t)s->conf.refresh_ms);
	return rival == RIVAL_DONE;
}
