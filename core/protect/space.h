#ifndef CORE_SPACE_H
#define CORE_SPACE_H

#include "core/model/inventory.h"
#include "core/protect/healthitem.h"

/* The account of space: what takes a pool's space now, by the inventory.
 * core/storage/spaceplan.h adds what the rules are yet to copy there. */

#define SPACE_STORE_VOLUME "xendeck-backups"

/* From here on, a pool or store is tight, and its host warns. */
enum { SPACE_TIGHT_PERCENT = 80 };

enum space_part {
	SPACE_VMS, /* also their sides of mirrors */
	SPACE_REPLICAS,
	SPACE_SNAPSHOTS, /* also the marks of rounds and backups */
	SPACE_STORE,
	SPACE_ASIDE,
	SPACE_OTHER, /* templates, the host's own volumes, other files */
	SPACE_PARTS
};

/* "VMs", "replicas", ... */
extern const char *const space_part_names[SPACE_PARTS];

struct space {
	int64_t size_kb, used_kb; /* as the host reports them */
	int64_t room_kb;          /* what copies may still take; at least 0 */
	int64_t kb[SPACE_PARTS];  /* they add up to used_kb */
	/* A pool does not report which volume a shared block belongs to. */
	bool is_estimate[SPACE_PARTS];
	/* The backup store in that pool; its size is 0 if there is none. Its
	 * room is limited by the pool's. */
	int64_t store_size_kb, store_room_kb;
};

struct space space_of(const struct model *m, const struct pool *p);
/* Whether the volume has most of its blocks in common with another. Without
 * reflinks, the snapshot of a file is a copy. */
bool space_is_shared(const struct pool *p, const struct volume *v);
/* What a volume of that pool holds; its size, if the pool cannot tell. */
int64_t space_data_kb(const struct pool *p, const struct volume *v);

/* Appends "VMs 300G, replicas 280G, snapshots ~4G". A tilde marks an estimate.
 * It skips the empty parts. */
void space_put_parts(struct buf *out, const struct space *s);

/* Whether that snapshot or set-aside disk may be the good state of a VM whose
 * surge or difference is open. No advice frees it. */
bool space_may_be_last_good(const struct volume *v, const struct model *m);

enum { SPACE_ADVICE = 320 };
/* What could be freed in the pool, the largest first, each with its command:
 * "500G set aside (xendeck purge web-lost), ...". Returns out, which is "" if
 * there is nothing. */
const char *space_freeable(char out[SPACE_ADVICE], const struct model *m,
    const struct pool *p);
/* The same as the end of a message: "; to free space: ...", or "". */
const char *space_advice(char out[SPACE_ADVICE], const struct model *m,
    const struct pool *p);
/* The filling pool that a host's fault is about; or NULL. */
const struct pool *space_pool_of_fault(const struct model *m, uint32_t host,
    const struct health_item *item);

#endif
