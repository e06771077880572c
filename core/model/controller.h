#ifndef CORE_MODEL_CONTROLLER_H
#define CORE_MODEL_CONTROLLER_H

#include "core/model/model.h"

/* Whether a guest is one of several domain controllers of Active Directory.
 * Its older disks would then break the domain's replication. TRI_AUTO is for a
 * guest that may run Windows, and about which the operator has said nothing. */

/* The definition may be NULL. */
enum tristate controller_named(const struct model *m, uint32_t cluster,
    const char *name, const char *definition);
/* By its own definition, and by the one that it would get on that host, which
 * may be MODEL_NONE. */
enum tristate
controller_of(const struct model *m, const struct vm *vm, uint32_t host);

#endif
