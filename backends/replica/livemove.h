#ifndef BACKENDS_LIVEMOVE_H
#define BACKENDS_LIVEMOVE_H

#include "backends/step/taskrun.h"

/* Migrates the domain `domid` from `source` to `target`, once its disks are
 * mirrored. An error other than ERR_UNKNOWN means that the guest has not left.
 */
taskrun_step livemove_step;

#endif
