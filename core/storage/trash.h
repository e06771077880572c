#ifndef CORE_TRASH_H
#define CORE_TRASH_H

#include "core/model/copyindex.h"
#include "core/pools/pool.h"

/* Deleting only renames: a VM's volumes and definitions become
 * "deleted.VM-deleted.TIME..NAME" until they are purged. Each plan appends the
 * paths that it touches to `listed`. */

int trash_delete(struct plan *p, struct buf *listed, const struct vm *vm,
    const struct model *m, struct err *err);
/* cluster NULL: whichever has that label. If nothing has, a VM's name means its
 * last deletion. */
int trash_recover(struct plan *p, struct buf *listed, const char *cluster,
    const char *label, const struct model *m, struct err *err);
/* label NULL: everything that was set aside. */
int trash_purge(struct plan *p, struct buf *listed, const char *cluster,
    const char *label, const struct model *m, struct err *err);

/* A host that is not listed, and may have some of what that purge means; or
 * NULL. */
const struct host *trash_unlisted_host(const char *cluster, const char *label,
    const struct model *m);

/* Destroys a volume of the inventory, and its snapshots. */
int trash_remove(struct task *t, struct buf *listed, const struct volume *v,
    const struct model *m, struct err *err);

bool trash_holds(const struct volume *v);

/* These set aside what a VM leaves behind when it moves, under the label
 * VM-moved: its definitions, those disks, or one as part of a task.
 */
int trash_moved_definitions(struct plan *p, const struct vm *vm,
    const struct model *m, struct err *err);
int trash_moved_disks(struct plan *p, const struct vm *vm,
    const struct volume *const *v, size_t n, const struct model *m,
    struct err *err);
int trash_moved_disk(struct task *t, const struct vm *vm,
    const struct volume *v, const struct model *m, struct err *err);

/* Adds the tasks that delete the VM's replicas and records. `listed` gets a
 * paragraph about them. */
void trash_end_replication(struct plan *p, struct buf *listed,
    const struct vm *vm, const struct model *m);
/* Whether the record's VM no longer exists, so that trash_purge removes it. */
bool trash_is_orphan(const struct hostcopy *c, const struct model *m);
/* Of such a VM that xendeck did not delete: a complete replica; or NULL. Only a
 * purge by name destroys that. */
const struct hostcopy *
trash_last_copy(const struct vm *vm, const struct model *m);

#endif
