#ifndef CORE_HOSTSHARE_H
#define CORE_HOSTSHARE_H

#include "core/base/err.h"
#include "core/model/model.h"

/* The state of a host's shares: its network and cluster file systems, and the
 * entries of its fstab that are not mounted. */

/* With a mount point, the item of its health row. */
#define HOSTSHARE_ITEM "share "

/* Of the facts of that kind, whose keys are mount points: the innermost one at
 * or above the path; or NULL. */
const struct setup_fact *hostshare_find(const struct hostsetup *setup,
    const char *kind, const char *path);

/* -1 if the disk is on a share that is hung or stale on that host, or if it is
 * writable and the share is read-only or not mounted. */
int hostshare_check_disk(const struct model *m, uint32_t host,
    const struct obs_disk *d, struct err *err);
/* Whether any access to the disk would hang there. */
bool
hostshare_hangs(const struct model *m, uint32_t host, const struct obs_disk *d);

/* Whether that mount point holds a disk of the host's cluster, a declared pool
 * or a backup store, or hides guest files. Any other share is none of our
 * business. */
bool hostshare_is_used(const struct model *m, uint32_t host, const char *mount);

#endif
