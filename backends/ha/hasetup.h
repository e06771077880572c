#ifndef BACKENDS_HASETUP_H
#define BACKENDS_HASETUP_H

#include "backends/step/taskrun.h"

/* One "part" of ha enable, ha disable or ha sync, or of a change of hosts: see
 * haplan.c and haleave.c in core/hosts. */
taskrun_step hasetup_step;

/* Lets "peer" take guard and update the step's host, with each "word" as an
 * option. */
taskrun_step hasetup_step_hand_over;

#endif
