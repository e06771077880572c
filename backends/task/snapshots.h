#ifndef BACKENDS_SNAPSHOTS_H
#define BACKENDS_SNAPSHOTS_H

#include "backends/task/taskrun.h"

/* -1 unless what the backup reads has stayed as it was when it began. */
int snapshots_check(struct taskrun *t, struct err *err);

#endif
