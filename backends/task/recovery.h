#ifndef BACKENDS_RECOVERY_H
#define BACKENDS_RECOVERY_H

#include "backends/step/taskrun.h"

/* The steps that end a task. They decide from what the hosts show now, and may
 * run any number of times, at any later date. */

/* Unless the task's renames are complete, takes them back. */
taskrun_step recovery_step_settle;
/* Removes what only the task ever used. */
taskrun_step recovery_step_clean;
/* Both, for the move that the record on the step's host shows as open. */
taskrun_step recovery_step_arrival;

#endif
