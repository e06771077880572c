#ifndef CORE_HOSTNEEDS_H
#define CORE_HOSTNEEDS_H

#include "core/base/buf.h"
#include "core/model/model.h"
#include "core/xen/needs.h"

/* Whether a host has the needs of core/xen/needs.h, by its last report. That
 * covers only what its own definitions and replicas name. */

/* Both are false if the host has not reported on the path. */
bool hostneeds_has(const struct model *m, uint32_t host, const char *path);
bool hostneeds_lacks(const struct model *m, uint32_t host, const char *path);

/* The definition that the host would start the VM from, which may be that of
 * its replica; or NULL. */
const struct def *
hostneeds_def(const struct model *m, const struct vm *vm, uint32_t host);

/* A CD that a failover to the host leaves out; or NULL. If patch is not NULL,
 * it gets the change that removes all of them. */
const char *hostneeds_eject(struct buf *patch, const struct model *m,
    const struct vm *vm, uint32_t host);
/* That change for one CD or read-only disk of the definition. */
void hostneeds_leave_out(struct buf *patch, const struct def *d,
    const struct need *n);

#endif
