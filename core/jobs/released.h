#ifndef CORE_RELEASED_H
#define CORE_RELEASED_H

#include "core/jobs/jobs.h"

/* For a job that was taken over, and may be from an earlier version. */

/* As purpose_of. */
unsigned released_purpose(const char *title);
/* Fills the fields of a result that has only its words. */
void released_result(struct job_step *s);

#endif
