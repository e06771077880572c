#ifndef BACKENDS_SNAPSHOTS_H
#define BACKENDS_SNAPSHOTS_H

#include "backends/step/taskrun.h"

/* The snapshots of a running VM's disks, for its backup or a clone. */

/* Freezes the guest, takes each `snap` of its `snap_of`, and thaws it. */
taskrun_step snapshots_step_take;
/* Unpauses and thaws the guest, if that step has left it otherwise. */
taskrun_step snapshots_step_resume;

/* Whether what the backup has read is still of one instant: the snapshots are
 * valid and the domain is the same, or the `idle` disks of a stopped VM are. */
int snapshots_check(struct taskrun *t, struct err *err);
/* As the step, for pairs of a disk and its snapshot, up to a NULL. */
int
snapshots_take(struct taskrun *t, const char *const *pairs, struct err *err);

#endif
