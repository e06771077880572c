#ifndef BACKENDS_REPLICA_STEPS_H
#define BACKENDS_REPLICA_STEPS_H

#include "backends/step/taskrun.h"

/* core/pools/replicate.c writes their arguments. */

taskrun_step replica_step_round;
taskrun_step replica_step_promote, replica_step_demote, replica_step_drop;

#endif
