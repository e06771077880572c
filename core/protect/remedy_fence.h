#ifndef CORE_REMEDY_FENCE_H
#define CORE_REMEDY_FENCE_H

#include "core/protect/remedy.h"

/* A fence device's proof is safer than an operator's word. Pacemaker's failure
 * to fence a host does not show that its device is dead. */

/* Whether the host is unproven, and nothing is known against its device. */
bool remedy_fence_may_work(const struct model *m, const struct host *h);
/* Returns r, or the plain failover in place of one with a confirmation, if the
 * device may work. It asks the planner, so no planner may call it. */
struct remedy remedy_fence_first(const struct model *m, struct remedy r);

#endif
