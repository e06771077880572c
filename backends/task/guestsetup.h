#ifndef BACKENDS_GUESTSETUP_H
#define BACKENDS_GUESTSETUP_H

#include "backends/task/taskrun.h"

/* Edits the image's root file system if `setup` is debian, opensuse or import.
 * Uses the arguments name, uuid, address, gateway, dns and swap. `keys` are
 * lines for root's authorized_keys, or "". */
int guestsetup_apply(struct taskrun *t, const char *image, const char *keys,
    struct err *err);

#endif
