#ifndef CORE_SURVIVOR_H
#define CORE_SURVIVOR_H

#include "core/actions/action.h"
#include "core/actions/downtime.h"

/* Commands while a host is still off. Its fence device is asked again, unless
 * an operator has confirmed it, and the other hosts ping it. */

/* Whether the cluster has unreachable hosts, all of them are off, and those
 * proofs can be renewed. */
bool survivor_can_prove(const struct model *m, uint32_t cluster);
/* The same for the restart of a VM that runs on a survivor. Any confirmation
 * will do, as that start adds no copy. */
bool survivor_can_restart(const struct model *m, uint32_t cluster);
/* Adds the steps that renew them. */
void
survivor_add_proofs(struct plan *p, const struct model *m, uint32_t cluster);
/* As downtime_begin(), with those steps if the start will need them. */
int survivor_begin_downtime(struct downtime *d, struct plan *p,
    const struct vm *vm, const struct model *m, struct err *err);
/* Finds the starts, cold reboots, unpauses and repairs that lack only those
 * proofs, and makes them rely on them. The empty plan gets the proofs, which
 * all later steps must require. */
void survivor_prepare(struct plan *p, struct action *v, size_t n,
    const struct model *m);

#endif
