#ifndef BACKENDS_EXPECTED_H
#define BACKENDS_EXPECTED_H

#include <stdbool.h>
#include <stdint.h>

#include "core/base/buf.h"

/* The record of a repository: the backups that it should have, and those that
 * xendeck has deleted. Each machine has one, and so has the repository. */

enum {
	EXPECTED_ID = 24,
	/* Of each kind, in the repository. Its record is one argument of borg.
	 */
	EXPECTED_STORED = 2000,
};

/* Before an ID: all earlier backups, whose own IDs are unknown. */
#define EXPECTED_BEFORE "<"

struct expected_backup {
	char id[EXPECTED_ID];
	long parts;   /* its archives of disks and boot files */
	long deleted; /* the version that has recorded that; or 0 */
	bool is_kept;
};

/* Zeroed, it is empty. */
struct expected {
	long version;   /* it rises with each record in the repository */
	long forgotten; /* deletions up to that version are no longer listed */
	int64_t removed_s; /* the last time of core/model/removal.h; or 0 */
	struct expected_backup *v; /* by ID */
	size_t n, cap;
};

/* Reads any text; what is malformed is skipped. */
void expected_parse(struct expected *e, const char *text);
/* Prints one line, with at most that many of the backups that should exist. */
void expected_print(struct buf *out, const struct expected *e, size_t most);
/* Returns the entry, which is added if need be. It holds until the next call.
 */
struct expected_backup *expected_entry(struct expected *e, const char *id);
/* Adds the news of the repository's record to this machine's. */
void expected_merge(struct expected *own, const struct expected *stored);
/* Forgets the oldest deletions, until at most that many are left. */
void expected_trim(struct expected *e, size_t most);
void expected_free(struct expected *e);

#endif
