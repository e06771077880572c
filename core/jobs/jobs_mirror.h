#ifndef CORE_JOBS_MIRROR_H
#define CORE_JOBS_MIRROR_H

#include "core/jobs/jobs.h"
#include "core/model/notice.h"

void jobs_mirror_notices(const struct job_effect *e, const struct model *m,
    const struct notice_sink *to);

#endif
