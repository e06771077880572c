#ifndef CORE_REPLICA_DEF_H
#define CORE_REPLICA_DEF_H

#include "core/base/err.h"
#include "core/model/copyrecord.h"
#include "core/xen/defs.h"

/* A VM's definition as its replica can start it, into an empty buffer. Each of
 * the VM's own disks becomes the replica's disk of the same name, else the one
 * that had its place in the replica's definition, or is left out. */
int replica_def_fit(struct buf *out, const char *text,
    const struct copyrecord *replica, struct err *err);

/* Those of `disks` that the definition names, in the arena. */
struct copyrecord_list replica_def_disks(struct arena *a, const char *text,
    const struct copyrecord_list *disks);

#endif
