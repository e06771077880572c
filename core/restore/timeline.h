#ifndef CORE_RESTORE_TIMELINE_H
#define CORE_RESTORE_TIMELINE_H

#include "core/storage/aside.h"

/* The earlier states of a VM, from an inventory with WANT_POOLS and
 * WANT_BACKUPS. A timeline points into the model, and holds until the next
 * event. */

enum timeline_kind {
	TIMELINE_BACKUP,
	TIMELINE_SNAPSHOT,
	TIMELINE_ASIDE, /* disks that are set aside: core/storage/aside.h */
};

struct timeline_point {
	enum timeline_kind kind;
	const char *name;   /* a backup's ID, or a label */
	int64_t ms;         /* by the wall clock; -1: unknown */
	int64_t changed_kb; /* since the backup before it; -1: unknown */
	const char *place;  /* its stores with commas, or its host */
	/* Why the VM cannot go back to it, such as "damaged"; or NULL. */
	const char *obstacle;
	bool is_partial;                 /* it lacks one of the VM's disks */
	bool lacks_volume;               /* one in a pool; never of a backup */
	const struct aside_point *aside; /* only of that kind */
	/* Only of a backup. The flags are as in struct backup. */
	const struct backup *backup; /* its best copy */
	bool is_damaged;             /* in every store */
	bool is_kept, is_surge, is_held;
};

struct timeline {
	uint32_t cluster;
	const char *name;
	const struct vm *vm; /* NULL: it is lost or deleted */
	bool has_disks;      /* it exists, and not all its volumes are gone */
	/* The oldest first. Those without a time come before all others. */
	struct timeline_point *v;
	size_t n, cap;
	/* Why backups, or points on hosts, may be missing; or NULL. */
	const char *store_gap, *host_gap;
	struct aside_list aside;
	struct arena mem;
};

/* The time that this takes depends only on that VM's points. */
void timeline_read(struct timeline *t, const struct model *m, uint32_t cluster,
    const char *name);
void timeline_free(struct timeline *t);

/* Every VM that exists, has a backup or is set aside, by cluster and name. The
 * caller frees the array with x_free. */
struct timeline_owner {
	uint32_t cluster;
	const char *name;
};
struct timeline_owner *timeline_owners(size_t *n, const struct model *m);

/* "backup", "snapshot" or "set-aside". */
const char *timeline_kind_name(enum timeline_kind kind);
/* The newest point of that name; or NULL. */
const struct timeline_point *
timeline_named(const struct timeline *t, const char *name);

/* What a time means. */
struct timeline_choice {
	const struct timeline_point *point;   /* NULL: there is none */
	const struct timeline_point *skipped; /* nearer; unusable or partial */
	const struct timeline_point *next; /* the first usable one after it */
};

/* Takes a point that is newer than all offered so far, if it is usable. */
void timeline_offer(struct timeline_choice *c, const struct timeline_point *p);

/* Finds the last usable point up to that time, inclusive. Only its name chooses
 * a point whose time is unknown or inexact, such as the writes that a failover
 * has lost. A point that lacks a volume is the last resort. */
struct timeline_choice
timeline_until(const struct timeline *t, int64_t ms, bool only_backups);

#endif
