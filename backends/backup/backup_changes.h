#ifndef BACKENDS_BACKUP_CHANGES_H
#define BACKENDS_BACKUP_CHANGES_H

#include "backends/pool/mover.h"
#include "backends/repository/repository.h"

/* Backups of thin LVM and ZFS, which read only what has changed since the last
 * one. Its snapshot stays on the host as their base. */

/* Stores the step's disk, and leaves its checksum and the size of its data in
 * m. Returns the disk's size; -1 and why. */
int64_t backup_changes_store(struct repository *r, const char *id,
    const char *const *options, struct mover *m, struct err *err);

/* Makes the next backup of that disk read all of it. */
void backup_changes_forget(const struct repository *r, const char *vdev);

/* Once the backup is complete: makes its snapshots the base of the next one. A
 * failure only costs a full read, so it returns a remark on that, or "". */
const char *backup_changes_keep(struct repository *r);
/* Whether no tracked disk's snapshot differs from its base, and no comparison
 * is due. Any doubt counts as a change. */
bool backup_changes_are_none(struct repository *r);

#endif
