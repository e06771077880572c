#ifndef CORE_HACIB_H
#define CORE_HACIB_H

#include "core/hosts/hastack.h"

/* A <configuration> to merge: one that runs guard, and one that ends it. */
void hacib_write(struct buf *out, const struct hastack *h);
void hacib_write_idle(struct buf *out);

#endif
