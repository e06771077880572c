#ifndef BACKENDS_BACKUP_FEED_H
#define BACKENDS_BACKUP_FEED_H

#include "backends/repository/repository.h"
#include "core/base/segments.h"

/* Stores the step's disk as one archive of files, as segments.h describes. */

struct backup_feed {
	struct repository *repository;
	const char *archive;
	const char *const *options; /* of borg create */
	struct segments *segments;  /* those that are read get new values */
	/* Whole segments. borg must know segment 0 and those with data, unless
	 * they are read. */
	const struct ranges *read;
	int64_t now_s; /* later than any read_s that borg has seen */
	/* After a failure. */
	bool forgotten; /* it was because borg did not know one */
	bool stored;    /* the archive may exist, and must be deleted */
};

int backup_feed(struct backup_feed *f, struct err *err);

#endif
