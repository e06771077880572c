#ifndef BACKENDS_STORESETUP_H
#define BACKENDS_STORESETUP_H

#include "backends/step/taskrun.h"

/* The parts of the step host_setup that core/hosts/hoststore.h plans. Both work
 * on the volume `path`. */
int storesetup_format(struct taskrun *t, struct err *err);
int storesetup_mount(struct taskrun *t, struct err *err);

#endif
