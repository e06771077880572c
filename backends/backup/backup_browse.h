#ifndef BACKENDS_BACKUP_BROWSE_H
#define BACKENDS_BACKUP_BROWSE_H

#include "backends/backup/repository.h"

struct browsed {
	struct repository_names vms;
	struct repository_names states; /* "VM/index.TRANSACTION" */
};

/* Adds the encoded names of the VMs that have a repository in the store, in
 * that encoded cluster. Adds none if the store cannot be browsed. -1: it is
 * unreachable. */
int backup_browse(struct browsed *found, struct taskrun *t, const char *cluster,
    struct err *err);
/* A text that changes with each of borg's transactions; NULL if it is unknown.
 */
const char *backup_browse_state(const struct browsed *found, const char *vm);

#endif
