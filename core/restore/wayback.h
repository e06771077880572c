#ifndef CORE_RESTORE_WAYBACK_H
#define CORE_RESTORE_WAYBACK_H

#include "core/restore/timeline.h"

/* Chooses the point for a command that names none. Every way back, and all
 * advice about one, asks here. */

/* The newest usable point, and a newer one that was passed over. The point is
 * NULL if there is none. Returns -1 if a person must choose: a newer backup has
 * vanished, a newer state may be where nothing is listed, or the replica of a
 * lost disk is newer.
 *
 * A VM that has its disks goes back to a backup, the only kind of point that is
 * verified and shares no block with them. For any other VM, the disks that a
 * deletion or a move has left, and its replicas, count too. Only its name
 * chooses a state that somebody has gone back from. A copy needs a backup. */
int wayback_newest(struct timeline_choice *c, const struct timeline *t,
    bool for_copy, const struct model *m, struct err *err);

/* -1 if a backup has vanished that is newer than the point, and not newer than
 * until_ms; or if a store that may have such a backup is unreadable. */
int
wayback_check_vanished(const struct timeline *t, const struct timeline_point *p,
    int64_t until_ms, const struct model *m, struct err *err);

/* The same for the stores alone, and a backup that was read as the newest. */
int wayback_check_manifest(const struct manifest *x, const struct model *m,
    struct err *err);

/* As wayback_check_vanished, for the replica of a VM that has lost a disk.
 * Going back would reject the only copy of its later writes. */
int
wayback_check_replica(const struct timeline *t, const struct timeline_point *p,
    int64_t until_ms, const struct model *m, struct err *err);

/* The last backup before an open surge that the point may hold; or NULL. */
const struct timeline_point *
wayback_before_surge(const struct timeline *t, const struct timeline_point *p);

#endif
