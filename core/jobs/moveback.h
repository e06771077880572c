/* The plan that follows a failed job which has shut VMs down. */
#ifndef CORE_MOVEBACK_H
#define CORE_MOVEBACK_H

#include "core/jobs/jobs.h"

/* Each VM that the job has shut down in vain gets its old disks, definition and
 * autostart entry back, and starts on its old host. False if nothing of that is
 * needed and safe. */
bool
moveback_plan(struct plan *p, const struct job *job, const struct model *m);

#endif
