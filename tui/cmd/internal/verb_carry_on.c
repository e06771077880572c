/* What a console leaves in the background: a process without a terminal that
 * takes its jobs over from the journal, as any console would, and ends with the
 * last of them. */
#include <signal.h>
#include <stdio.h>

#include "tui/session/session.h"
#include "tui/session/settings.h"
#include "tui/cli/verb.h"
#include "tui/session/work.h"

/* Jobs are taken over a moment after the journal was opened. */
enum { ADOPT_MS = 10000 };

static int
carry_on(struct session *s, const struct verb_call *call)
{
	struct err err = { 0 };
	struct work *w = work_open(s, true, NULL, &err);
	struct mono begin = loop_now();

	(void)call;
	if (w == NULL)
		return verb_fail(&err);
	signal(SIGHUP, SIG_IGN);
	while (jobs_running(work_jobs(w)) > 0 ||
	    mono_diff_ms(loop_now(), begin) < ADOPT_MS) {
		struct mono next = mono_add_ms(loop_now(), 500);

		work_turn(w, &next);
		session_turn(s, next);
	}
	work_close(w);
	return ERR_NONE;
}

/* It may start VMs, so it prefers the file, which knows of new hosts. */
static int
run(const struct verb_ctx *ctx, const struct verb_call *call)
{
	struct verb_ctx handed = *ctx;
	struct buf input;
	int rc = session_verb(ctx, call, carry_on);

	if (settings_receive(&input) == 0 && rc == ERR_CONF) {
		handed.settings = input.p;
		rc = session_verb(&handed, call, carry_on);
	}
	buf_free(&input);
	return rc;
}

const struct verb verb_carry_on = {
	.name = "carry-on",
	.run = run,
	.is_local = true,
};
