#ifndef CORE_PURPOSE_H
#define CORE_PURPOSE_H

#include "core/jobs/jobs.h"

/* Why guard has started a job: a REQUEST_FOR_ flag, or 0. */
void purpose_set(struct plan *p, unsigned purpose);
unsigned purpose_of(const struct job *job);

#endif
