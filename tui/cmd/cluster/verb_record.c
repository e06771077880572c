/* record: every event of all hosts into a file, until interrupted. A bug
 * report is such a file, and replay shows it with the same screens. */
#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/units.h"
#include "tui/session/session.h"
#include "tui/cli/verb.h"
#include "tui/term/output.h"

static volatile sig_atomic_t interrupted;
static bool awaits_journal;

static void
on_signal(int sig)
{
	(void)sig;
	interrupted = 1;
}

static void
catch_signals(void)
{
	/* Without SA_RESTART: poll must return. */
	struct sigaction sa = { .sa_handler = on_signal };

	sigemptyset(&sa.sa_mask);
	sigaction(SIGINT, &sa, NULL);
	sigaction(SIGTERM, &sa, NULL);
	/* Under nohup it stays ignored. */
	if (signal(SIGHUP, SIG_IGN) != SIG_IGN)
		sigaction(SIGHUP, &sa, NULL);
	signal(SIGPIPE, SIG_IGN);
}

/* --- What operators do meanwhile ------------------------------------------ */

static void
take_oath(void *arg, const struct oath *o)
{
	session_hear_oath(arg, o);
}

static void
take_maintained(void *arg, const struct maintenance_record *r)
{
	session_maintain(arg, r);
}

static void
take_state(void *arg, enum onlook_state state, const char *why)
{
	(void)state;
	awaits_journal = false;
	if (why != NULL)
		session_note(arg, EVENT_NO_HOST, NOTE_WARNING, why);
}

/* A pipe's reader may leave whenever it has seen enough. */
static int
fail(const char *path, const struct err *err)
{
	return strcmp(path, "-") == 0 && output_reader_left() ? ERR_NONE :
	    verb_fail(err);
}

/* A short recording on a busy machine would lack the maintenance marks. */
static void
await_journal(struct session *s)
{
	struct mono end = mono_add_ms(loop_now(), session_patience_ms(s));

	while (awaits_journal && !interrupted && mono_before(loop_now(), end) &&
	    s->recorder_err.kind == ERR_NONE)
		session_turn(s, mono_add_ms(loop_now(), 500));
}

static int
record(struct session *s, const char *path, int64_t duration_ms)
{
	struct mono start = loop_now();
	struct mono end = duration_ms > 0 ? mono_add_ms(start, duration_ms) :
	    MONO_NEVER;
	struct err err = { 0 };
	size_t missing;

	s->recorder = recorder_open(path, &s->conf, start, loop_wall_ms(),
	    &err);
	if (s->recorder == NULL)
		return fail(path, &err);
	catch_signals();
	/* A signal between the test and poll is not lost for long. */
	while (!interrupted && mono_before(loop_now(), end) &&
	    s->recorder_err.kind == ERR_NONE) {
		struct mono turn = mono_add_ms(loop_now(), 500);

		mono_lower(&turn, end);
		session_turn(s, turn);
	}
	await_journal(s);
	if (recorder_close(s->recorder, &err) != 0 &&
	    s->recorder_err.kind == ERR_NONE)
		s->recorder_err = err;
	s->recorder = NULL;
	if (s->recorder_err.kind != ERR_NONE)
		return fail(path, &s->recorder_err);
	missing = session_complain(s);
	return missing != 0 ? ERR_UNREACHABLE : ERR_NONE;
}

static int
run(const struct verb_ctx *ctx, const struct verb_call *call)
{
	int64_t duration_ms = 0;
	struct session s;
	struct conf conf;
	struct err err = { 0 };
	int rc;

	if (verb_call_time(&duration_ms, call, "--for", &err) != 0)
		return verb_usage(call->verb, "%s", err.msg);
	conf_init(&conf);
	rc = verb_conf(ctx, &conf);
	if (rc != 0) {
		conf_free(&conf);
		return rc;
	}
	session_open(&s, &conf);
	awaits_journal = verb_keeps(ctx);
	if (verb_keeps(ctx))
		wiring_onlook(&s.wiring, &(struct onlooker){
		    .oath = take_oath, .maintain = take_maintained,
		    .state = take_state, .arg = &s });
	rc = record(&s, call->args.v[0], duration_ms);
	session_close(&s);
	return rc;
}

const struct verb verb_record = {
	.name = "record",
	.title = "Record the observations",
	.operands = { { .name = "FILE" } },
	.options = OPTIONS({ "--for", "TIME", .help = "stop after this time" }),
	.help = "record all observations to a file",
	.details = "Runs until Ctrl-C, or for the time given. The file - is "
	    "standard output.",
	.examples = "record --for 10m incident.jsonl",
	.run = run,
	.is_local = true,
};
