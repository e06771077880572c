#ifndef CORE_UNFENCED_RISK_H
#define CORE_UNFENCED_RISK_H

#include "core/commands/plan.h"
#include "core/model/model.h"

/* Declares the risk for each start of the plan on a DRBD side that has no
 * fencing, and whose lost peer may have written on alone. */
void unfenced_risk_of_steps(struct plan *p, const struct model *m);

#endif
