#ifndef CORE_BACKUP_REPAIR_H
#define CORE_BACKUP_REPAIR_H

#include "core/storage/backup.h"

/* Plans for damaged and missing backups. s.store is ignored where there is a
 * list of stores. */

/* Repairs the repositories, backs the VM up, repairs again and verifies. The
 * new backup supplies the lost chunks that the VM still has. The plan must be
 * empty, and is so again after -1. */
int backup_repair_heal(struct plan *p, const struct vm *vm, struct backup_set s,
    struct confstore_list stores, const struct model *m, struct err *err);
/* Only repairs and verifies, for a VM that cannot be backed up. */
void backup_repair_alone(struct plan *p, struct backup_set s,
    struct confstore_list stores, const struct model *m);
/* Adds the step that lists a disk's gaps to a task that reads that backup. */
void backup_repair_list_gaps(struct task *t, const char *vdev, int64_t bytes);
/* Lists the missing backups, or gives them up. */
void backup_repair_missing(struct plan *p, struct backup_set s, bool accepts,
    const struct model *m);

#endif
