/* Ends: outcomes on their way into the journal, what is told of them, and the
 * end of a job when all its steps have one. A journal that cannot be written
 * holds nobody up for ever: the world is as it is, and the next console asks
 * the hosts about what the journal lacks. */
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "core/jobs/arrivals.h"
#include "core/jobs/cancel.h"
#include "core/jobs/job_tell.h"
#include "core/jobs/jobs_priv.h"
#include "core/jobs/purpose.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/base/units.h"
#include "core/commands/task.h"
#include "core/model/backupstate.h"

/* --- Steps ------------------------------------------------------------------ */

/* What a guest needs now that this is done, and what was given up all the same; or
 * NULL. */
static const struct request *
find_given_up(const struct jobs_at *a)
{
	size_t later;

	return a->s->state == STEP_DONE && jobs_was_needed_by(a, &later) &&
	    a->n->job->steps[later].state == STEP_SKIPPED ?
	    &a->n->job->steps[later].plan.req : NULL;
}

/* As that, when nobody wanted it so: who cancels gives up a start, and would have no
 * guest stand still. */
static const struct request *
find_missed(const struct jobs_at *a)
{
	const struct request *r = find_given_up(a);

	return r != NULL && r->op == REQ_START && a->n->job->cancelling ?
	    NULL : r;
}

static enum note_level
level_of(enum step_state result)
{
	return result == STEP_UNKNOWN ? NOTE_ALARM :
	    result == STEP_DONE ? NOTE_INFO : NOTE_WARNING;
}

void
jobs_end_step(struct jobs_at *a, enum step_state result, const char *outcome,
    struct mono now, int64_t wall_ms)
{
	result = result == STEP_DONE && jobs_undoes(a) ? STEP_FAILED : result;
	a->s->result = result;
	a->s->ended_ms = wall_ms;
	x_replace(&a->s->outcome, outcome);
	a->r->over_at = now;
	a->r->looking = result == STEP_UNKNOWN;
	a->r->writes = 0;
	jobs_set_state(a, STEP_ENDING, now);
	jobs_write(a->j, a->n, a->i, RECORD_OUTCOME);
	/* The outcome of a job of one step is the job's. */
	if (a->n->job->nsteps > 1 && result != STEP_SKIPPED &&
	    result != STEP_DONE)
		jobs_tell(a->j, a->n, a->i, level_of(result), outcome);
}

void
jobs_skip(struct jobs_at *a, const struct jobs_turn *t, const char *fmt, ...)
{
	char text[JOBS_TEXT];
	va_list ap;

	va_start(ap, fmt);
	vsnprintf(text, sizeof text, fmt, ap);
	va_end(ap);
	jobs_end_step(a, STEP_SKIPPED, text, t->now, t->wall_ms);
}

void
jobs_fail(struct jobs_at *a, struct mono now, int64_t wall_ms,
    const char *why)
{
	const struct request *r = &a->s->plan.req;
	char what[256], text[JOBS_TEXT];

	request_text(what, sizeof what, r);
	if (r->op == REQ_MIGRATE)
		snprintf(text, sizeof text, JOB_COULD_NOT "migrate %s from %s to "
		    "%s: %s", r->name, jobs_host_name(a->j, r->host),
		    jobs_host_name(a->j, r->to), why);
	else
		snprintf(text, sizeof text, JOB_COULD_NOT "%s on %s: %s", what,
		    jobs_host_name(a->j, r->host), why);
	jobs_end_step(a, STEP_FAILED, text, now, wall_ms);
}

void
jobs_amend(struct jobs_at *a, enum step_state result, const char *outcome,
    const struct jobs_turn *t)
{
	const struct request *missed;
	char text[JOBS_TEXT], what[256];
	bool off = false;

	result = result == STEP_DONE && jobs_undoes(a) ? STEP_FAILED : result;
	a->s->result = result;
	x_replace(&a->s->outcome, outcome);
	a->r->over_at = t->now;
	a->r->looking = false;
	a->r->writes = 0;
	jobs_set_state(a, result, t->now);
	jobs_write(a->j, a->n, a->i, RECORD_OUTCOME);
	missed = find_missed(a);
	if (missed != NULL) {
		request_text(what, sizeof what, missed);
		snprintf(text, sizeof text, "result now known: %.200s, but the "
		    "next step was abandoned: %.150s on %.60s", outcome, what,
		    jobs_host_name(a->j, missed->host));
	} else {
		off = find_given_up(a) != NULL;
		snprintf(text, sizeof text, "result now known: %.400s%s",
		    outcome,
		    off ? "; it is off until you start it" : "");
	}
	jobs_tell(a->j, a->n, a->i, missed != NULL ? NOTE_ALARM :
	    off ? NOTE_WARNING : level_of(result), text);
}

/* Nothing of it is left that a host would have to be asked about. A host keeps
 * what has not ended yet, whatever it is told. */
static bool
may_forget(const struct jobs_at *a)
{
	return a->s->run_id[0] != '\0' && (a->r->ended || a->r->never ||
	    a->s->result == STEP_DONE);
}

bool
jobs_write_later(struct jobs_at *a, struct mono now)
{
	if (++a->r->writes == JOBS_WRITE_AGAIN)
		return false;
	a->r->write_at = mono_add_ms(now,
	    (int64_t)JOBS_PAUSE_MS * 5 * a->r->writes);
	return true;
}

void
jobs_outcome_written(struct jobs_at *a, const char *error, struct mono now)
{
	char text[JOBS_TEXT];

	if (error != NULL && jobs_write_later(a, now))
		return;
	if (error != NULL) {
		a->n->broken = true;
		x_replace(&a->n->journal, error);
		snprintf(text, sizeof text, "the journal lacks an outcome (%s):"
		    " %s", error, a->s->outcome);
		jobs_tell(a->j, a->n, a->i, NOTE_ALARM, text);
	}
	if (a->s->state == STEP_ENDING)
		jobs_set_state(a, a->s->result, now);
	if (error == NULL)
		jobs_forget(a, may_forget(a));
}

/* What could not be written is written once more. */
void
jobs_turn_ending(struct jobs_at *a, const struct jobs_turn *t)
{
	if (mono_reached(a->r->write_at, t->now)) {
		a->r->write_at = MONO_NEVER;
		jobs_write(a->j, a->n, a->i, a->s->state == STEP_NOTING ?
		    RECORD_INTENT : RECORD_OUTCOME);
	}
	mono_lower(t->deadline, a->r->write_at);
}

/* --- Jobs ------------------------------------------------------------------- */

/* Guard repeats its own backup that has yielded, so that is no failure. */
static bool
was_interrupted(const struct jobs_node *n, size_t i)
{
	return (n->job->cancelling && n->runs[i].cancelled) ||
	    (purpose_of(n->job) == REQUEST_FOR_BACKUPS &&
	    str_same(n->job->steps[i].verdict, BACKUPSTATE_YIELDED));
}

static enum job_state
state_of(struct jobs *j, struct jobs_node *n)
{
	bool failed = false, unknown = false, skipped = false, broken = false;

	for (size_t i = 0; i < n->job->nsteps; i++) {
		const struct job_step *s = &n->job->steps[i];

		if (!step_over(s))
			return n->job->state;
		if (!step_counts(s))
			continue;
		failed = failed || (s->state == STEP_FAILED &&
		    !was_interrupted(n, i));
		broken = broken || s->state == STEP_FAILED;
		unknown = unknown || s->state == STEP_UNKNOWN;
		skipped = skipped || s->state == STEP_SKIPPED;
	}
	for (size_t i = 0; skipped && !failed && i < n->job->nsteps; i++) {
		const struct jobs_at a = jobs_step_at(j, n, i);

		failed = find_missed(&a) != NULL;
	}
	return failed ? JOB_FAILED : unknown ? JOB_UNKNOWN :
	    broken || skipped ? JOB_CANCELLED : JOB_DONE;
}

/* After it the VM runs somewhere. */
static bool
places(const struct request *r)
{
	return r->op == REQ_START || r->op == REQ_RESTORE ||
	    r->op == REQ_MIGRATE;
}

/* Whether the VM of that step, which is to run on, does: all of its steps are done. */
static bool
runs(const struct job *job, size_t step)
{
	for (size_t i = 0; i < job->nsteps; i++)
		if (job->steps[i].state != STEP_DONE &&
		    step_counts(&job->steps[i]) && jobs_same_vm(
		    &job->steps[i].plan.req, &job->steps[step].plan.req))
			return false;
	return true;
}

static bool
is_counted(const struct job *job, size_t step)
{
	const struct request *r = &job->steps[step].plan.req;

	for (size_t i = 0; i < step; i++)
		if (places(&job->steps[i].plan.req) &&
		    jobs_same_vm(&job->steps[i].plan.req, r))
			return true;
	return false;
}

/* "7 of 9 VMs run", of several that it starts or moves; else nothing. */
static void
put_count(char *out, size_t size, const struct job *job)
{
	size_t all = 0, done = 0;

	for (size_t i = 0; i < job->nsteps; i++)
		if (places(&job->steps[i].plan.req) && !is_counted(job, i)) {
			all++;
			done += runs(job, i);
		}
	if (all > 1)
		snprintf(out, size, "%zu of %zu VMs run", done, all);
}

static const struct job_step *
worst_step(const struct job *job)
{
	static const enum step_state worst[] = { STEP_FAILED, STEP_UNKNOWN,
		STEP_SKIPPED };

	for (size_t k = 0; k < sizeof worst / sizeof worst[0]; k++)
		for (size_t i = 0; i < job->nsteps; i++)
			if (job->steps[i].state == worst[k] &&
			    step_counts(&job->steps[i]))
				return &job->steps[i];
	return NULL;
}

static bool
has_task(const struct job *job)
{
	for (size_t i = 0; i < job->nsteps; i++)
		if (job->steps[i].plan.req.op == REQ_TASK)
			return true;
	return false;
}

/* The VM whose disks a restore has removed, and not replaced; or NULL. */
static const char *
left_without_disks(const struct job *job)
{
	for (size_t i = 0; i < job->nsteps; i++) {
		const struct request *r = &job->steps[i].plan.req;

		if (taskstep_of(r)->id == TASKSTEP_REMOVE &&
		    STEP_HAS(r->body, backup.id) &&
		    job->steps[i].state == STEP_DONE &&
		    jobs_task_failure(job, i) != SIZE_MAX)
			return r->name;
	}
	return NULL;
}

/* "web1 and web2 are off until somebody starts them", or nothing. */
static void
put_off(char *out, size_t size, const struct job *job, const struct model *m)
{
	char names[256];
	size_t n = job_left_off(names, sizeof names, job, m);

	out[0] = '\0';
	if (left_without_disks(job) != NULL)
		snprintf(out, size, "old volumes of %.100s are destroyed, so "
		    "repeat the restore, with --start", left_without_disks(job));
	else if (n > 0)
		snprintf(out, size, "%s %s off until you start %s", names,
		    n == 1 ? "is" : "are", n == 1 ? "it" : "them");
}

/* Whether the outcome of its last step is that of the job. Renaming a volume or
 * storing a manifest is only the end of larger work. */
static bool
says_it_all(const struct job *job, const struct job_step *last)
{
	const struct request *r = &last->plan.req;

	if (r->op != REQ_TASK)
		return last->outcome != NULL && (job->nsteps == 1 ||
		    (r->op == REQ_RELEASE && !has_task(job)));
	return job_step_has_result(job, (size_t)(last - job->steps)) &&
	    (last->state != STEP_DONE ||
	    (task_is_same(&job->steps[0].plan.req, r) && !taskstep_of(r)->minor));
}

/* Who is off because of it, how far it came, where it was about several VMs, and the
 * word of its worst step; or, when all went well, of its last one: the last word of a
 * start says most. Why it failed comes before the numbers, as a row cuts the end off. */
static void
put_outcome(char *out, const struct job *job, const char *arrivals,
    const struct model *m)
{
	const char *title = job->title != NULL ? job->title : "job";
	const struct job_step *worst = worst_step(job);
	const struct job_step *last = job->nsteps > 0 ?
	    &job->steps[job->nsteps - 1] : NULL;
	const char *why = worst != NULL ? worst->outcome : arrivals;
	char sum[208], empty[200], off[296];

	while (last > job->steps && (step_recovers(last) || !step_counts(last)))
		last--;
	put_off(off, sizeof off, job, m);
	job_emptied(empty, sizeof empty, job, m);
	job_sum(sum, sizeof sum, job);
	if (sum[0] == '\0')
		put_count(sum, sizeof sum, job);
	/* "could not migrate web1 from a to b" needs no title. */
	if (worst != NULL && worst->outcome != NULL && sum[0] == '\0' &&
	    job_outcome_names(worst->outcome, title))
		snprintf(out, JOBS_TEXT, "%s", worst->outcome);
	else if (job->state == JOB_FAILED && why != NULL &&
	    (worst == NULL || sum[0] != '\0'))
		snprintf(out, JOBS_TEXT, "%s: %s%s%s%s%s", title, off,
		    off[0] != '\0' ? "; " : "", why, sum[0] != '\0' ? "; " : "",
		    sum);
	else if (worst != NULL && (job->nsteps > 1 || worst->outcome == NULL ||
	    worst->state == STEP_SKIPPED))
		snprintf(out, JOBS_TEXT, "%s: %s%s%s%s%s", title, off,
		    off[0] != '\0' ? "; " : "", sum,
		    sum[0] != '\0' ? "; " : "", worst->outcome != NULL ?
		    worst->outcome : job_state_name(job->state));
	else if (worst == NULL && (empty[0] != '\0' || sum[0] != '\0'))
		snprintf(out, JOBS_TEXT, "%s: %s%s%s", title, empty,
		    empty[0] != '\0' && sum[0] != '\0' ? "; " : "", sum);
	else if (job->state != JOB_DONE && worst == NULL)
		snprintf(out, JOBS_TEXT, "%s: its steps are done", title);
	else if (last != NULL && says_it_all(job, last))
		snprintf(out, JOBS_TEXT, "%s", last->outcome);
	else
		job_success(out, JOBS_TEXT, job);
}

/* The outcome of a job of one step says so already. */
static void
add_killed(char *out, const struct job *job)
{
	size_t used = strlen(out);
	char names[256];

	if (job->nsteps > 1 && job_killed(names, sizeof names, job) > 0)
		snprintf(out + used, JOBS_TEXT - used, "; %s had to be killed",
		    names);
}

static void
add_canceller(char *out, const struct job *job)
{
	const int64_t ms = cancel_postponement_ms(job);
	const size_t used = strlen(out);
	char age[UNITS_TEXT];

	if (job->cancelled_by == NULL || job->state == JOB_DONE)
		return;
	snprintf(out + used, JOBS_TEXT - used, "; cancelled by %s%s%s",
	    job->cancelled_by, ms > 0 ? ", and postponed for " : "",
	    ms > 0 ? units_text_age(age, ms) : "");
}

static enum note_level
job_level(const struct job *job)
{
	return job->state == JOB_DONE && !job->partly ? NOTE_INFO :
	    job->state == JOB_UNKNOWN ? NOTE_ALARM : NOTE_WARNING;
}

/* The first step, when all are on one host; else none. */
static size_t
common_host(const struct job *job)
{
	for (size_t i = 1; i < job->nsteps; i++)
		if (job->steps[i].plan.req.host != job->steps[0].plan.req.host)
			return job->nsteps;
	return 0;
}

/* A round has a verdict if it had to compare a whole disk. */
static bool
is_news(const struct job *job)
{
	return job->state != JOB_DONE || job->nsteps == 0 ||
	    job->steps->verdict != NULL ||
	    !purpose_is_quiet(&job->steps->plan.req,
	    &job->steps[job->nsteps - 1].plan.req);
}

void
jobs_turn_end(struct jobs *j, struct jobs_node *n, const struct jobs_turn *t)
{
	enum job_state was = n->job->state, s;
	char text[JOBS_TEXT];

	if (mono_reached(n->write_at, t->now)) {
		n->write_at = MONO_NEVER;
		jobs_write(j, n, 0, was == JOB_NOTING ? RECORD_JOB : RECORD_END);
	}
	mono_lower(t->deadline, n->write_at);
	if (was == JOB_NOTING || was == JOB_REFUSED)
		return;
	s = state_of(j, n);
	if (s != was && n->job->ended_ms == 0)
		n->arrivals = arrivals_text(j, n->job, t->m);
	if (s == JOB_DONE && n->arrivals != NULL && !n->job->partly)
		s = JOB_FAILED;
	if (s == was)
		return;
	n->job->state = s;
	if (n->job->ended_ms == 0)
		n->job->ended_ms = t->wall_ms;
	put_outcome(text, n->job, n->arrivals, t->m);
	add_killed(text, n->job);
	add_canceller(text, n->job);
	if (n->arrivals != NULL && strstr(text, n->arrivals) == NULL) {
		size_t used = strlen(text);

		snprintf(text + used, sizeof text - used, "; %s", n->arrivals);
	}
	x_replace(&n->job->outcome, text);
	jobs_drop_settings(&n->settings);
	n->writes = 0;
	jobs_write(j, n, 0, RECORD_END);
	/* From any other state, it has been told. */
	if ((was == JOB_RUNNING || was == JOB_PAUSED) && is_news(n->job))
		jobs_tell(j, n, common_host(n->job), job_level(n->job), text);
	j->generation++;
}

void
jobs_end_written(struct jobs *j, struct jobs_node *n, const char *error,
    struct mono now)
{
	char text[JOBS_TEXT];

	if (error == NULL)
		return;
	if (++n->writes < JOBS_WRITE_AGAIN) {
		n->write_at = mono_add_ms(now,
		    (int64_t)JOBS_PAUSE_MS * 5 * n->writes);
		return;
	}
	snprintf(text, sizeof text, "the journal lacks the end of a job (%s): "
	    "%s", error, n->job->outcome);
	jobs_tell(j, n, 0, NOTE_ALARM, text);
}
