#ifndef BACKENDS_SPANCOPY_H
#define BACKENDS_SPANCOPY_H

#include "backends/monitor/spandb.h"
#include "core/monitor/stats.h"

/* Copies the past from one history to another, in batches of lines for
 * spanwrite_lines. The receiver stores how far it has come with each source, so
 * one that has lost its history gets all of it again. */

struct spancopy_cursor {
	int64_t seq;             /* of the last span; -1: it wants none */
	int64_t at[STATS_TIERS]; /* the first slot that may have changed */
};

/* On the receiver. */
struct spancopy_cursor spancopy_cursor(struct spandb *to, const char *source);
/* Appends the next batch. Returns whether there may be more. */
bool spancopy_read(struct buf *lines, struct spandb *from, const char *source,
    const struct spancopy_cursor *cursor);

#endif
