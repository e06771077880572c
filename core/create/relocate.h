#ifndef CORE_CREATE_RELOCATE_H
#define CORE_CREATE_RELOCATE_H

#include "core/create/newvm.h"

/* Moves n->moved with its disks to n->host and n->pool_name, in any cluster.
 * The old disks are set aside. The caller frees n. */
int relocate_plan(struct plan *p, struct newvm *n, const struct model *m,
    struct err *err);

#endif
