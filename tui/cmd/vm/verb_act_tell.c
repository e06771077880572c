/* A job on its way, for people and pipes. Steps and results go to standard
 * output. Its progress is only for a terminal: see tui/cli/jobboard.h. */
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "core/actions/defplan.h"
#include "core/base/mem.h"
#include "core/base/quote.h"
#include "core/base/str.h"
#include "core/commands/preview.h"
#include "core/commands/preview_brief.h"
#include "core/commands/taskstep.h"
#include "core/jobs/aftermath.h"
#include "core/jobs/job_tell.h"
#include "tui/cmd/vm/verb_act.h"
#include "tui/term/loop.h"

enum { PLAN_BYTES = 1 << 26, PLAN_COLUMNS = 80 };

void
verb_act_print_scripts(const struct plan *p, const struct session *s)
{
	struct buf out = BUF_INIT(PLAN_BYTES);

	if (!s->verbose)
		return;
	plan_scripts(&out, p, &s->conf);
	if (out.len > 0) /* each has a blank line in front */
		printf("%s\n", out.p + 1);
	buf_free(&out);
}

/* People at a terminal get plain words, and logs the exact names. */
static bool
is_plain(FILE *to, bool verbose)
{
	return !verbose && isatty(to == stdout ? STDOUT_FILENO : STDERR_FILENO);
}

static void
put_text(FILE *to, bool verbose, const char *text)
{
	struct buf plain = BUF_INIT(BUF_UNLIMITED);

	if (is_plain(to, verbose))
		preview_hide_names(&plain, text);
	fputs(plain.len > 0 ? plain.p : text, to);
	buf_free(&plain);
}

void
verb_act_print_steps(FILE *to, const struct plan *p, const struct session *s)
{
	struct buf out = BUF_INIT(PLAN_BYTES);

	if (s->verbose)
		plan_text(&out, p, &s->conf);
	else
		preview_plan(&out, p, &s->conf, PLAN_COLUMNS);
	if (out.len > 0)
		put_text(to, s->verbose, out.p);
	buf_free(&out);
}

void
verb_act_print_question(const struct plan *p, const struct session *s)
{
	struct buf out = BUF_INIT(PLAN_BYTES);

	if (!is_plain(stderr, s->verbose)) {
		verb_act_print_steps(stderr, p, s);
		return;
	}
	preview_brief(&out, p, &s->conf);
	if (out.len > 0)
		put_text(stderr, false, out.p);
	buf_free(&out);
}

void
verb_act_print(const struct plan *p, const struct session *s)
{
	verb_act_print_scripts(p, s);
	verb_act_print_steps(stdout, p, s);
}

void
verb_act_tell_start(struct verb_act_tell *t, const struct job *job,
    const struct session *s)
{
	*t = (struct verb_act_tell){ .conf = &s->conf, .n = job->nsteps,
		.verbose = s->verbose, .has_board = isatty(STDERR_FILENO) };
	t->brief = t->has_board && is_plain(stdout, s->verbose);
	t->told = x_calloc(t->n + 1, sizeof *t->told);
	if (t->has_board)
		jobboard_open(&t->board, job, t->conf, loop_now());
}

void
verb_act_tell_end(struct verb_act_tell *t)
{
	jobboard_close(&t->board);
	x_free(t->told);
	t->told = NULL;
	x_replace(&t->wait_told, NULL);
}

static const char *
host_name(const struct verb_act_tell *t, uint32_t host)
{
	return host < t->conf->nhosts ? t->conf->hosts[host].name : "?";
}

/* A long step was announced, and needs a second line only for a result. A step
 * that only checks or tidies up is not mentioned if all is well. */
static bool
is_told_when_done(const struct job *job, size_t i)
{
	const struct job_step *s = &job->steps[i];

	if (job_step_is_long(s) || step_recovers(s) || s->plan.req.op == REQ_PROBE)
		return job_step_has_result(job, i);
	return s->outcome != NULL;
}

/* Its lines, without those that `told` has. */
static void
tell_report(FILE *to, const struct job_step *s, const char *told)
{
	char *lines = x_strdup(s->words), *rest;

	for (const char *line = strtok_r(lines, "\n", &rest); line != NULL;
	    line = strtok_r(NULL, "\n", &rest))
		if (strstr(told, line + strspn(line, " ")) == NULL)
			fprintf(to, "%s\n", line);
	x_free(lines);
}

static void
tell_done(const struct job *job, size_t i, bool verbose)
{
	const struct job_step *s = &job->steps[i];

	if (defplan_is_edited(&s->plan.req) && s->words != NULL)
		tell_report(stderr, s, "");
	if ((taskstep_of(&s->plan.req)->reports && s->words != NULL)) {
		tell_report(stdout, s, "");
	} else if (is_told_when_done(job, i) &&
	    !(s->plan.req.op == REQ_DEF_CHECK && is_plain(stdout, verbose))) {
		put_text(stdout, verbose, s->outcome);
		putchar('\n');
	}
}

static void
tell_failed(const struct job_step *s)
{
	if ((taskstep_of(&s->plan.req)->reports && s->words != NULL))
		tell_report(stderr, s, s->outcome);
	fprintf(stderr, "xendeck: %s\n", s->outcome);
}

static void
tell_begun(const struct verb_act_tell *t, const struct request *r, const char *what)
{
	printf("%s: ", preview_place(r, t->conf));
	put_text(stdout, t->verbose, what);
	printf(" ...%s\n", r->op == REQ_READY && isatty(STDIN_FILENO) ?
	    " (^\\ skips the wait)" : "");
}

/* Whether people need to hear of the step in its present state. They get all
 * that a step has said itself, since that may be a warning. */
static bool
is_news(const struct job *job, size_t i)
{
	const struct job_step *s = &job->steps[i];
	const struct request *r = &s->plan.req;

	if (s->state == STEP_RUNNING)
		return r->op == REQ_READY; /* it says how to skip it */
	if (s->state != STEP_DONE)
		return s->state == STEP_UNHEARD || step_over(s);
	if (job->nsteps == 1 || defplan_is_edited(r))
		return true;
	if (!job_step_has_result(job, i) || taskstep_of(r)->id == TASKSTEP_RENAME)
		return false;
	if (r->op == REQ_TASK || r->op == REQ_RELEASE || s->status != 0)
		return true;
	return r->op != REQ_DEF_WRITE && !preview_brief_omits(r);
}

/* The steps of that one's VM or host which went well before it, unheard. */
static void
tell_way(const struct verb_act_tell *t, const struct job *job, size_t failed)
{
	const struct jobrows *rows = &t->board.rows;
	const struct jobrow *row = &rows->v[rows->row_of[failed]];
	char what[PREVIEW_WORDS];

	for (size_t k = row->n; k-- > 0;)
		if (row->steps[k] < failed &&
		    job->steps[row->steps[k]].state == STEP_FAILED)
			return; /* it was told then */
	for (size_t k = 0; k < row->n && row->steps[k] < failed; k++) {
		const struct job_step *s = &job->steps[row->steps[k]];

		if (s->state != STEP_DONE || is_news(job, row->steps[k]))
			continue;
		preview_words(what, &s->plan, t->conf);
		printf("%s: %s" JOB_NO_NEWS "\n",
		    preview_place(&s->plan.req, t->conf), what);
	}
	fflush(stdout);
}

static void
tell_step(const struct verb_act_tell *t, const struct job *job, size_t i)
{
	const struct job_step *s = &job->steps[i];
	const struct request *r = &s->plan.req;
	const char *host = host_name(t, r->host);
	char what[PREVIEW_WORDS];

	if (aftermath_is_consequence(job, i) && job->nsteps > 1 &&
	    (!t->verbose || step_recovers(s)))
		return;
	preview_words(what, &s->plan, t->conf);
	if (s->state == STEP_RUNNING && job_step_is_long(s))
		tell_begun(t, r, what);
	else if (s->state == STEP_UNHEARD)
		printf("%s: %s: the link is lost; checking again when it is "
		    "back\n", host, what);
	else if (s->state == STEP_DONE)
		tell_done(job, i, t->verbose);
	else if (s->state == STEP_SKIPPED && s->outcome != NULL && t->verbose)
		fprintf(stderr, "xendeck: %s: %s\n", what, s->outcome);
	else if (step_over(s) && s->outcome != NULL)
		tell_failed(s);
	else if (step_over(s))
		fprintf(stderr, "xendeck: %s: %s on %s\n",
		    step_state_name(s->state), what, host);
}

/* Whether a step's line has said the job's outcome already. */
static bool
is_outcome_told(const struct job *job)
{
	for (size_t i = 0; job->outcome != NULL && i < job->nsteps; i++) {
		const struct job_step *s = &job->steps[i];

		if (step_over(s) && s->outcome != NULL &&
		    strcmp(s->outcome, job->outcome) == 0 &&
		    (s->state != STEP_DONE || is_told_when_done(job, i)))
			return true;
	}
	return job->outcome == NULL;
}

static bool
is_waiting_start(const struct job_step *s)
{
	enum request_op op = s->plan.req.op;

	return s->state == STEP_WAITING && (op == REQ_START ||
	    op == REQ_RESTORE || op == REQ_RELEASE || op == REQ_CONNECT);
}

static void
tell_wait(struct verb_act_tell *t, const struct job *job)
{
	for (size_t i = 0; i < job->nsteps; i++) {
		const struct job_step *s = &job->steps[i];

		if (s->awaits == NULL ||
		    (s->state != STEP_RUNNING && !is_waiting_start(s)))
			continue;
		if (str_same(s->awaits, t->wait_told))
			return;
		jobboard_wipe(&t->board);
		if (s->state == STEP_RUNNING)
			fprintf(stderr, "xendeck: waiting, because %s\n", s->awaits);
		else
			fprintf(stderr, "xendeck: %s is off, and its start waits: %s\n",
			    s->plan.req.name, s->awaits);
		x_replace(&t->wait_told, s->awaits);
		return;
	}
	x_replace(&t->wait_told, NULL);
}

/* Of several VMs, each ends with a line, even if no step had a result. */
static void
tell_briefly(struct verb_act_tell *t, const struct job *job, size_t i)
{
	const struct job_step *s = &job->steps[i];
	struct jobrow *row = &t->board.rows.v[t->board.rows.row_of[i]];

	if (is_news(job, i)) {
		jobboard_wipe(&t->board);
		if ((s->state == STEP_FAILED || s->state == STEP_UNKNOWN) &&
		    !job->cancelling)
			tell_way(t, job, i);
		tell_step(t, job, i);
		row->has_spoken |= step_over(s) &&
		    !(step_recovers(s) && s->state == STEP_SKIPPED);
	}
	if (i == row->steps[row->n - 1] && jobrows_is_over(row, job) &&
	    !row->has_spoken && row->is_vm && t->board.rows.nvms > 1) {
		jobboard_wipe(&t->board);
		printf("%s" JOB_NO_NEWS "\n", row->name);
	}
}

void
verb_act_tell_turn(struct verb_act_tell *t, const struct job *job,
    struct mono *next)
{
	/* Of one that was refused there is nothing to tell but why. */
	for (size_t i = 0; i < job->nsteps && i < t->n &&
	    job->state != JOB_REFUSED; i++) {
		const struct job_step *s = &job->steps[i];

		if (s->state == t->told[i])
			continue;
		t->told[i] = s->state;
		if (t->brief) {
			tell_briefly(t, job, i);
		} else {
			jobboard_wipe(&t->board);
			tell_step(t, job, i);
		}
	}
	fflush(stdout);
	tell_wait(t, job);
	if (job_over(job))
		jobboard_wipe(&t->board);
	else if (t->has_board)
		jobboard_draw(&t->board, job, loop_now(), loop_wall_ms(), next);
}

static void
tell_state(const struct job *job, const struct model *m)
{
	struct aftermath a;

	aftermath_of(&a, job, m);
	fprintf(stderr, "xendeck: %s\n", a.state);
}

static void
put_unstarted(struct buf *out, const struct job *job)
{
	for (size_t i = 0; i < job->nsteps; i++) {
		const struct job_step *s = &job->steps[i];

		if (s->plan.req.op != REQ_START || s->state == STEP_DONE)
			continue;
		buf_puts(out, " ");
		quote_argv(out, (const char *const[]){ s->plan.req.name, NULL });
	}
}

void
verb_act_tell_next(const struct job *job, const struct model *m, bool kept)
{
	struct buf name = BUF_INIT(BUF_UNLIMITED);
	struct aftermath a;

	if (!job_over(job) || job->nsteps < 2 || job->state == JOB_DONE ||
	    job->state == JOB_REFUSED)
		return;
	aftermath_of(&a, job, m);
	if (a.next == AFTERMATH_REPAIR) {
		fputs("Next: fix the cause, then run: xendeck volume repair\n",
		    stderr);
	} else if (a.next == AFTERMATH_REPEAT) {
		fputs("Next: fix the cause, then run the command again\n", stderr);
	} else if (a.next == AFTERMATH_START) {
		put_unstarted(&name, job);
		fprintf(stderr, "Next: fix the cause, then run: xendeck start%s\n",
		    name.p);
	} else if (kept) {
		fprintf(stderr, "Next: see which steps are done: xendeck history "
		    "--job %s\n", job->key);
	}
	buf_free(&name);
}

int
verb_act_outcome(const struct job *job, const struct model *told)
{
	static const int codes[JOB_STATES] = {
		[JOB_NOTING] = ERR_UNKNOWN,
		[JOB_RUNNING] = ERR_UNKNOWN,
		[JOB_PAUSED] = ERR_UNKNOWN,
		[JOB_DONE] = ERR_NONE,
		[JOB_FAILED] = ERR_FAILED,
		[JOB_UNKNOWN] = ERR_UNKNOWN,
		[JOB_CANCELLED] = ERR_FAILED,
		[JOB_REFUSED] = ERR_REFUSED,
	};
	int code = codes[job->state];

	for (size_t i = 0; i < job->nsteps; i++)
		if (job->steps[i].state == STEP_UNKNOWN &&
		    step_counts(&job->steps[i]))
			code = ERR_UNKNOWN;
	/* Of a single step all has been said. */
	if (job->state == JOB_REFUSED)
		fprintf(stderr, "xendeck: could not %s: %s\n",
		    job->title != NULL ? job->title : "begin", job->outcome !=
		    NULL ? job->outcome : job_state_name(job->state));
	else if (code == ERR_NONE && !is_outcome_told(job))
		printf("%s\n", job->outcome);
	else if (code != ERR_NONE && job->nsteps > 1 && told != NULL)
		tell_state(job, told);
	else if (code != ERR_NONE && (job->nsteps > 1 ||
	    job->steps[0].state == STEP_DONE || !step_over(&job->steps[0])))
		fprintf(stderr, "xendeck: %s\n", job->outcome != NULL ?
		    job->outcome : job_state_name(job->state));
	return code;
}
