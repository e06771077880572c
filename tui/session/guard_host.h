#ifndef TUI_SESSION_GUARD_HOST_H
#define TUI_SESSION_GUARD_HOST_H

#include "core/base/err.h"
#include "core/model/model.h"

/* Refuses to remove this very machine while it has a guard, or rules for one.
 */
int guard_host_check_leaving(const struct host *h, const struct model *m,
    struct err *err);

#endif
