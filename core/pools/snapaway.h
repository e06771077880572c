#ifndef CORE_SNAPAWAY_H
#define CORE_SNAPAWAY_H

#include "core/pools/diskmove.h"
#include "core/pools/pool.h"

/* Snapshots that stayed on their host when their disk moved to another. */

#define SNAPAWAY_SETTING "xendeck_snapshots"
/* Updates that setting in the definition for the move's target. */
int
snapaway_define(struct buf *text, const struct diskmove *h, struct err *err);

/* The disk of that snapshot: the one that has moved away, else the volume
 * beside it. NULL if that is unknown. */
const struct volume *
snapaway_disk(const struct model *m, const struct volume *snapshot);
/* Whether that disk is on another host. */
bool snapaway_is(const struct model *m, const struct volume *snapshot);
/* The snapshots that the disk has left behind: the first for NULL, else the one
 * after that; NULL after the last. */
const struct volume *snapaway_next(const struct model *m,
    const struct volume *disk, const struct volume *after);
/* The one of those with that label; or NULL. */
const struct volume *snapaway_find(const struct model *m,
    const struct volume *disk, const char *label);

/* For a new volume: -1 if it would inherit the snapshots of a VM that is away,
 * unless `own` is the replicate_label of that VM. `own` may be NULL. */
int snapaway_check_path(const struct model *m, uint32_t host, const char *path,
    const char *own, struct err *err);
/* The same for snapshots whose disk is unknown. */
int snapaway_check_orphans(const struct model *m, uint32_t host,
    const char *path, struct err *err);
/* Whether it is a snapshot's path, and the name of its disk is taken. */
bool
snapaway_is_displaced(const struct model *m, uint32_t host, const char *path);

#endif
