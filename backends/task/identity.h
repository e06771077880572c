#ifndef BACKENDS_IDENTITY_H
#define BACKENDS_IDENTITY_H

#include "backends/step/taskrun.h"

/* Makes the clone `path` of a Linux root disk a machine of its own: host name,
 * machine ID, SSH host keys and network. With `optional`, a guest that cannot
 * be edited stays a plain copy, and the step reports that. */
taskrun_step identity_step;

#endif
