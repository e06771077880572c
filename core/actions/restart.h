#ifndef XENDECK_RESTART_H
#define XENDECK_RESTART_H

#include "core/actions/action.h"

/* Stops the VM, by force after a minute, and starts it on the same host. This
 * also works for a guest that hangs, has crashed or is gone. */
int restart_plan(struct plan *p, const struct vm *vm, const struct model *m,
    struct err *err);

#endif
