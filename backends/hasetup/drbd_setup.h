#ifndef BACKENDS_HAMIRROR_H
#define BACKENDS_HAMIRROR_H

#include "backends/step/taskrun.h"

/* Parts of hasetup_step: see core/pools/mirrorhost.h. */
int hamirror_step_set_up(struct taskrun *t, struct err *err);
int hamirror_step_fence(struct taskrun *t, struct err *err);
/* For ha disable: takes the fencing out of the host's resources. */
int hamirror_step_unfence(struct taskrun *t, struct err *err);

#endif
