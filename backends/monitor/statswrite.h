#ifndef BACKENDS_STATSWRITE_H
#define BACKENDS_STATSWRITE_H

#include "backends/monitor/historydb.h"
#include "core/monitor/stats.h"

/* Writes statistics within one transaction. Set db, and zero the rest. */
struct statswrite {
	struct historydb *db;
	int64_t open[STATS_TIERS]; /* a slot that is known to exist */
};

/* Adds their table, unless it is there. */
void statswrite_set_up(struct historydb *d);
/* False: the span is of another kind. */
bool statswrite_span(struct statswrite *w, const struct span *s);

#endif
