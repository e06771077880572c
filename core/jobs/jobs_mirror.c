/* The last repair and comparison of a mirror, as notices. One with a text
 * raises an alarm. */
#include "core/jobs/jobs_mirror.h"

#include <stdio.h>

#include "core/commands/task.h"

/* A repair may also fail in the set-up of a host. */
static bool
is_in_repair(const struct job *job, const struct request *r)
{
	for (size_t i = 0; i < job->nsteps; i++) {
		const struct request *other = &job->steps[i].plan.req;
		enum taskstep_id id = task_is_same(r, other) ?
		    taskstep_of(other)->id :
		    TASKSTEP_NONE;

		if (id == TASKSTEP_MIRROR_RETURN ||
		    id == TASKSTEP_MIRROR_FILL || id == TASKSTEP_MIRROR_DEFINE)
			return true;
	}
	return false;
}

void
jobs_mirror_notices(const struct job_effect *e, const struct model *m,
    const struct notice_sink *to)
{
	const struct job_step *s = &e->job->steps[e->step];
	const struct request *r = &s->plan.req;
	bool compares = taskstep_of(r)->id == TASKSTEP_MIRROR_VERIFY;
	char vm[TASK_VALUE], text[NOTICE_TEXT] = "";
	struct notice n;

	if (r->op != REQ_TASK || e->record != RECORD_OUTCOME ||
	    s->result == STEP_SKIPPED || e->job->cancelling ||
	    (!compares && !is_in_repair(e->job, r)))
		return;
	if (s->result != STEP_DONE)
		snprintf(text, sizeof text,
		    "the %s of its mirror failed: %.350s",
		    compares ? "comparison" : "repair", s->outcome);
	n = notice_now(m,
	    compares ? NOTICE_MIRROR_VERIFIED : NOTICE_MIRROR_TRIED, r->cluster,
	    STEP_NAME(vm, r->body, vm), text);
	to->put(to->arg, &n);
}
