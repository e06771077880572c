#ifndef CORE_LEAVING_H
#define CORE_LEAVING_H

#include "core/base/err.h"
#include "core/commands/plan.h"
#include "core/model/model.h"

/* -1 unless it is known to run no VM, and no VM needs it. */
int leaving_check(const struct host *h, const struct model *m, struct err *err);

/* The same, and -1 unless its peers can revoke its keys. */
int leaving_check_cluster(const struct host *h, const struct model *m,
    struct err *err);

/* Adds the steps that revoke a host's keys before it leaves its cluster. */
void leaving_plan(struct plan *p, const struct host *h, const struct model *m);

#endif
