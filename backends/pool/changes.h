#ifndef BACKENDS_CHANGES_H
#define BACKENDS_CHANGES_H

#include "backends/step/taskrun.h"
#include "core/base/ranges.h"

/* Change tracking on thick LVM, thin LVM and ZFS. A mark is a snapshot with a
 * device of its own; volume_remove removes it. After a function that fills
 * ranges, call ranges_free in any case. */

int changes_mark(struct taskrun *t, const char *host, const char *path,
    const char *mark, struct err *err);

/* The ranges in which `path`, a volume or a later mark of it, may differ from
 * the mark `base`. For a base of NULL, those that may hold data. `before` and
 * `after` are where the base and the path hold data, as in ranges_read. */
int changes_since(struct ranges *out, struct ranges *after,
    const struct ranges *before, struct taskrun *t, const char *host,
    const char *path, const char *base, struct err *err);

/* Where that volume may hold data. */
int changes_data(struct ranges *out, struct taskrun *t, const char *host,
    const char *path, struct err *err);

/* How a volume takes writes and discards. */
struct grain {
	int64_t bytes; /* of the blocks in which it must be written */
	enum grain_holes {
		GRAIN_NO_HOLES,   /* a discard frees nothing */
		GRAIN_ZERO_HOLES, /* a hole is as good as zeros */
		/* It reads as zeros, but a write to one part of it uncovers old
		 * data in the rest. */
		GRAIN_STALE_HOLES,
	} holes;
};

int changes_grain(struct grain *out, struct taskrun *t, const char *host,
    const char *path, struct err *err);

/* Fails if the volume's pool is that full, or it is a mark that has overflowed.
 * core/base/headroom.h has the percentages. */
int changes_check(struct taskrun *t, const char *host, const char *mark,
    int64_t percent, struct err *err);

/* Without a mark: reads both volumes, side by side, for the ranges in which the
 * copy differs. */
int changes_compare(struct ranges *out, struct taskrun *t, const char *host,
    const char *path, const char *copy_host, const char *copy, struct err *err);
/* Likewise, whether they are equal in that part. */
int changes_agree(bool *agree, struct taskrun *t, const char *host,
    const char *path, const char *copy_host, const char *copy,
    struct range part, struct err *err);

/* Keep a list in a file of this machine, for a later step. */
int changes_save(const struct ranges *r, const char *file, struct err *err);
int changes_load(struct ranges *r, const char *file, struct err *err);

#endif
