/* What went well, in words. jobs_text.c has the outcomes of single steps. */
#include "core/jobs/job_tell.h"

#include <stdio.h>
#include <string.h>

#include "core/base/units.h"
#include "core/commands/taskstep.h"
#include "core/jobs/jobs_priv.h"
#include "core/planner/reorg.h"

static bool
is_released_later(const struct job *job, size_t step)
{
	for (size_t i = step + 1; i < job->nsteps; i++)
		if (job->steps[i].plan.req.op == REQ_RELEASE &&
		    jobs_same_vm(&job->steps[i].plan.req,
			&job->steps[step].plan.req))
			return true;
	return false;
}

static bool
ends_with(const char *s, const char *end)
{
	size_t n = strlen(s), length = strlen(end);

	return n >= length && strcmp(s + n - length, end) == 0;
}

bool
job_step_has_result(const struct job *job, size_t step)
{
	const struct job_step *s = &job->steps[step];
	enum request_op op = s->plan.req.op;

	if (s->outcome == NULL)
		return false;
	if (s->state != STEP_DONE)
		return true;
	if (op == REQ_START || op == REQ_RESTORE)
		return !is_released_later(job, step);
	return op != REQ_PROBE && !ends_with(s->outcome, JOB_NO_NEWS);
}

bool
job_outcome_names(const char *outcome, const char *title)
{
	return strstr(outcome, title) != NULL;
}

const char *
job_why(const char *title, const char *outcome)
{
	static const char *const before[] = { JOB_COULD_NOT, JOB_GAVE_UP };
	const char *rest = outcome;
	size_t n = strlen(title);

	for (size_t i = 0; i < sizeof before / sizeof before[0]; i++)
		if (strncmp(outcome, before[i], strlen(before[i])) == 0)
			rest = outcome + strlen(before[i]);
	return strncmp(rest, title, n) == 0 &&
		(strncmp(rest + n, ": ", 2) == 0 ||
		    strncmp(rest + n, "; ", 2) == 0) ?
	    rest + n + 2 :
	    outcome;
}

bool
job_step_is_long(const struct job_step *s)
{
	static const bool ops[REQ_OPS] = { [REQ_START] = true,
		[REQ_RESTORE] = true,
		[REQ_SHUTDOWN] = true,
		[REQ_REBOOT] = true,
		[REQ_RESUME] = true,
		[REQ_SAVE] = true,
		[REQ_DUMP_CORE] = true,
		[REQ_MIGRATE] = true,
		[REQ_READY] = true,
		[REQ_CONNECT] = true,
		[REQ_PACEMAKER] = true,
		[REQ_FENCE] = true };
	const struct request *r = &s->plan.req;

	return taskstep_of(r)->slow || ops[r->op];
}

/* A title begins with a verb in the imperative. */
static const char *const past[][2] = {
	{ "add ", "Added " },
	{ "back up ", "Backed up " },
	{ "balance ", "Balanced " },
	{ "change ", "Changed " },
	{ "clone ", "Cloned " },
	{ "copy ", "Copied " },
	{ "create ", "Created " },
	{ "delete ", "Deleted " },
	{ "disable ", "Disabled " },
	{ "enable ", "Enabled " },
	{ "give up ", "Gave up " },
	{ "grow ", "Grew " },
	{ "kill ", "Killed " },
	{ "migrate ", "Migrated " },
	{ "move ", "Moved " },
	{ "pause ", "Paused " },
	{ "prune ", "Pruned " },
	{ "purge ", "Purged " },
	{ "reboot ", "Rebooted " },
	{ "recover ", "Recovered " },
	{ "remove the host ", "Removed the host " },
	{ "rename ", "Renamed " },
	{ "repair ", "Repaired " },
	{ "replicate ", "Replicated " },
	{ "restart ", "Restarted " },
	{ "restore ", "Restored " },
	{ "rewind ", "Rewound " },
	{ "roll ", "Rolled " },
	{ "save ", "Saved " },
	{ "set ", "Set " },
	{ "shrink ", "Shrank " },
	{ "shut ", "Shut " },
	{ "silence ", "Silenced " },
	{ "snapshot ", "Took a snapshot of " },
	{ "start ", "Started " },
	{ "test ", "Tested " },
	{ "undelete ", "Undeleted " },
	{ "unpause ", "Unpaused " },
	{ "unsilence ", "Ended the silence of " },
	{ "update ", "Updated " },
	{ "verify ", "Verified " },
	{ "write ", "Wrote " },
};

/* The size of the disks that it stored; 0 unless all sizes are known. */
static int64_t
stored_kb(const struct job *job)
{
	int64_t kb = 0;

	for (size_t i = 0; i < job->nsteps; i++) {
		const struct request *r = &job->steps[i].plan.req;
		int64_t size;

		if (taskstep_of(r)->id != TASKSTEP_STORE)
			continue;
		size = STEP_NUMBER(r->body, backup.size_kb);
		if (size <= 0 || size > INT64_MAX - kb)
			return 0;
		kb += size;
	}
	return kb;
}

void
job_success(char *out, size_t size, const struct job *job)
{
	const char *title = job->title != NULL ? job->title : "job";
	char took[REORG_TIME], stored[UNITS_TEXT] = "";
	int64_t kb = stored_kb(job), ms = job->ended_ms - job->made_ms;

	reorg_time_text(took, ms > 0 ? ms : 1);
	if (kb > 0)
		units_text_kb(stored, kb);
	for (size_t i = 0; i < sizeof past / sizeof past[0]; i++) {
		size_t n = strlen(past[i][0]);

		if (strncmp(title, past[i][0], n) != 0)
			continue;
		snprintf(out, size, "%s%s%s%s in %s", past[i][1], title + n,
		    kb > 0 ? ": " : "", stored, took);
		return;
	}
	snprintf(out, size, "%s: %s in %s", title, kb > 0 ? stored : "done",
	    took);
}
