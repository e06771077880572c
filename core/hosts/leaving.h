#ifndef CORE_LEAVING_H
#define CORE_LEAVING_H

#include "core/base/err.h"
#include "core/commands/plan.h"
#include "core/model/model.h"

/* -1 unless it is known to run no VM, and no VM needs it. */
int leaving_check(const struct host *h, const struct model *m, struct err *err);

/* The same for hosts that leave together, and -1 if a host that stays would
 * keep their keys. Only ha enable revokes a key later. */
int leaving_check_group(const uint32_t *hosts, size_t n, const struct model *m,
    struct err *err);

/* -1 if a rule sends replicas there. Where they go instead is the operator's
 * choice. */
int leaving_check_rules(const struct host *h, const struct conf *conf,
    struct err *err);

/* Adds the steps that revoke a host's keys before it leaves its cluster. */
void leaving_plan(struct plan *p, const struct host *h, const struct model *m);

#endif
