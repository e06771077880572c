#ifndef CORE_FLEET_DISKS_H
#define CORE_FLEET_DISKS_H

#include "core/model/diskreach.h"
#include "core/planner/fleet.h"

/* Keeps each VM of a sealed fleet off the hosts whose reach is worse than this.
 * A migration tolerates DISKREACH_UNKNOWN, because its preflight asks both
 * hosts. A failover cannot, nor can anything that predicts one. */
void fleet_disks_require(struct fleet *f, const struct model *m,
    enum diskreach tolerated);

#endif
