#ifndef BACKENDS_MOVECOPY_H
#define BACKENDS_MOVECOPY_H

#include "backends/pool/rangecopy.h"

/* Keeps scratch volumes on the task's target close to the disks of a running
 * guest on its source, in rounds. core/pools/precopy.c writes the arguments. */

struct movecopy_disk {
	const char *path, *id;
	int64_t bytes;
	const char *scratch;
	bool tracked; /* by snapshots; else it is compared with its copy */
	int64_t room; /* bytes of data that its pool can take; 0: all */
	/* For a handover; else "". */
	const char *attached; /* its path as the running guest has it; or "" */
	const char *name, *aside;
	struct ranges data; /* where its copy has any; it outlasts the step */
	/* Of the round under way: what it sends, and `data` after that. */
	struct ranges ranges, next;
};

struct movecopy {
	struct taskrun *t;
	const char *source, *target;
	struct movecopy_disk *v;
	size_t n;
	struct rangecopy copy;
	bool to_replica; /* the scratch volumes are the VM's replica */
	int lock;        /* on that; or -1 */
	/* These outlast the step. */
	int64_t rounds;   /* that are complete */
	int64_t bytes_ms; /* the best rate so far */
	int64_t written;  /* bytes, in all rounds */
	int64_t ended_ms; /* the last round, by tool_now_ms */
	/* Of the round under way. */
	int64_t round_ms; /* without making and removing snapshots */
	int64_t checked_ms;
	bool pace_judged;
	/* When this descriptor can be read, the guest is suspended; or -1. */
	int suspension;
	int64_t suspended_ms; /* when a round noticed that; else 0 */
};

/* Only reads the arguments, and leaves nothing to free. */
void movecopy_read(struct movecopy *m, struct taskrun *t);
/* Of a snapshot beside that disk. Two names take turns. */
const char *
movecopy_mark_path(const struct movecopy *m, const char *disk, int64_t round);
/* Also connects the hosts. Call movecopy_close in any case. */
int movecopy_open(struct movecopy *m, struct taskrun *t, struct err *err);
void movecopy_close(struct movecopy *m);

/* Runs rounds until they are small, or stop shrinking. If the task has a
 * `max_downtime_ms`, it fails when the last one would not fit into that. */
int movecopy_converge(struct movecopy *m, struct err *err);
/* Runs a round if many changes have piled up. */
int movecopy_follow(struct movecopy *m, struct err *err);
/* Once the guest no longer writes: makes the copies complete and durable. */
int movecopy_finish(struct movecopy *m, struct err *err);
/* The same for a guest that was shut down, which it verifies. */
int movecopy_complete(struct movecopy *m, struct err *err);

/* Removes the snapshots on the source. */
int movecopy_clean(struct taskrun *t, struct err *err);

#endif
