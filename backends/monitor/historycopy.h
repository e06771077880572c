#ifndef BACKENDS_HISTORYCOPY_H
#define BACKENDS_HISTORYCOPY_H

#include "backends/monitor/historydb.h"
#include "core/monitor/stats.h"

/* Copies the past from one history to another, in batches of lines for
 * historywrite_lines. The receiver stores how far it has come with each source,
 * so one that has lost its history gets all of it again. */

struct historycopy_cursor {
	int64_t seq;             /* of the last span; -1: it wants none */
	int64_t at[STATS_TIERS]; /* the first slot that may have changed */
};

/* On the receiver. */
struct historycopy_cursor
historycopy_cursor(struct historydb *to, const char *source);
/* Appends the next batch. Returns whether there may be more. */
bool historycopy_read(struct buf *lines, struct historydb *from,
    const char *source, const struct historycopy_cursor *cursor);

#endif
