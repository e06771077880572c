#ifndef CORE_JOB_TELL_H
#define CORE_JOB_TELL_H

#include "core/jobs/jobs.h"

/* Whether a finished step's outcome adds to its description: "web1 runs on
 * alpha" does, "done" does not. Neither does the paused first half of a start.
 */
bool job_step_has_result(const struct job *job, size_t step);

/* Whether a step can take long, so that progress announces it when it begins.
 */
bool job_step_is_long(const struct job_step *s);

/* What a job without a failure did: "Backed up web1: 8.0G in 41 s". */
void job_success(char *out, size_t size, const struct job *job);

/* The frame of an outcome. It is taken apart only so as to show nothing twice.
 */
#define JOB_COULD_NOT "could not "
#define JOB_GAVE_UP   "cancelled: "
#define JOB_NO_NEWS   ": done"

bool job_outcome_names(const char *outcome, const char *title);
/* The WHY of "could not TITLE: WHY" or "TITLE: WHY"; else the whole outcome. */
const char *job_why(const char *title, const char *outcome);

#endif
