#ifndef CORE_MASS_H
#define CORE_MASS_H

#include <stddef.h>
#include <stdint.h>

#include "core/actions/action.h"

/* One action for several VMs, by their start order and then their priority. */

/* The VM that comes up first goes down last. */
void mass_sort(uint32_t *vms, size_t n, enum action_kind kind,
    const struct model *m);

/* Adds the plans of all that it can be done to, sorted like that, and the title
 * that fits. VMs that are shut down, saved or started wait until those of the
 * tier before are over, whatever came of them. VMs that come up also wait until
 * those of an earlier start order are ready. errs: per action, ERR_NONE when it
 * is planned. Returns how many are. */
size_t mass_plan(struct plan *p, const struct action *v, size_t n,
    const struct model *m, struct err *errs);

/* Whether the hosts have the memory for steps that were planned separately. */
int mass_check_room(const struct plan *p, const struct model *m, struct err *err);

#endif
