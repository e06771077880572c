#ifndef BACKENDS_HAROSTER_H
#define BACKENDS_HAROSTER_H

#include "backends/step/taskrun.h"

/* The list of hosts in the hosts' own settings, from any machine. */

/* Fills *theirs, which is initialised, from guard's host, or else from the one
 * with the newest journal. */
int
haroster_fetch(struct conf *theirs, const struct conf *conf, struct err *err);

/* Adds each "peer" to the settings of the step's host, and gives those to all.
 * That is undone unless all hosts reach each other's fence devices. */
taskrun_step haroster_step_admit;
/* That test, on the step's host. */
taskrun_step haroster_step_check;

#endif
