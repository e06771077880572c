#ifndef CORE_BACKUP_COPIES_H
#define CORE_BACKUP_COPIES_H

#include "core/model/inventory.h"

/* Which backup of another store stands for b. Each store has its own IDs and
 * schedule, so it is the nearest in time. Both return NULL if there is none. */

const struct backup *backup_copy_to_keep(const struct inventory *inv,
    const struct backup *b, const char *store);
/* None that may be kept for another reason. */
const struct backup *backup_copy_to_release(const struct inventory *inv,
    const struct backup *b, const char *store);

#endif
