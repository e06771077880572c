#ifndef BACKENDS_BORG_READERS_H
#define BACKENDS_BORG_READERS_H

#include "backends/repository/repository.h"

/* Several borgs that each extract a share of one archive. Zero the struct
 * first, and call borg_readers_free in any case. */

enum { BORG_READERS_MAX = 4 };

struct borg_reader {
	struct tool borg;
	/* Its output from `at` to `end` has come before its turn. */
	char *ahead;
	size_t at, end;
	bool is_drained; /* its pipe has no more */
};

struct borg_readers {
	struct borg_reader v[BORG_READERS_MAX];
	size_t n;
};

/* The work, and what the reading machine has to spare. */
struct borg_readers_limits {
	int64_t bytes;
	int64_t kb_s; /* 0: no limit */
	size_t cores;
	int64_t memory_kb;
};

/* How many borgs pay within those limits; at least one. */
size_t borg_readers_within(struct borg_readers_limits l);
/* The same for a restore of that much data on this machine, now. */
size_t borg_readers_count(const struct taskrun *t, int64_t bytes);

/* Starts one more of `count` borgs, as borg extract --stdout with those words.
 */
int borg_readers_add(struct borg_readers *all, size_t count,
    const struct repository *r, const char *const *words, struct err *err);
/* Waits a moment for the borg k, and reads its log. Returns whether it has
 * output, or has ended. */
bool borg_readers_poll(struct borg_readers *all, size_t k);
/* After borg_readers_poll has returned true: whether its output has ended. */
bool borg_readers_has_ended(struct borg_readers *all, size_t k);
/* As tool_read, from the borg k. The others go on meanwhile. */
ssize_t borg_readers_read(struct borg_readers *all, size_t k, char *data,
    size_t n, struct err *err);
/* Ends them all, and zeroes the struct. */
void borg_readers_free(struct borg_readers *all);

#endif
