#ifndef BACKENDS_DRBD_ROLLBACK_H
#define BACKENDS_DRBD_ROLLBACK_H

#include "backends/step/taskrun.h"

/* The step `rollback` for a mirror. `back` is a snapshot of its present
 * content, on the same host as `snapshot`. */
int drbd_rollback(struct taskrun *t, struct err *err);
/* Gives the mirror that content again, if the task has begun to write to it. */
int drbd_rollback_undo(struct taskrun *t, const char *host, const char *path,
    struct err *err);

#endif
