#ifndef CORE_JOBS_DIFFERENCE_H
#define CORE_JOBS_DIFFERENCE_H

#include "core/jobs/jobs.h"
#include "core/model/notice.h"

/* Writes what a step's outcome means for core/model/difference.h. */
void jobs_difference_notices(const struct job_effect *e, const struct model *m,
    const struct notice_sink *to);

#endif
