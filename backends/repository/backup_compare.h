#ifndef BACKENDS_BACKUP_COMPARE_H
#define BACKENDS_BACKUP_COMPARE_H

#include "backends/pool/disk.h"
#include "core/base/segments.h"

/* Has the host read those ranges of a raw volume, and sets `differing` to the
 * segments there that do not have the record's CRCs. With very many, it lists
 * some of their neighbours too. -1 and why, also if a part cannot be read. Call
 * ranges_free in any case. */
int backup_compare(struct ranges *differing, struct taskrun *t,
    const struct disk *d, const struct segments *record,
    const struct ranges *where, struct err *err);

#endif
