#ifndef BACKENDS_DRBD_H
#define BACKENDS_DRBD_H

#include "backends/pool/hostcall.h"

/* The other host of the pair; NULL unless the path is in a DRBD pool that this
 * step may change. */
const char *drbd_partner(struct taskrun *t, const char *host, const char *path);
/* As volume_change, under its lock. */
int drbd_change(struct taskrun *t, const char *host, const char *const *words,
    struct hostcall_how how, struct err *err);

#endif
