#ifndef CORE_HOSTSTORE_H
#define CORE_HOSTSTORE_H

#include "core/config/confstore.h"
#include "core/pools/pool.h"
#include "core/protect/space.h"

/* A backup store on a volume of a host. */

#define HOSTSTORE_VOLUME SPACE_STORE_VOLUME
/* Parts of the step host_setup. */
#define HOSTSTORE_FORMAT "store_format"
#define HOSTSTORE_MOUNT  "store_mount"

struct hoststore {
	char name[17], location[CONFSTORE_LOCATION];
	char path[DISK_PATH_MAX]; /* of its volume */
	int64_t kb;
	bool is_new;
};

/* Adds the steps that create it in that pool, unless the host has one, and
 * mount it. kb is 0 for the default size. */
int
hoststore_plan(struct hoststore *out, struct plan *p, const struct pool *pool,
    int64_t kb, const struct model *m, struct err *err);
/* Adds the changes that take the store out of the settings and their rules.
 * It refuses a rule's only store, as its VMs would fall back to another. */
int hoststore_remove(struct buf *changes, const struct conf *conf,
    const char *store, struct err *err);

#endif
