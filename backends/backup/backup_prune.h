#ifndef BACKENDS_BACKUP_PRUNE_H
#define BACKENDS_BACKUP_PRUNE_H

#include "backends/repository/repository.h"

/* Prunes the step's repository. While its store is then full or in the reserve,
 * it deletes further backups, as far as core/model/retention.h gives them up.
 */
int backup_prune_for_room(struct taskrun *t, struct err *err);

/* Caches whose backup that is, so that pruning need not read its manifest. */
void backup_prune_note_owner(const struct repository *r, const char *id,
    const char *manifest);

/* Returns a sentence about the backups that this has deleted early since the
 * last call; NULL if there are none. */
const char *backup_prune_take_news(const struct repository *r);

#endif
