#ifndef CORE_JOBS_VMDELETION_H
#define CORE_JOBS_VMDELETION_H

#include "core/commands/plan.h"

/* Whether the step is a part of its VM's deletion. */
bool vmdeletion_is_step(const struct request *r);
/* Whether the step gives a deleted VM its definition back. */
bool vmdeletion_is_undone_by(const struct request *r);

#endif
