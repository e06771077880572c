#ifndef CORE_HA_STAYDOWN_H
#define CORE_HA_STAYDOWN_H

#include "core/planner/replan.h"

/* The verdict on a failover: which VMs of its hosts should run, and do not.
 * Both functions append whole lines. */

/* Once the plan's job has ended, however it did, or if the plan was empty.
 * Names each such VM and each lost one, with its way on. Returns whether a VM
 * is down that should run, or may have run on those hosts. */
bool staydown_report(struct buf *out, const struct replan *r,
    const struct plan *p, const struct model *m);

/* The part that no job changes: the VMs of which no record shows whether they
 * ran on those hosts. Returns whether there is one. */
bool staydown_put_doubts(struct buf *out, const struct replan *r,
    const struct model *m);

#endif
