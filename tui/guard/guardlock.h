#ifndef TUI_GUARDLOCK_H
#define TUI_GUARDLOCK_H

#include "core/base/err.h"
#include "core/config/conf.h"

/* Returns a descriptor that holds the lock, or -1. */
int guardlock_take(const struct conf *conf, uint32_t cluster, struct err *err);
/* Whether other processes hold those of all Xen clusters. A guard must not ask,
 * as it would lose its own. */
bool guardlock_all_held(const struct conf *conf);

#endif
