#ifndef CORE_STORAGE_TAKEOVER_RISK_H
#define CORE_STORAGE_TAKEOVER_RISK_H

#include "core/commands/plan.h"
#include "core/model/model.h"

/* Declares the risk of each dead host's replica that the plan promotes, if a
 * backup is newer by more than max_loss. */
void takeover_risk_of_replicas(struct plan *p, const struct model *m);
/* Declares the risk of each VM that the plan starts, if a dead host would start
 * it too at its boot. A failover judges that for the whole host. */
void takeover_risk_of_boots(struct plan *p, const struct model *m);

#endif
