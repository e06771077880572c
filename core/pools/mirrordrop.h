#ifndef CORE_MIRRORDROP_H
#define CORE_MIRRORDROP_H

#include "core/pools/pool.h"

/* The side that goes when a mirror ends. It is set aside with its snapshots, as
 * a deleted VM is. These need the inventory. */

/* The path that the LV below a side has without the mirror. Returns out. */
const char *
mirrordrop_plain_path(char out[DISK_PATH_MAX], const struct volume *side);

/* The arguments for the host's side of the disks in that definition. */
void mirrordrop_put(struct buf *args, const struct vm *vm, const struct def *d,
    uint32_t host, const struct model *m);

/* Whether the host was away when the mirror ended, and is back. */
bool
mirrordrop_is_due(const struct vm *vm, uint32_t host, const struct model *m);

/* Adds the task for such a host. False: it is none. */
bool mirrordrop_plan(struct plan *p, const struct vm *vm, uint32_t host,
    const struct model *m);

#endif
