/* The tasks that give a VM its old disks and definitions back, after a job has
 * replaced them in vain. */
#ifndef CORE_DISKRETURN_H
#define CORE_DISKRETURN_H

#include "core/jobs/jobs.h"
#include "core/xen/diskspec.h"

/* For the outage that began at that step, and whose start has certainly not let
 * the guest run. Adds what is needed, which may be nothing. False, and adds
 * nothing, if the old state cannot be had or is in doubt.
 *
 * `definition` gets the path of the VM's file on its old host if that comes
 * back, else "". */
bool diskreturn_plan(struct plan *p, char definition[DISK_PATH_MAX],
    const struct job *job, size_t shutdown, const struct model *m);

#endif
