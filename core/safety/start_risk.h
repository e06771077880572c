#ifndef CORE_SAFETY_START_RISK_H
#define CORE_SAFETY_START_RISK_H

#include "core/commands/plan.h"
#include "core/model/model.h"

/* The setting of a copy that has its original's identity inside. It names that
 * original. */
#define START_RISK_TWIN_OF "xendeck_twin_of"
/* Its value if the original is an image or another machine. */
#define START_RISK_SOURCE "(its source)"

/* Declares the risks of each start and restore in an operator's plan: saved
 * memory that is lost or outdated, and a copy and its original side by side.
 * Guard and a failover only bring back what was running, and so do not call
 * this. */
void start_risk_of_steps(struct plan *p, const struct model *m);
/* Only the latter, also for a VM that the plan makes. */
void start_risk_of_twins(struct plan *p, const struct model *m);

/* Whether a saved VM is known to have run since, such as by plain xl. */
bool start_risk_ran_since_save(const struct model *m, const struct vm *vm);

#endif
