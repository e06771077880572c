#ifndef BACKENDS_SIMBACKUP_H
#define BACKENDS_SIMBACKUP_H

#include "backends/sim/simstore.h"
#include "core/model/retention.h"

/* Simulated backups. Each has a real manifest, and no data. */

/* Which backups are meant. */
struct simbackup_key {
	uint32_t cluster;
	const char *vm;
	const char *store; /* "": the main one; NULL: any */
	const char *id;    /* "": any */
};

/* A backup begins as a draft with that name, which gets its disks one by one.
 * def may be NULL. */
void
simbackup_open(struct simworld *w, const char *draft, const struct def *def);
/* kind: "disk" or "omitted". False if the volume does not exist. */
bool simbackup_add_disk(struct simworld *w, const char *draft, uint32_t host,
    const char *kind, const char *vdev, const char *path);
/* Completes it as a backup of that VM and time. NULL without such a draft. */
struct simstored *simbackup_commit(struct simworld *w, const char *draft,
    struct simbackup_key k, int64_t wall_ms);

/* How much it has changed since the backup before it. */
void simbackup_set_change(struct simworld *w, struct simstored *s, int64_t kb,
    bool is_surge);

/* "ok DATE", for a backup's verified and tested. */
const char *simbackup_passed(struct simworld *w, int64_t wall_ms);

bool simbackup_is(const struct simstored *s, struct simbackup_key k);

/* Records how long it is to be kept. */
void simbackup_promise(struct simworld *w, struct simstored *s,
    const struct surge_record *r);
/* Returns how many were removed. */
size_t simbackup_prune(struct simworld *w, struct simbackup_key k,
    const struct retention *r);

/* Appends the cluster's part of the inventory, and the manifest of the newest
 * backup that simbackup_is finds; for a vm of NULL, that of each VM. */
void simbackup_list(struct buf *out, const struct simworld *w,
    struct simbackup_key k);
/* Appends the size of each store, as storesize_list does. */
void simbackup_list_stores(struct buf *out, const struct simworld *w);

#endif
