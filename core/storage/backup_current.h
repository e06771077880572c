#ifndef CORE_BACKUP_CURRENT_H
#define CORE_BACKUP_CURRENT_H

#include "core/model/inventory.h"

/* Returns the last time at which the VM is known to have had the data of that
 * backup. It is later than the ID's if hourly backups have found no change. */
int64_t backup_current_ms(const struct inventory *inv, uint32_t cluster,
    const char *repository, const char *id);

#endif
