#ifndef BACKENDS_HAUNITS_H
#define BACKENDS_HAUNITS_H

#include "backends/step/taskrun.h"

/* Gives the step's host the systemd units and Pacemaker's agents. */
taskrun_step haunits_install;

#endif
