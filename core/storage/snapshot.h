#ifndef CORE_SNAPSHOT_H
#define CORE_SNAPSHOT_H

#include "core/pools/pool.h"

/* Snapshots that the operator takes and names: "snap.LABEL..VOLUME". */

/* That snapshot of the volume, or NULL. */
const struct volume *
snapshot_find(const struct model *m, const struct volume *v, const char *label);
/* Always -1: none of the volumes has it. `owner` is their name or their VM's.
 */
int snapshot_refuse_label(const struct model *m, const struct volume *const *v,
    size_t n, const char *owner, const char *label, struct err *err);

/* A snapshot of thick LVM has a fixed size, and is lost once that is used up.
 */
bool
snapshot_can_overflow(const struct model *m, const struct volume *snapshot);
bool
snapshot_has_overflowed(const struct model *m, const struct volume *snapshot);

/* These add steps to a task on the volume's host. With `together`, the
 * caller ends with snapshot_add_live. */
int snapshot_take(struct task *t, const struct volume *v, const char *label,
    bool together, const struct model *m, struct err *err);
/* The caller has checked that the volume's VM is stopped. */
int snapshot_roll_back(struct task *t, const struct volume *v,
    const struct volume *snapshot, const struct model *m, struct err *err);

enum { SNAPSHOT_COST = 512 };
/* What that rollback costs, as the end of a sentence, which may be in `out`. */
const char *
snapshot_rollback_cost(char out[SNAPSHOT_COST], const struct model *m,
    const struct volume *v, const struct volume *snapshot);

/* Why that rollback of a VM's disk cannot keep its present content, in `out`;
 * NULL if it can. */
const char *
snapshot_rollback_loss(char out[SNAPSHOT_COST], const struct model *m,
    const struct volume *v, const struct volume *snapshot);

/* The parts of a rollback that serve any return to earlier content. */

/* Gives a mirror the content of a thin volume below one of its sides, and keeps
 * its present content under that label. */
int snapshot_write_through(struct task *t, const struct volume *v,
    const struct volume *snapshot, const char *label, const struct model *m,
    struct err *err);
/* Updates the record and the marks of a volume whose name goes to another. */
void snapshot_note_successor(struct task *t, const struct volume *v,
    const struct model *m);

/* Adds the step that snapshots a running VM's disks at one instant, with the
 * hooks of its backup rule. The task's arguments name the VM as `vm`, and each
 * disk and its snapshot as `snap_of` and `snap`. */
void snapshot_add_live(struct task *t, const struct vm *vm);

#endif
