#ifndef CORE_SAFETY_CONTROLLER_RISK_H
#define CORE_SAFETY_CONTROLLER_RISK_H

#include "core/commands/plan.h"
#include "core/model/controller.h"

/* For a plan that takes that VM back in time: declares the risk, unless the
 * verdict of controller.h is TRI_NO. */
void
controller_risk_declare(struct risks *out, enum tristate is, const char *name);

/* The same for each replica that an operator's plan promotes. */
void controller_risk_of_promotions(struct plan *p, const struct model *m);

#endif
