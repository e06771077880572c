#ifndef CORE_JOBS_LOST_H
#define CORE_JOBS_LOST_H

#include "core/jobs/jobs.h"

/* For a job that is over: records the VMs that it was to start again, and that
 * the loss of a host has kept off. A failover then starts them. */
void jobs_lost_note(const struct job *job, const struct model *m,
    const struct notice_sink *to);

#endif
