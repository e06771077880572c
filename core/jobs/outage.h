/* An outage is a job's shutdown of a VM that the same job is to start again. */
#ifndef CORE_OUTAGE_H
#define CORE_OUTAGE_H

#include "core/jobs/jobs.h"

enum outage_state {
	OUTAGE_AVOIDED, /* the VM was not shut down, or is meant to stay off */
	OUTAGE_OPEN,    /* its steps are not over */
	OUTAGE_ENDED,   /* it runs again, as planned */
	OUTAGE_FAILED,  /* it was shut down, or may have been, and did not start
			 */
};

/* The start that follows the shutdown at that step; or SIZE_MAX. */
size_t outage_start(const struct job *job, size_t shutdown);
enum outage_state outage_state(const struct job *job, size_t shutdown);

/* Whether the operator has stopped the VM since that shutdown, which is
 * possible while no process has the job. The job then owes no start. */
bool
outage_is_waived(const struct job *job, size_t shutdown, const struct model *m);

/* Whether a rollback or an overwrite has certainly not changed its disk. */
bool step_left_untouched(const struct job_step *s);
/* Whether the VM starts again if the job is cancelled. That holds for a backup,
 * and for a rollback that has changed nothing. */
bool outage_survives_cancel(const struct job *job, size_t shutdown);

/* A job takes one VM through its outage before it begins the others. For a step
 * that would begin an outage, this returns the state of the first earlier one
 * that was not avoided, and its shutdown. For any other step, OUTAGE_AVOIDED.
 */
enum outage_state
outage_trial(size_t *shutdown, const struct job *job, size_t step);

#endif
