#ifndef CORE_XEN_DEFIDENTITY_H
#define CORE_XEN_DEFIDENTITY_H

#include "core/base/arena.h"
#include "core/base/buf.h"
#include "core/xen/defs.h"

/* Whether they define different VMs. Without two UUIDs, the MAC addresses
 * decide, which xen-tools makes at random. */
bool def_is_other_vm(const struct def *a, const struct def *b);

/* Appends all that this compares, as one line: "UUID MAC...". */
void def_put_identity(struct buf *out, const struct def *d);
/* Reads that into a definition that has nothing else. False: it has no UUID. */
bool def_read_identity(struct def *d, struct arena *mem, const char *text);

#endif
