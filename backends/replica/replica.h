#ifndef BACKENDS_REPLICA_H
#define BACKENDS_REPLICA_H

#include "backends/pool/diskvols.h"
#include "backends/replica/record.h"
#include "core/base/ranges.h"
#include "core/pools/marks.h"

/* One disk on the task's source and its replica on the target, for rounds,
 * migrations and promotions: share/doc/internals/replication.md. */

struct replica_disk {
	struct diskvols here, there;
	const char *copy; /* the replica's path */
	bool fresh;       /* it was just created, and reads as zeros */
	/* The newest marks with equal content; both may be NULL. */
	const struct diskvol *base_here, *base_there;
	int64_t
	    own_bytes; /* that it has written since; they need no more space */
	const char *doubt; /* why replica_lacks compared in full; or NULL */
};

/* Waits until no other step on this machine works on the replicas of the task's
 * VM. Returns the descriptor to close. */
int replica_lock(struct taskrun *t, struct err *err);
int replica_with_lock(struct taskrun *t, taskrun_step *step, struct err *err);

/* Renames those of the step's snapshots that belong to the volume `kept`. */
int replica_set_snapshots_aside(struct taskrun *t, const char *host,
    const char *kept, struct err *err);

/* -1 unless the source's copy may be written over the target's. */
int replica_check_pair(const struct record *source, const struct record *target,
    struct err *err);
/* Call it before a write to the target's replica. It sets that aside as a point
 * if a failover has taken an older one, since it may have the only later
 * writes. */
int replica_keep_newer(const struct record *source, const struct record *target,
    struct err *err);
/* The token of a round that may have left processes on the host; or "". */
const char *replica_open_round(const struct record *x);
/* Makes this task, a "round" or a "move", the writer of the replica. */
void replica_set_writer(struct record *x, const char *kind);
/* Ends the open round, sets the writer, and writes the record. */
int replica_claim(struct record *x, const char *kind, struct err *err);
/* Reads the record again, and fails if another task has claimed it since. */
int replica_check_claim(struct record *x, const char *kind, struct err *err);
/* Notes that the marks of that time have the source's data. It does not write
 * the record. */
void replica_take_round(struct record *x, const struct record *source,
    const char *time);

/* The path of the replica of a disk on the record's host. */
const char *replica_path(const struct record *x, const char *disk);
/* Its other disks become spares. */
void replica_set_disks(struct record *x, const struct copyrecord_list *disks);
/* These remove the volumes with their marks, and take them out of the record,
 * which they do not write. */
int replica_remove_spares(struct record *x, struct err *err);
/* Sets aside those that were part of the last complete round. */
int replica_keep_spares(const struct record *x, struct err *err);
int replica_remove_all(struct record *x, struct err *err);

/* `name` is the path that the disk would have on the target, whose record this
 * gets. */
int replica_survey(struct replica_disk *d, const struct record *record,
    const char *path, const char *name, struct err *err);
/* The same from the plan's listing. False if there is none, or the record shows
 * that it is out of date. */
bool replica_survey_as_planned(struct replica_disk *d,
    const struct record *record, const struct replicated_disk *planned);
/* Makes the replica large enough. A missing one is created if `thin`, the field
 * for its pool, is not NULL. */
int replica_prepare(struct replica_disk *d, struct taskrun *t, const char *thin,
    struct err *err);

/* The ranges in which the replica may differ from `mark`, a new mark of the
 * disk. `data` gets where that has data, as far as ZFS needs to know. Call
 * ranges_free for both in any case. */
int replica_lacks(struct ranges *out, struct ranges *data, struct taskrun *t,
    struct replica_disk *d, const char *mark, struct err *err);
/* Where the disk's two base marks differ, if they do within `sent`. They were
 * equal when they were taken, so no write explains that. It is empty if either
 * cannot be read. Call ranges_free in any case. */
int replica_unexplained(struct ranges *out, struct taskrun *t,
    const struct replica_disk *d, const struct ranges *sent, struct err *err);
/* The ranges in which the replica may differ from that mark of its own. */
int replica_strays(struct ranges *out, struct taskrun *t, const char *host,
    const char *copy, const struct diskvol *mark, struct err *err);
/* Caches `data` for the next round, in the place of that of the base. */
void replica_remember(struct taskrun *t, const struct replica_disk *d,
    const char *mark, const struct ranges *data);
void replica_forget_base(struct taskrun *t, const struct replica_disk *d);

#endif
