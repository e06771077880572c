#ifndef BACKENDS_SERVERSETUP_H
#define BACKENDS_SERVERSETUP_H

#include "backends/step/taskrun.h"

/* Sets up one part of core/hosts/provision.h, unless the host has it. */
taskrun_step serversetup_step;

#endif
