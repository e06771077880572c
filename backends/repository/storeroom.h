#ifndef BACKENDS_STOREROOM_H
#define BACKENDS_STOREROOM_H

#include "backends/step/taskrun.h"

/* Fails if the step's backup store, or borg's large caches, lie in a pool or on
 * a system disk that has reached its reserve, or if the store's host cannot
 * tell. The reason of the first is BECAUSE_IN_RESERVE. */
int storeroom_check(struct taskrun *t, struct err *err);
/* Whether that is known to hold for the store itself. */
bool storeroom_is_in_reserve(struct taskrun *t);

#endif
