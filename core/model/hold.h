#ifndef CORE_HOLD_H
#define CORE_HOLD_H

#include "core/model/model.h"

/* Returns up to when that VM's backups are held, in seconds since 1970; 0 if
 * they are not. No store prunes a backup that began by then, not even at the
 * reserve. The VM need not exist any more. */
int64_t hold_until_s(const struct model *m, uint32_t cluster, const char *vm);

#endif
