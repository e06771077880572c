#ifndef CORE_CRM_H
#define CORE_CRM_H

#include "core/commands/plan.h"
#include "core/model/pacemaker.h"

/* Steps that go through Pacemaker. */

/* Hands a start, shutdown or migration to Pacemaker if that manages the VM.
 * Returns whether it did. */
bool crm_route(struct request *r, const struct model *m);

/* Adds a REQ_PACEMAKER on the host via: "OP [RESOURCE] [NODE]". resource may be
 * NULL and host MODEL_NONE. The text is also the title of a plan without one.
 */
int crm_add(struct plan *p, const struct model *m, uint32_t via, const char *op,
    const char *resource, uint32_t host, struct err *err);

/* For a plan with a maintenance mark: the node comes online before all steps,
 * or goes into standby after them. Nothing in other clusters. */
int crm_maintain(struct plan *p, const struct model *m, struct err *err);

#endif
