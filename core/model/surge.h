#ifndef CORE_SURGE_H
#define CORE_SURGE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "core/base/buf.h"

/* How much each backup changed, and whether that was a surge: far more than is
 * usual for its VM. Times are in seconds since 1970. */

enum surge_kind {
	SURGE_NONE,
	SURGE_FOUND,
	SURGE_EXPLAINED, /* by a rewind, or a job that recurs */
};

enum { SURGE_BURSTS = 8, SURGE_FURTHER = 4, SURGE_ID = 24 };

/* What a backup says of itself. A zeroed one is that of an earlier release. */
struct surge_record {
	bool is_known;       /* the next three are */
	int64_t kb, data_kb; /* that changed; that the VM has */
	int64_t span_s;      /* since the backup before it */
	enum surge_kind kind;
	/* Each backup inherits the rest, since pruning deletes the others. */
	int64_t held_s; /* the last good point before a surge; 0: none */
	int64_t further_s[SURGE_FURTHER]; /* and before the latest since then */
	size_t nfurther;
	struct surge_burst {
		int64_t at_s, kb;
	} bursts[SURGE_BURSTS]; /* the surges of the last week, oldest first */
	size_t nbursts;
};

/* One backup of a repository. */
struct surge_point {
	int64_t at_s, size_kb; /* of its disks */
	bool is_damaged;
	struct surge_record r;
};

/* What the journal knows of a VM. Each is 0 if there is none. */
struct surge_news {
	int64_t held_s;  /* the last good point of its alarm */
	int64_t acked_s; /* the surges after earlier points are acknowledged */
	int64_t reverted_s; /* its last rewind, restore or rollback */
};

/* The text is one word. Reading ends at a blank, and skips unknown items. */
void surge_read(struct surge_record *r, const char *text);
void surge_put(struct buf *out, const struct surge_record *r);

/* Returns out: the ID of the backup that began then. */
const char *surge_id(char out[SURGE_ID], int64_t at_s);

/* Completes the record of a new backup, v[n - 1], which has only its figures.
 * The others are the earlier ones, oldest first. */
void surge_judge(struct surge_point *v, size_t n, struct surge_news news);

/* Whether an acknowledgement covers the surge that followed that point. */
bool surge_is_acked(int64_t held_s, int64_t acked_s, int64_t now_s);
/* Sets held[i] for the backups that stand for that point in this repository:
 * the last one up to then, and earlier ones until one is not damaged. */
void
surge_mark(bool *held, const struct surge_point *v, size_t n, int64_t held_s);

#endif
