#ifndef CORE_REJECTION_H
#define CORE_REJECTION_H

#include "core/commands/plan.h"
#include "core/model/model.h"

/* The end of every way back in time: share/doc/internals/replication.md. */

/* Completes a plan. For each of its tasks that takes a VM's disks back, it adds
 * the steps that record the VM's replicas as rejected, and then a round to
 * each. The job succeeds without them. `told` gets a line for each replica that
 * gets no round. It needs the inventory. */
void rejection_plan(struct plan *p, struct buf *told, const struct model *m);

#endif
