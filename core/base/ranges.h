#ifndef CORE_RANGES_H
#define CORE_RANGES_H

#include <stddef.h>
#include <stdint.h>

#include "core/base/err.h"

/* Parts of a disk, in bytes. They are sorted, apart and within the disk. Those
 * to be copied begin at a multiple of RANGES_GRAIN, which suits direct I/O on
 * any device. */

enum {
	RANGES_GRAIN = 64 << 10,
	RANGES_SUM_BYTES = 4 << 20, /* the block of one checksum */
	RANGES_MAX = 1 << 27,       /* in one answer; they take 2 GiB */
};

struct range {
	int64_t offset, bytes;
};

struct ranges {
	int64_t disk_bytes;
	struct range *v;
	size_t n, cap;
};

/* A host's answer, which may be too large for memory: the disk's size, its
 * lines, then "end". */
struct ranges_input {
	/* The next line without its newline; NULL after the last. */
	const char *(*next)(void *arg);
	void *arg;
};

/* After these two, call ranges_free in any case. */

/* Each line is "OFFSET LENGTH" for written data or "free OFFSET LENGTH" for a
 * hole, in any order. ZFS lists old holes too, so a hole counts as a change
 * only where `before` had data. `after`, unless it is NULL, gets where the disk
 * has data now. */
int ranges_read(struct ranges *r, struct ranges *after,
    const struct ranges *before, struct ranges_input in, struct err *err);
/* Each line is the checksum of a block. The result has the blocks of `source`
 * that differ in `copy`, or that it lacks. Both are read in turn. */
int ranges_compare(struct ranges *r, struct ranges_input source,
    struct ranges_input copy, struct err *err);

/* Makes each range whole blocks of that size. */
void ranges_widen(struct ranges *r, int64_t grain);

/* The whole disk; -1 if its size is negative, as after a failed question. */
int ranges_whole(struct ranges *r, int64_t disk_bytes);

/* Adds a range behind the last one. */
void ranges_append(struct ranges *r, int64_t offset, int64_t bytes);
/* Adds the parts of `other` that are within r's disk. */
void ranges_unite(struct ranges *r, const struct ranges *other);

/* Parts r into what lies within `other`, and the rest. Free both. */
void ranges_split(struct ranges *within, struct ranges *outside,
    const struct ranges *r, const struct ranges *other);
/* Drops all before that offset. */
void ranges_keep_from(struct ranges *r, int64_t offset);

int64_t ranges_bytes(const struct ranges *r);
void ranges_free(struct ranges *r);

/* Returns what follows the number and its separator; NULL if s is NULL or
 * something else. */
const char *ranges_number(int64_t *out, const char *s, char separator);

#endif
