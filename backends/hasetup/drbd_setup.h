#ifndef BACKENDS_HASETUP_DRBD_SETUP_H
#define BACKENDS_HASETUP_DRBD_SETUP_H

#include "backends/step/taskrun.h"

/* Parts of hasetup_step: see core/pools/mirrorhost.h. */
int drbd_setup_step_set_up(struct taskrun *t, struct err *err);
int drbd_setup_step_fence(struct taskrun *t, struct err *err);
/* For ha disable: takes the fencing out of the host's resources. */
int drbd_setup_step_unfence(struct taskrun *t, struct err *err);

#endif
