#ifndef BACKENDS_BACKUP_UPKEEP_H
#define BACKENDS_BACKUP_UPKEEP_H

#include "backends/backup/repository.h"

/* After repository_refresh: deletes those backups and the archives of broken
 * ones, compacts, and lists the repository again. It refuses a kept backup. */
int backup_upkeep_delete(struct repository *r,
    const struct repository_names *ids, struct err *err);

#endif
