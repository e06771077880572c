#ifndef BACKENDS_MIRROREND_H
#define BACKENDS_MIRROREND_H

#include "backends/step/taskrun.h"

/* Finishes the end of a mirror, if the task has begun to change the side that
 * stays. */
int mirrorend_settle(struct taskrun *t, struct err *err);
/* Sets aside a side that the target has only half given up. No listing shows
 * that. */
int mirrorend_clean(struct taskrun *t, struct err *err);

#endif
