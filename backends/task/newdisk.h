#ifndef BACKENDS_NEWDISK_H
#define BACKENDS_NEWDISK_H

#include "backends/step/taskrun.h"

/* A recovery step. It removes the volume that the task renamed from
 * `scratch_path` to `path`, unless the file `definition` on `defined_on` names
 * it. */
taskrun_step newdisk_step_discard;

#endif
