#ifndef CORE_TIMELINE_H
#define CORE_TIMELINE_H

#include <stddef.h>

#include "core/base/err.h"
#include "core/config/conf.h"
#include "core/monitor/stats.h"

/* The past of one VM, host or pool, as read from the history. It holds no
 * pointer, so a child process can send it. */

enum { TIMELINE_NAME = 400, TIMELINE_MARKS = 100, TIMELINE_TEXT = 256 };

struct timeline_want {
	enum stats_kind kind;
	uint32_t cluster; /* CONF_NO_CLUSTER: the one that has had this VM */
	char name[TIMELINE_NAME];
	int64_t from, to;
	int enough;    /* slots; 0: as many as the history has */
	bool unmarked; /* only the figures */
};

/* In ascending order of concern. */
enum timeline_event {
	TIMELINE_SLOW,
	TIMELINE_RENAME,
	TIMELINE_WARNING,
	TIMELINE_MOVE,
	TIMELINE_ALARM,
	TIMELINE_FAILOVER,
};

struct timeline_mark {
	int64_t at;
	enum timeline_event event;
	char text[TIMELINE_TEXT];
	/* Only of TIMELINE_SLOW. The culprit may be "". */
	int64_t until;
	char cause[16], culprit[TIMELINE_TEXT / 2];
};

struct timeline {
	struct timeline_want want;
	struct err err;
	struct timeline_mark marks[TIMELINE_MARKS]; /* the oldest first */
	size_t nmarks;
	int64_t first, step; /* of the slots, which cover the wanted time */
	size_t n;            /* at least 1 */
	struct stats_sum slots[STATS_SLOTS_MAX][STATS_METRICS];
};

/* The slots from `first` to before `end`. */
struct timeline_range {
	size_t first, end;
};

/* All of it is a gap, at the finest step that reaches back so far. To be freed.
 */
struct timeline *timeline_new(const struct timeline_want *want, int64_t now);
/* Takes an alarm, a mark or a slow time. If there are too many, the least of
 * them go. */
void timeline_mark(struct timeline *t, const struct span *s);

int64_t timeline_time(const struct timeline *t, size_t slot);
/* The nearest one. */
size_t timeline_slot(const struct timeline *t, int64_t at);
struct timeline_range timeline_all(const struct timeline *t);
struct stats_sum timeline_sum(const struct timeline *t,
    enum stats_metric metric, struct timeline_range r);
/* Of slots with the same peak, that with the highest average. */
size_t timeline_peak(const struct timeline *t, enum stats_metric metric,
    struct timeline_range r);
bool timeline_is_empty(const struct timeline *t);

/* What a forecast looks back on. */
enum { TIMELINE_TREND = 8 * STATS_DAY };

/* Of a pool: the days until it is full. -1 if it does not grow, or has less
 * than three days of data. */
int64_t timeline_days_left(const struct timeline *t);

#endif
