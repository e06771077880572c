#ifndef CORE_STORAGE_ASIDE_RETURN_H
#define CORE_STORAGE_ASIDE_RETURN_H

#include "core/storage/aside.h"

/* Adds the task that makes the point the VM's present state. The present disks
 * become a point first. The VM is stopped, or the plan has its shutdown. `told`
 * gets a line for each thing that the operator may not expect. */
int aside_return(struct plan *p, struct buf *told, const struct vm *vm,
    const struct aside_point *point, const struct model *m, struct err *err);

#endif
