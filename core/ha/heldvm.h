#ifndef CORE_HELDVM_H
#define CORE_HELDVM_H

#include "core/jobs/otherjobs.h"
#include "core/planner/fleet.h"

/* The journal refuses a whole job if another job holds one of its VMs. So a
 * failover leaves such a VM out. Its proof ends that job, and the next failover
 * starts the VM. */

/* Marks the VMs of unreachable hosts that an open job holds, before the fleet
 * is solved. Either list may be NULL. */
void heldvm_spare(struct fleet *f, const struct jobs *own,
    const struct otherjobs *others, const struct model *m);
/* Whether the job holds a VM that is so marked. */
bool heldvm_is_held_by(const struct fleet *f, const struct job *job);

#endif
