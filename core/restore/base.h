#ifndef CORE_RESTORE_BASE_H
#define CORE_RESTORE_BASE_H

#include "core/pools/volplan.h"

/* The snapshot that a disk's last backup has left. A restore into the same pool
 * begins with a clone of it. */

/* One beside the disk of that path, on any host for MODEL_NONE; or NULL. */
const struct volume *
restore_base_find(const struct model *m, uint32_t host, const char *disk);
/* Gives a volume for a backup's disk its base. If it has none in a pool that
 * keeps them, it gets the reason. */
void
restore_base_use(struct new_volume *v, const char *disk, const struct model *m);

#endif
