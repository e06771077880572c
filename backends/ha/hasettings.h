#ifndef BACKENDS_HASETTINGS_H
#define BACKENDS_HASETTINGS_H

#include "backends/step/taskrun.h"

/* The steps that give every host the same settings. */

/* This machine's, with its journal's standing decisions. */
taskrun_step hasettings_step_send;
/* Those of the other hosts, to a host that has none. */
taskrun_step hasettings_step_complete;
/* Those of the step's host. */
taskrun_step hasettings_step_choose;

#endif
