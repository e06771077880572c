#ifndef CORE_SURVIVOR_H
#define CORE_SURVIVOR_H

#include "core/actions/action.h"

/* Commands while a host is still off. Its fence device is asked again, unless
 * an operator has confirmed it, and the other hosts ping it. */

/* Whether the cluster has unreachable hosts, all of them are off, and those
 * proofs can be renewed. */
bool survivor_can_prove(const struct model *m, uint32_t cluster);
/* Adds the steps that renew them. */
void
survivor_add_proofs(struct plan *p, const struct model *m, uint32_t cluster);
/* Finds the starts, unpauses and repairs that lack only those proofs, and makes
 * them rely on them. The empty plan gets the proofs, which all later steps must
 * require. */
void survivor_prepare(struct plan *p, struct action *v, size_t n,
    const struct model *m);

#endif
