#ifndef CORE_ABSENT_H
#define CORE_ABSENT_H

#include "core/base/err.h"
#include "core/model/model.h"

/* For a command that has not found a VM or its definition. That is no fact
 * while a host is absent, even one that is proven off.
 *
 * Returns -1 in any case. While a host of the cluster is absent, it first turns
 * the error into "cannot reach HOST", with ERR_UNREACHABLE. MODEL_NONE stands
 * for all clusters. `sought` names what that host may have. */
int absent_explain(struct err *err, const struct model *m, uint32_t cluster,
    const char *sought, ...) __attribute__((format(printf, 4, 5)));
/* Sets the error for a VM of which no reachable host has a definition. */
int absent_refuse_undefined(struct err *err, const struct model *m,
    const struct vm *vm);

#endif
