#ifndef BACKENDS_BACKUP_DIFF_H
#define BACKENDS_BACKUP_DIFF_H

#include "backends/repository/repository.h"
#include "core/base/segments.h"

/* What a base, the snapshot that a backup has left on its host, lacks to become
 * the step's disk of the step's backup. */

struct backup_diff {
	struct segments base; /* its record */
	/* Whole segments: those to be read from the store, and those that have
	 * data only in the base. */
	struct ranges fetch, clear;
	const char *folder; /* of the archive's files, with its slash */
};

/* Chooses the base that needs the least data. It is of the same disk as the
 * step's `base`. -1 and why none will do. Call backup_diff_free in any case. */
int
backup_diff_find(struct backup_diff *d, struct repository *r, struct err *why);
void backup_diff_free(struct backup_diff *d);

#endif
