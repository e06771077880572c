#ifndef BACKENDS_BACKUP_BROWSE_H
#define BACKENDS_BACKUP_BROWSE_H

#include "backends/backup/repository.h"

/* Adds the encoded names of the VMs that have a repository in the store, in
 * that encoded cluster. Adds none if the store cannot be browsed. -1: it is
 * unreachable. */
int backup_browse(struct repository_names *vms, struct taskrun *t,
    const char *cluster, struct err *err);

#endif
