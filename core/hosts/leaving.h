#ifndef CORE_LEAVING_H
#define CORE_LEAVING_H

#include "core/base/err.h"
#include "core/commands/plan.h"
#include "core/model/model.h"

/* -1 unless it is known to run no VM, and no VM needs it. */
int leaving_check(const struct host *h, const struct model *m, struct err *err);

/* Adds the steps that revoke a host's keys before it leaves its cluster. -1 if
 * a VM still needs it, or if it could start a second copy of one. */
int leaving_plan(struct plan *p, const struct host *h, const struct model *m,
    struct err *err);

#endif
