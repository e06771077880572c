#ifndef CORE_HOURLY_REVIEW_H
#define CORE_HOURLY_REVIEW_H

#include "core/commands/plan.h"
#include "core/model/hourly.h"

/* What the inventory says about hourly backups: see core/model/hourly.h. */

/* Why the VM's disks can have none, as a text of NOTICE_NOT_HOURLY; NULL if
 * they can. Without a listing of its host, the last finding stands. */
const char *hourly_obstacle(const struct vm *vm, const char *exclude,
    const struct model *m);
/* Brings the notices up to date. */
void hourly_review(const struct model *m, const struct notice_sink *to);
/* Plans the removal of the backups' bases from the cluster's pools that are in
 * their reserve. */
void
hourly_plan_relief(struct plan *p, uint32_t cluster, const struct model *m);

#endif
