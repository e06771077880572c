#ifndef BACKENDS_STOREROOM_H
#define BACKENDS_STOREROOM_H

#include "backends/step/taskrun.h"

/* Fails if the step's backup store lies in a pool or on a system disk that has
 * reached its reserve, or if its host cannot tell. The reason of the first is
 * BECAUSE_IN_RESERVE. */
int storeroom_check(struct taskrun *t, struct err *err);

#endif
