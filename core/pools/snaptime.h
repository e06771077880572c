#ifndef CORE_POOLS_SNAPTIME_H
#define CORE_POOLS_SNAPTIME_H

#include "core/model/notice.h"
#include "core/pools/pool.h"

/* When a snapshot was taken. Hosts do not report that, so only the journal
 * knows it. */

/* Notes that the host has taken the snapshot of that path now, or removed it.
 */
void snaptime_note(const struct notice_sink *to, const struct model *m,
    uint32_t host, const char *path, bool is_taken);
/* By the wall clock; -1: unknown. */
int64_t snaptime_ms(const struct model *m, const struct volume *snapshot);

#endif
