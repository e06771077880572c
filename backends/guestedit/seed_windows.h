#ifndef BACKENDS_SEED_WINDOWS_H
#define BACKENDS_SEED_WINDOWS_H

#include "core/network/netspec.h"

/* Appends unattend.xml. The name must need no escaping. */
void seed_windows_answers(struct buf *out, const char *name,
    const struct netspec *net);

#endif
