/* Watches the free space during a copy. The check runs within the step's waits
 * for its programs, so the copy needs no loop of its own for it. */
#include "backends/pool/spacewatch.h"

#include "backends/pool/hostcall.h"

enum { CHECK_MS = 5000, AGAIN_MS = 1000, ANSWER_MS = 60000, FAILURES_MAX = 2 };

struct watch {
	struct taskrun *t;
	taskrun_step *check;
	int64_t due_ms;
	bool is_checking; /* the check's own waits call is_stopped too */
	int failures;     /* in a row */
	struct err why;
};

static bool
is_stopped(void *arg)
{
	struct watch *w = arg;

	if (w->failures < FAILURES_MAX && !w->is_checking &&
	    tool_now_ms() >= w->due_ms) {
		w->is_checking = true;
		w->failures =
		    w->check(w->t, &w->why) == 0 ? 0 : w->failures + 1;
		w->is_checking = false;
		w->due_ms =
		    tool_now_ms() + (w->failures > 0 ? AGAIN_MS : CHECK_MS);
	}
	return w->failures >= FAILURES_MAX;
}

int
spacewatch_run(struct taskrun *t, taskrun_step *work, taskrun_step *check,
    struct err *err)
{
	struct watch w = { t, check, .due_ms = tool_now_ms() + CHECK_MS };
	int rc;

	tool_interrupt_when(is_stopped, &w);
	rc = work(t, err);
	tool_interrupt_when(NULL, NULL);
	if (rc != 0 && w.failures >= FAILURES_MAX)
		*err = w.why;
	return rc;
}

const char *
spacewatch_ask(struct taskrun *t, const char *host, const char *const *words,
    struct err *err)
{
	return hostcall_once(t, host, words,
	    (struct hostcall_how){ .more_ms = ANSWER_MS - TOOL_STALL_MS }, err);
}

int
spacewatch_check_fill(struct taskrun *t, struct err *err)
{
	const char *percent = taskrun_decimal(t, t->args.volume.fill_percent);

	if (t->args.volume.fill_percent > 0 &&
	    spacewatch_ask(t, t->args.host,
		TOOL_ARGV("headroom", t->args.path, percent), err) == NULL)
		return -1;
	return 0;
}
