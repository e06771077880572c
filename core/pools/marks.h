#ifndef CORE_MARKS_H
#define CORE_MARKS_H

#include "core/pools/pool.h"

/* The volumes that outlast a job so that the next one reads only what has
 * changed. All are beside a disk, and end with "..NAME":
 *
 *	replica.VM..NAME        the copy that replication writes to
 *	xdrep.TIME.PEER..NAME   a mark with the same content as one on that host
 *	xdbase.TOKEN..NAME      the mark of the last backup in the main store
 *	xdbase.TOKEN.STORE..NAME   the same for another store
 */

#define MARKS_REPLICA "replica"
#define MARKS_ROUND   "xdrep"
#define MARKS_BACKUP  "xdbase"

enum { MARKS_TIME = sizeof "20260131T020000Z" };

bool marks_is_kind(const char *name, const char *kind);
/* Whether it is a mark of a round or of a backup. */
bool marks_is_kept(const char *name);
/* The NAME of such a volume; "" for any other. */
const char *marks_disk_name(const char *name);

/* The path of the disk that such a volume is beside. False for any other. */
bool marks_disk_path(char out[DISK_PATH_MAX], const struct volume *v);

/* Both are beside the disk at `path`. */
void
marks_replica_path(char out[DISK_PATH_MAX], const char *path, const char *vm);
void marks_round_path(char out[DISK_PATH_MAX], const char *path,
    const char *time, const char *peer);
/* The TIME of a round's mark; else "". Returns out. */
const char *marks_time(char out[MARKS_TIME], const char *name);

/* Whether the pool can keep marks: thin LVM or ZFS, of one host. */
bool marks_suit(const struct model *m, const struct pool *p);
/* What marks and replicas may still take. A tenth is left to the VMs. */
int64_t marks_room_kb(const struct pool *p);

/* Adds steps that remove the volume's marks. */
void marks_drop(struct task *t, const struct volume *v, const struct model *m);

/* For a new volume: -1 if a replica would get that path in a failover, unless
 * it has the label `own`, which may be NULL. It includes
 * snapaway_check_path. */
int marks_check_path(const struct model *m, uint32_t host, const char *path,
    const char *own, struct err *err);

#endif
