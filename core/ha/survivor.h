#ifndef CORE_SURVIVOR_H
#define CORE_SURVIVOR_H

#include "core/actions/action.h"

/* Starts while a fenced host is still off. Its fence device is asked again. */

/* Whether the cluster has unreachable hosts, and all of them were verified off
 * by a device that can be asked again. */
bool survivor_can_prove(const struct model *m, uint32_t cluster);
/* Adds those proofs, and the pings that may refute them. */
void
survivor_add_proofs(struct plan *p, const struct model *m, uint32_t cluster);
/* Finds the starts that lack only those proofs, and makes them rely on them.
 * The empty plan gets the proofs, which all later steps must require. */
void survivor_prepare_starts(struct plan *p, struct action *v, size_t n,
    const struct model *m);

#endif
