#ifndef CORE_FLEET_DEVICES_H
#define CORE_FLEET_DEVICES_H

#include "core/model/devreach.h"
#include "core/planner/fleet.h"

/* Keeps each VM of a sealed fleet off the hosts whose reach is worse than this.
 * A migration tolerates DEVREACH_UNKNOWN, because its preflight asks both
 * hosts. A failover cannot, nor can anything that predicts one. */
void fleet_devices_require(struct fleet *f, const struct model *m,
    enum devreach tolerated);
/* As with DEVREACH_UNKNOWN and then DEVREACH_REPLICA, but mostly in one pass.
 */
void fleet_devices_for_failover(struct fleet *f, const struct model *m);
/* For N+1, where a VM may be starting or rebooting. It takes a fleet that is
 * not narrowed yet, and no plan may come from it. */
void fleet_devices_foresee(struct fleet *f, const struct model *m);

#endif
