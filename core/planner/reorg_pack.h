#ifndef CORE_REORG_PACK_H
#define CORE_REORG_PACK_H

#include "core/base/buf.h"
#include "core/planner/reorg.h"

/* A plan as bytes, for the same program: from the process that makes it to the one
 * that shows it. Both have the same fleet. */

int reorg_pack(struct buf *out, const struct reorg *r);
/* false: these are none, and *r is empty. */
bool reorg_unpack(struct reorg *r, const void *data, size_t n);

#endif
