#ifndef CORE_SAFETY_CONTROLLER_RISK_H
#define CORE_SAFETY_CONTROLLER_RISK_H

#include "core/commands/plan.h"
#include "core/model/controller.h"

/* For a plan that takes that VM back in time: declares the risk, unless the
 * verdict of controller.h is TRI_NO. */
void
controller_risk_declare(struct risks *out, enum tristate is, const char *name);

/* The same if the VM's disks on that host are outdated. */
void controller_risk_of_outdated(struct risks *out, const struct model *m,
    const struct vm *vm, uint32_t host);

/* The same for each replica that an operator's plan promotes, and for each side
 * of a mirror that it chooses. */
void controller_risk_of_steps(struct plan *p, const struct model *m);

#endif
