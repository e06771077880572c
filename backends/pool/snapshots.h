#ifndef BACKENDS_SNAPSHOTS_H
#define BACKENDS_SNAPSHOTS_H

#include "backends/step/taskrun.h"

/* The snapshots of a running VM's disks, for its backup or a clone. */

/* As the step, for pairs of a disk and its snapshot, up to a NULL. */
int
snapshots_take(struct taskrun *t, const char *const *pairs, struct err *err);

#endif
