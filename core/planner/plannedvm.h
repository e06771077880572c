#ifndef CORE_PLANNEDVM_H
#define CORE_PLANNEDVM_H

#include "core/planner/fleet_model.h"
#include "core/planner/seats.h"

/* The planner's view of VMs that do not exist yet. */

/* Whether the plan starts a VM that it also creates. */
bool plannedvm_any(const struct plan *p, const struct model *m);
/* The cluster with each such VM on its host, and with `more` unless that is
 * NULL. Free it with fleet_free. */
void plannedvm_fleet(struct fleet *f, const struct fleet_plannedvm *more,
    const struct plan *p, const struct model *m, uint32_t cluster);

/* Where the VM, which has no host yet, would run after the plan. */
struct plannedvm {
	struct fleet fleet;
	struct seats seats;
	uint32_t vm;
};

void plannedvm_init(struct plannedvm *c, const struct fleet_plannedvm *vm,
    const struct plan *p, const struct model *m, uint32_t cluster);
void plannedvm_free(struct plannedvm *c);
/* Hosts are the model's. The first hard rule or limit against that host. */
enum seat_no plannedvm_judge(const struct plannedvm *c, uint32_t host);
/* The best of the hosts for which `usable` is set; MODEL_NONE if none of them
 * can take it. It rules the others out for later calls. */
uint32_t plannedvm_choose(struct plannedvm *c, const bool *usable);

#endif
