#ifndef BACKENDS_SEED_H
#define BACKENDS_SEED_H

#include "backends/step/taskrun.h"

/* Writes the ISO image from which a guest takes its identity: for Windows if
 * that is the `setup`, otherwise for cloud-init. Uses the arguments of
 * netspec_get, and name, uuid, swap (its device) and user_data (a file). `keys`
 * are public SSH keys, one a line. */
int seed_make(struct taskrun *t, const char *image, const char *keys,
    struct err *err);

#endif
