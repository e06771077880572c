/* Jobs and steps in few words and in colours, for every screen that tells of
 * them. See jobsview.h. */
#include <stdio.h>
#include <string.h>

#include "core/base/units.h"
#include "core/commands/taskstep.h"
#include "core/model/model.h"
#include "core/planner/goal.h"
#include "tui/views/jobsview.h"

static bool
is_going(enum step_state s)
{
	return s == STEP_NOTING || s == STEP_RUNNING || s == STEP_UNHEARD ||
	    s == STEP_SETTLING || s == STEP_ENDING;
}

/* What a step takes, about, ms. One that looks around, or lets a VM run that is
 * made, is over at once; one that waits until VMs are ready tells that by
 * itself. */
static int64_t
weight(const struct job_step *s)
{
	enum { MIGRATE_MS = 60000, STOP_MS = 20000, START_MS = 10000,
		FENCE_MS = 10000, COPY_MS = 30000, TASK_MS = 2000 };
	const struct taskstep *task = taskstep_of(&s->plan.req);

	switch ((unsigned)s->plan.req.op) {
	case REQ_MIGRATE:
		return s->plan.ms > 0 ? s->plan.ms : MIGRATE_MS;
	case REQ_SHUTDOWN:
	case REQ_REBOOT:
	case REQ_SAVE:
	case REQ_DUMP_CORE:
		return STOP_MS;
	case REQ_START:
	case REQ_RESTORE:
		return START_MS;
	case REQ_FENCE:
		return FENCE_MS;
	case REQ_TASK:
		if (step_recovers(s))
			return 0;
		return s->plan.ms > 0 ? s->plan.ms :
		    task->slow && !task->urgent && !task->round ?
		    COPY_MS : TASK_MS;
	}
	return 0;
}

/* A task without an estimate or a meter that is over sooner than guessed was not
 * that much work. */
static int64_t
share(const struct job_step *s)
{
	int64_t w = weight(s), took = s->ended_ms - s->began_ms;

	if (s->state == STEP_SKIPPED)
		return 0;
	if (s->plan.req.op != REQ_TASK || s->plan.ms > 0 || s->reached_pm > 0 ||
	    !step_over(s) || s->began_ms == 0 || took < 0)
		return w;
	return took < w ? took : w;
}

/* How far all of it is, per mille; -1: nobody knows. It never goes back: what was
 * skipped counts for nothing. */
int
job_progress_pm(const struct job *job)
{
	int64_t done = 0, all = 0;

	for (size_t i = 0; i < job->nsteps; i++) {
		const struct job_step *s = &job->steps[i];
		int64_t w = share(s);

		all += w;
		if (step_over(s) || s->state == STEP_ENDING)
			done += w;
		else /* its figure leaves out the last round, and the check */
			done += w * s->reached_pm / 1000 * 9 / 10;
	}
	if (done == 0)
		return -1;
	return done < all ? (int)(done * 1000 / all) : 999; /* it is not over */
}

/* It has looked around at most, and something else must end first. */
static bool
job_waits(const struct job *job)
{
	for (size_t i = 0; i < job->nsteps; i++)
		if (is_going(job->steps[i].state) ||
		    (step_over(&job->steps[i]) &&
		    weight(&job->steps[i]) > 0))
			return false;
	return true;
}

void
step_words(char *out, size_t size, const struct job_step *s)
{
	const char *name = step_state_name(s->state);
	char round[24] = "", rate[32] = "", speed[UNITS_TEXT];

	if (s->round > 0)
		snprintf(round, sizeof round, ", round %d", s->round);
	if (s->kb_s > 0)
		snprintf(rate, sizeof rate, ", %.8s/s",
		    units_memory(speed, s->kb_s));
	if (s->state == STEP_RUNNING && s->progress_pm >= 0)
		snprintf(out, size, "%s %d %%%s%s", name, s->progress_pm / 10,
		    round, rate);
	else
		snprintf(out, size, "%s", name);
}

/* Why a step has not begun for a while, or stands still; or NULL. */
static const char *
held_up_by(const struct job *job)
{
	for (size_t i = 0; i < job->nsteps && !job_over(job); i++)
		if ((job->steps[i].state == STEP_WAITING ||
		    job->steps[i].state == STEP_RUNNING) &&
		    job->steps[i].awaits != NULL)
			return job->steps[i].awaits;
	return NULL;
}

void
job_awaits(char *out, size_t size, const struct job *job, int64_t wall_ms)
{
	const char *why = held_up_by(job);
	const struct job_step *s = job_over(job) ? NULL : job_awaited(job);
	int64_t ms = s != NULL && s->began_ms > 0 ? wall_ms - s->began_ms : 0;

	out[0] = '\0';
	if (s != NULL)
		snprintf(out, size, "%lld of %lld s for %s",
		    (long long)(ms > 0 ? ms / 1000 : 0),
		    (long long)s->plan.req.value,
		    s->plan.req.arg != NULL ? s->plan.req.arg : "VMs");
	else if (why != NULL)
		snprintf(out, size, "because %s", why);
}

void
job_words(char *out, size_t size, const struct job *job)
{
	int pm = job_progress_pm(job);

	if (job->cancelling && !job_over(job))
		snprintf(out, size, "cancelling");
	else if (job->state == JOB_DONE && job->partly)
		snprintf(out, size, "partly done");
	else if (job->state == JOB_RUNNING && pm >= 0)
		snprintf(out, size, "%s %d %%", job_state_name(job->state),
		    pm / 10);
	else
		snprintf(out, size, "%s", job->state == JOB_RUNNING &&
		    job_waits(job) ? "waiting" : job_state_name(job->state));
}

enum style
job_style(const struct job *job)
{
	switch (job->state) {
	case JOB_NOTING:
	case JOB_RUNNING:
		return STYLE_BUSY;
	case JOB_PAUSED:
		return STYLE_WARN;
	case JOB_DONE:
		return job->partly ? STYLE_WARN : STYLE_GOOD;
	case JOB_FAILED:
	case JOB_REFUSED:
		return STYLE_ALARM;
	case JOB_UNKNOWN:
		return STYLE_WARN;
	case JOB_CANCELLED:
	case JOB_STATES:
		break;
	}
	return STYLE_FAINT;
}

enum style
step_style(enum step_state s)
{
	switch (s) {
	case STEP_DONE:
		return STYLE_GOOD;
	case STEP_FAILED:
		return STYLE_ALARM;
	case STEP_UNHEARD:
	case STEP_UNKNOWN:
		return STYLE_WARN;
	case STEP_NOTING:
	case STEP_RUNNING:
	case STEP_SETTLING:
	case STEP_ENDING:
		return STYLE_BUSY;
	case STEP_WAITING:
	case STEP_SKIPPED:
	case STEP_STATES:
		break;
	}
	return STYLE_FAINT;
}

/* What is being done, by the step that is about it now; and a shorter word where
 * more has to be said in the nine columns of a state. */
static const struct {
	const char *doing, *brief;
} words[REQ_OPS] = {
	[REQ_START] = { "starting", "start" },
	[REQ_RESTORE] = { "restoring", "load" },
	[REQ_RELEASE] = { "starting", "start" },
	[REQ_SHUTDOWN] = { "stopping", "stop" },
	[REQ_REBOOT] = { "rebooting", "reboot" },
	[REQ_DESTROY] = { "killing", "kill" },
	[REQ_SAVE] = { "saving", "save" },
	[REQ_MIGRATE] = { "moving", "move" },
	[REQ_DUMP_CORE] = { "dumping", "dump" },
};

bool
jobs_vm_words(const struct frame *f, const struct vm *vm, char *out,
    size_t size)
{
	const struct job_step *s;
	const struct job *job;
	size_t step = 0;
	enum request_op op;

	/* Other times had other jobs. */
	if (f->jobs == NULL || f->ui->time.mode != TIME_NOW)
		return false;
	job = jobs_of_vm(f->jobs, vm->cluster, &vm->uuid, vm->name, &step);
	if (job == NULL)
		return false;
	s = &job->steps[step];
	op = s->plan.req.op;
	if (s->state == STEP_WAITING && op != REQ_RELEASE)
		snprintf(out, size, job->goal != NULL &&
		    job->goal->kind == REORG_DOWN && op != REQ_SHUTDOWN &&
		    op != REQ_MIGRATE ? "starting" : "queued");
	else if (s->state == STEP_UNHEARD)
		snprintf(out, size, "%s?", words[op].brief != NULL ?
		    words[op].brief : "working");
	else if (s->progress_pm >= 0 && words[op].brief != NULL)
		snprintf(out, size, "%s %d%%", words[op].brief,
		    s->progress_pm / 10);
	else
		snprintf(out, size, "%s", words[op].doing != NULL ?
		    words[op].doing : "working");
	return true;
}
