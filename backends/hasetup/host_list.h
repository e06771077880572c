#ifndef BACKENDS_HASETUP_HOST_LIST_H
#define BACKENDS_HASETUP_HOST_LIST_H

#include "backends/step/taskrun.h"

/* The list of hosts in the hosts' own settings, from any machine. */

/* Fills *theirs, which is initialised, from guard's host, or else from the one
 * with the newest journal. */
int
host_list_fetch(struct conf *theirs, const struct conf *conf, struct err *err);

/* Adds each "peer" to the settings of the step's host, and gives those to all.
 * That is undone unless all hosts reach each other's fence devices. */
taskrun_step host_list_step_admit;
/* That test, on the step's host. */
taskrun_step host_list_step_check;

#endif
