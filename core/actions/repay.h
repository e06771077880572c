#ifndef CORE_REPAY_H
#define CORE_REPAY_H

#include "core/actions/action.h"

/* The plan of `repair` for a VM that a job has left off, or with its disks half
 * changed: core/model/debt.h, and core/commands/unfinished.h. */

/* Adds the steps that make the VM's disks whole, which may be none. */
int repay_plan_disks(struct plan *p, uint32_t cluster, const char *vm,
    const struct model *m, struct err *err);
/* The same, and then the start or unpause that a debt owes, if that can be
 * planned. It adds nothing if there is nothing to repay. */
int repay_plan(struct plan *p, const struct action *a, const struct vm *vm,
    const struct model *m, struct err *err);
/* Whether that plan is to let the VM run. */
bool repay_starts(const struct vm *vm, const struct model *m);

#endif
