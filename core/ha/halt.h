#ifndef CORE_HALT_H
#define CORE_HALT_H

#include "core/base/err.h"
#include "core/commands/plan.h"
#include "core/model/startorder.h"

/* The plans of `cluster stop` and `cluster start`. Those of a stop are about
 * the reachable hosts and claim no VM, so no other job can refuse them. */

enum { HALT_NO_STAGE = 0, HALT_ALL_STAGES = STARTORDER_LAST + 1 };

/* The highest stage below that one which a running VM has. */
int halt_next_stage(const struct model *m, uint32_t cluster, int below);
/* Appends the running VMs with at least that stage, unless names is NULL.
 * Returns their number. */
size_t halt_running(struct buf *names, const struct model *m, uint32_t cluster,
    int stage);
/* Lists the VMs that the stop has shut down. */
void
halt_put_stopped(struct buf *names, const struct model *m, uint32_t cluster);

/* Holds HA, records what runs, and sets each host's timer. */
void halt_plan_timers(struct plan *p, const struct model *m, uint32_t cluster,
    int64_t seconds, bool powers_off);
/* Asks the VMs of those stages to shut down. */
void halt_plan_stage(struct plan *p, const struct model *m, uint32_t cluster,
    int first, int last);
/* Whether a VM of the stop has a replica on a reachable host. */
bool halt_has_replicas(const struct model *m, uint32_t cluster);
/* Needs the inventory. Appends a line to `refused` for each round left out. */
void halt_plan_rounds(struct plan *p, struct buf *refused,
    const struct model *m, uint32_t cluster);
/* destroys: the VMs that run now are destroyed first. */
void halt_plan_off(struct plan *p, const struct model *m, uint32_t cluster,
    bool destroys);

/* Ends a stop on the hosts that are reachable, and its hold. */
void halt_plan_cancel(struct plan *p, const struct model *m, uint32_t cluster);
/* What guard would do: starts the VMs of the stop, after all steps so far.
 * Appends a line to `left` for each one that cannot start. */
int halt_plan_starts(struct plan *p, struct buf *left, const struct model *m,
    uint32_t cluster, struct err *err);

#endif
