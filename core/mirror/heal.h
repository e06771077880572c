#ifndef CORE_MIRROR_HEAL_H
#define CORE_MIRROR_HEAL_H

#include "core/commands/plan.h"
#include "core/model/mirror.h"

/* Plans that keep a VM's mirror whole, for guard and for replicate. */

/* Whether a side or the definition is missing, or a side will not come back by
 * itself; and the hosts that this takes are reachable. */
bool mirrorheal_is_needed(const struct vm *vm, const struct model *m);
/* For such a VM, with a fresh inventory. */
int mirrorheal_plan(struct plan *p, const struct vm *vm, const struct model *m,
    struct err *err);

/* Reconnects each resync that makes no progress while its step watches. */
int mirrorheal_plan_resync(struct plan *p, const struct vm *vm,
    const struct model *m, struct err *err);

/* Compares the sides, and repairs them from the one in use. */
int mirrorheal_plan_verify(struct plan *p, const struct vm *vm,
    const struct model *m, struct err *err);

#endif
