#ifndef CORE_UNFENCED_RISK_H
#define CORE_UNFENCED_RISK_H

#include "core/commands/plan.h"
#include "core/model/mirror.h"
#include "core/model/model.h"

/* Finds a DRBD side of the VM on that host that has no fencing, and whose lost
 * peer may have written on alone. */
bool unfenced_risk_find(struct mirror_side *own, const struct model *m,
    const struct vm *vm, uint32_t host);

/* Declares the risk for each start of the plan on such a side. */
void unfenced_risk_of_steps(struct plan *p, const struct model *m);

#endif
