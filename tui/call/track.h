#ifndef TUI_CALL_TRACK_H
#define TUI_CALL_TRACK_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* A VM's timeline as a row of a listing, which owns all of it. It is a copy of
 * core/restore/timeline.h, since a row outlives the inventory. */

enum track_kind { TRACK_BACKUP, TRACK_SNAPSHOT, TRACK_ASIDE };

struct track_point {
	enum track_kind kind;
	int64_t ms, changed_kb; /* -1: unknown */
	const char *name;       /* as `rewind --to` takes it */
	const char *place;      /* its stores with commas, or its host */
	const char *obstacle;   /* why the VM cannot go back to it; or NULL */
	const char *cause;      /* of set-aside disks, such as "rewind" */
	bool is_partial, is_surge, is_held;
	/* Of a backup's best copy, as in struct backup. */
	const char *store, *taken, *verified, *tested, *note;
	int64_t kb;
	bool has_failed;    /* its verification or its restore test */
	const char *bad_in; /* a store whose copy is damaged; or NULL */
};

struct track {
	const char *vm;        /* as its backups are named */
	struct track_point *v; /* the oldest first */
	size_t n;
	bool exists;        /* the VM is neither lost nor deleted */
	bool lacks_backups; /* a store could not be listed */
	bool can_undo;
	/* The last backup before a surge that is recent, or that nobody has
	 * acknowledged; or NULL. */
	const struct track_point *before_surge;
	const char *warning; /* about the VM or its schedule; or NULL */
};

#endif
