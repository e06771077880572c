#ifndef CORE_STORENEWS_H
#define CORE_STORENEWS_H

#include "core/commands/task.h"
#include "core/model/inventory.h"

/* What backup stores learn of renamed, deleted and undeleted VMs. */

/* These add one step for each store in which the journal knows a backup of the
 * VM. The steps follow the step `after`, and cannot fail the job. */
void storenews_rename(struct plan *p, uint32_t after, const struct vm *vm,
    const char *name, const struct model *m);
void storenews_delete(struct plan *p, uint32_t after, const struct vm *vm,
    const struct model *m);
void storenews_undelete(struct plan *p, uint32_t after, uint32_t cluster,
    const char *name, const struct model *m);
/* The same for a deleted VM that is restored as itself. */
void storenews_restore(struct plan *p, uint32_t after, const struct manifest *x,
    const struct model *m);

/* Whether that backup's VM was deleted, by its store or by the journal. */
bool storenews_is_deleted(const struct manifest *x, const struct model *m);

/* All that the store may have missed, for a backup's last step. */
void storenews_put_all(struct buf *args, uint32_t cluster, const char *store,
    const struct model *m);

#endif
