/* job cancel. It writes the request, and then reads the job from the journal
 * until that has ended, whichever process runs it. */
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/base/utf8.h"
#include "tui/cli/verb.h"
#include "tui/cli/verb_order.h"
#include "tui/console/app_cmd.h"
#include "tui/session/cancelling.h"
#include "tui/session/work.h"
#include "tui/term/jsonout.h"
#include "tui/term/signals.h"
#include "tui/term/text.h"

enum {
	POLL_MS = 300,
	QUIET_MS = 5000,             /* before it reports what it waits for */
	ELSEWHERE_MS = 2 * 86400000, /* the oldest such job that it looks for */
};

/* --- Which job --- */

/* Replaces the jobs by those that the filter finds. */
static int
read_jobs(struct otherjobs *jobs, struct ledger_filter f,
    const struct session *s, struct err *err)
{
	struct ledger_job *rows = NULL;
	size_t n = 0;
	int rc;

	f.routine = LEDGER_ALL;
	rc = wiring_history(&s->conf, &f, &rows, &n, err);
	if (rc == 0)
		otherjobs_take(jobs, rows, n, NULL, &s->conf);
	if (rc == 0 && jobs->n == 0 && n > 0)
		rc = err_set(err, ERR_REFUSED,
		    "the job %s has hosts or steps that are unknown here; use "
		    "the configuration that it was started with",
		    rows->key);
	wiring_history_free(rows, n);
	return rc;
}

static void
drop_ended(struct otherjobs *jobs)
{
	size_t kept = 0;

	for (size_t i = 0; i < jobs->n; i++)
		if (cancel_is_possible(jobs->v[i]))
			jobs->v[kept++] = jobs->v[i];
		else
			job_free(jobs->v[i]);
	jobs->n = kept;
}

/* The job with that key, else the running ones of that VM or host, else those
 * that guard's former host may still run. A word of NULL fits every job. */
static int
find_jobs(struct otherjobs *jobs, const char *word, const struct session *s,
    struct err *err)
{
	const struct ledger_filter key = { .key = word },
				   open = { .word = word, .only_open = true },
				   recent = { .word = word,
					   .since_ms =
					       loop_wall_ms() - ELSEWHERE_MS };

	if (word != NULL && read_jobs(jobs, key, s, err) != 0)
		return -1;
	if (jobs->n == 0 && read_jobs(jobs, open, s, err) != 0)
		return -1;
	if (jobs->n == 0 && conf_ha_cluster(&s->conf) != CONF_NO_CLUSTER) {
		if (read_jobs(jobs, recent, s, err) != 0)
			return -1;
		drop_ended(jobs);
	}
	return 0;
}

static int
report_none(const char *word, bool is_fine)
{
	fprintf(stderr,
	    "xendeck: no job%s%.100s is running; see xendeck history\n",
	    word != NULL ? " of " : "", word != NULL ? word : "");
	return is_fine ? 0 : ERR_FAILED;
}

static void
print_job(const struct job *job)
{
	char when[TEXT_MAX], line[600], clean[600];

	text_when(when, job->made_ms, loop_wall_ms());
	snprintf(line, sizeof line, "%s  %.300s, started by %.100s at %s",
	    job->key, job->title, job->operator, when);
	utf8_clean(clean, sizeof clean, line, strlen(line));
	fprintf(stderr, "%s\n", clean);
}

static int
offer_keys(const struct otherjobs *jobs)
{
	for (size_t i = jobs->n; i-- > 0;)
		print_job(jobs->v[i]);
	fprintf(stderr, "xendeck: choose one with: xendeck job cancel KEY\n");
	return ERR_USAGE;
}

/* --- The question --- */

static int
confirm(const struct job *job, const struct verb_call *call)
{
	const bool needs_word = cancel_needs_word(job);
	const char *word = needs_word ? CANCEL_WORD : "yes";

	if (!needs_word && verb_call_flag(call, "--yes"))
		return 0;
	if (needs_word && !isatty(STDIN_FILENO)) {
		fprintf(stderr,
		    "xendeck: nothing was done. To cancel a failover, run this "
		    "at a terminal\n");
		return ERR_REFUSED;
	}
	if (verb_order_check_terminal(call->verb) != 0)
		return ERR_REFUSED;
	fprintf(stderr, "Type %s to cancel it: ", word);
	return verb_order_read_word(word);
}

/* --- Its end --- */

static void
print_json(const struct job *job)
{
	printf("{ \"job\": ");
	jsonout_string(job->key);
	jsonout_member("title", job->title);
	jsonout_member("state", job_state_name(job->state));
	jsonout_member("outcome", job->outcome);
	printf(" }\n");
}

static int
report_end(const struct job *job, const struct verb_call *call)
{
	const bool as_json = verb_call_flag(call, "--json");
	char outcome[600];
	const char *text = job->outcome != NULL ? job->outcome : job->title;

	utf8_clean(outcome, sizeof outcome, text, strlen(text));
	if (as_json)
		print_json(job);
	else if (job->state == JOB_CANCELLED)
		printf("%s\n", outcome);
	if (job->state == JOB_CANCELLED)
		return 0;
	if (cancel_is_elsewhere(job))
		fprintf(stderr,
		    "xendeck: result unknown: the job began on guard's former "
		    "host. The request goes there, and xendeck history on that "
		    "host shows the result\n");
	else
		fprintf(stderr, "xendeck: the job has ended as %s: %s\n",
		    job_state_name(job->state), outcome);
	return job->state == JOB_UNKNOWN ? ERR_UNKNOWN : ERR_FAILED;
}

struct following {
	struct session *s;
	struct work *work;
	struct signals signals;
	struct mono quiet_until;
	char *told; /* the last reason for a wait; or NULL */
};

static void
report_wait(struct following *f, const struct job *job)
{
	const char *why = cancel_awaited(job, f->s->model);

	if (why == NULL || str_same(why, f->told) ||
	    !mono_reached(f->quiet_until, loop_now()))
		return;
	x_replace(&f->told, why);
	fprintf(stderr, "xendeck: waiting, because %s\n", why);
}

static void
turn_for(struct following *f, int64_t ms)
{
	const struct mono end = mono_add_ms(loop_now(), ms);

	while (!mono_reached(end, loop_now())) {
		struct mono next = end;

		work_turn(f->work, &next);
		session_turn(f->s, next);
	}
}

/* The request needs no process, so leaving is harmless. */
static int
follow(struct following *f, const char *key, const struct verb_call *call)
{
	struct otherjobs now = { .v = NULL };
	struct err err = { 0 };
	int rc = -1;

	while (rc < 0) {
		turn_for(f, POLL_MS);
		if (read_jobs(&now, (struct ledger_filter){ .key = key }, f->s,
			&err) != 0) {
			rc = verb_fail(&err);
		} else if (now.n > 0 && job_over(now.v[0])) {
			rc = report_end(now.v[0], call);
		} else if (now.n == 0 || signals_took_end(&f->signals) != 0) {
			rc = ERR_UNKNOWN;
		} else {
			report_wait(f, now.v[0]);
			if (cancel_is_unanswered(now.v[0], f->s->model))
				rc = ERR_UNKNOWN;
		}
	}
	if (now.n > 0 && !job_over(now.v[0]))
		fprintf(stderr,
		    "xendeck: the job has not ended, and the request stays; "
		    "see xendeck job show %s\n",
		    key);
	otherjobs_free(&now);
	return rc;
}

/* Opening the journal takes the job over if no process has it. */
static int
cancel(const struct job *job, const struct verb_call *call, struct session *s)
{
	struct following f = { s,
		.quiet_until = mono_add_ms(loop_now(), QUIET_MS) };
	struct err err = { 0 };
	int rc;

	if (signals_open(&f.signals, &err) != 0)
		return verb_fail(&err);
	wiring_add(&s->wiring, &f.signals.base);
	session_turn(s, loop_now()); /* sets the model's clock */
	f.work = work_open(s, true, NULL, &err);
	if (f.work == NULL || work_request_cancel(f.work, job, &err) != 0 ||
	    work_await_noted(f.work, &err) != 0) {
		rc = verb_fail(&err);
	} else {
		rc = follow(&f, job->key, call);
		work_tidy(f.work);
	}
	work_close(f.work);
	wiring_drop(&s->wiring, &f.signals.base);
	signals_close(&f.signals);
	x_free(f.told);
	return rc;
}

static int
report_ended(const struct job *job, const struct verb_call *call)
{
	int rc = report_end(job, call);

	return verb_call_flag(call, "--if-needed") ? 0 : rc;
}

/* The job may have ended during the question. A request would then still put HA
 * on hold, or postpone the next job. */
static int
cancel_if_running(const char *key, const struct verb_call *call,
    struct session *s)
{
	struct otherjobs now = { .v = NULL };
	struct err err = { 0 };
	int rc;

	if (read_jobs(&now, (struct ledger_filter){ .key = key }, s, &err) != 0)
		rc = verb_fail(&err);
	else if (now.n == 0)
		rc = report_none(NULL, verb_call_flag(call, "--if-needed"));
	else if (!cancel_is_possible(now.v[0]))
		rc = report_ended(now.v[0], call);
	else
		rc = cancel(now.v[0], call, s);
	otherjobs_free(&now);
	return rc;
}

static int
ask_and_cancel(const struct job *job, const struct verb_call *call,
    struct session *s)
{
	char effects[CANCELLING_TEXT];
	int rc;

	if (!cancel_is_possible(job))
		return report_ended(job, call);
	session_turn(s, loop_now()); /* sets the model's clock */
	print_job(job);
	cancelling_effects(effects, job, s->model);
	if (effects[0] != '\0')
		fprintf(stderr, "%s\n", effects);
	if (verb_call_flag(call, "--dry-run"))
		return 0;
	rc = confirm(job, call);
	return rc != 0 ? rc : cancel_if_running(job->key, call, s);
}

static int
run(const struct verb_ctx *ctx, const struct verb_call *call)
{
	const char *word = call->args.n > 0 ? call->args.v[0] : NULL;
	struct otherjobs jobs = { .v = NULL };
	struct err err = { 0 };
	struct session s;
	int rc = verb_session(ctx, &s, true);

	if (rc != 0)
		return rc;
	if (find_jobs(&jobs, word, &s, &err) != 0)
		rc = verb_fail(&err);
	else if (jobs.n == 0)
		rc = report_none(word, verb_call_flag(call, "--if-needed"));
	else if (word == NULL || jobs.n > 1)
		rc = offer_keys(&jobs);
	else
		rc = ask_and_cancel(jobs.v[0], call, &s);
	otherjobs_free(&jobs);
	session_close(&s);
	return rc;
}

const struct verb verb_job_cancel = {
	.name = "job cancel",
	.also = ALSO("job stop", "job abort", "job kill"),
	.title = "Cancel a running job",
	.operands = { { "KEY|VM|HOST",
	    .type = IS_VM | IS_HOST | IS_OPTIONAL } },
	.options = OPTIONS(OPTION_YES, OPTION_DRY_RUN, OPTION_JSON),
	.help = "cancel a running job, also guard's or a colleague's",
	.details = "Without an operand, it lists the running jobs. Guard "
		   "postpones a cancelled routine job. A failover always needs "
		   "a typed word.",
	.callings = "cancel, cancel job, abort, stop job, stop task",
	.search = "cancel backup, cancel migration, interrupt",
	.examples = "job cancel web1",
	.run = run,
	.subjects = FOR_CLUSTER,
	.open = app_job_cancel,
	.line_args = "",
};
