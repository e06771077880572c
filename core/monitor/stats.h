#ifndef CORE_STATS_H
#define CORE_STATS_H

#include <stdbool.h>
#include <stdint.h>

#include "core/base/span.h"

/* The loads that guard records: share/doc/internals/history.md. Times are Unix
 * seconds. */

/* These numbers are stored. */
enum stats_metric {
	STATS_CPU,     /* per mille: of one CPU for a VM, of all for a host */
	STATS_MEMORY,  /* KiB */
	STATS_NETWORK, /* bytes/s, both ways */
	STATS_DISK,    /* likewise */
	/* Only a VM has these, and they have no graph. */
	STATS_WAIT,      /* for a CPU, per mille of the time */
	STATS_REQUESTS,  /* of its disks, a second */
	STATS_DISK_TIME, /* microseconds that a second's requests took */
	STATS_METRICS,
	STATS_GRAPHS = STATS_WAIT,
	/* A pool has these instead, in KiB. */
	STATS_USED = 0,
	STATS_SIZE,
};

enum stats_kind { STATS_OF_VM, STATS_OF_HOST, STATS_OF_POOL };

enum { STATS_MINUTE = 60, STATS_HOUR = 3600, STATS_DAY = 86400 };

/* A resolution. Each slot begins at a multiple of the step. */
struct stats_tier {
	int64_t step, keep;
};

enum { STATS_TIERS = 3, STATS_SLOTS_MAX = 1600 };

extern const struct stats_tier stats_tiers[STATS_TIERS]; /* finest first */

/* The samples of one metric in some time. Without any, that time is a gap. */
struct stats_sum {
	int64_t samples, total, peak;
};

/* A negative value is unknown, and adds nothing. */
void stats_sample(struct stats_sum *s, int64_t value);
void stats_add(struct stats_sum *s, const struct stats_sum *more);
/* Both are -1 for a gap. */
int64_t stats_average(const struct stats_sum *s);
int64_t stats_peak(const struct stats_sum *s);

/* The same on every machine. A pool's name is "HOST/POOL". */
int64_t
stats_series(enum stats_kind kind, const char *cluster, const char *name);

struct stats_row {
	int64_t step, at, series, metric;
	struct stats_sum sum;
};

enum { STATS_FIELDS = 7, STATS_NUMBER = 24 };

/* A row travels as a span of one of these kinds. */
#define STATS_NEW  "sample" /* a minute, which is added to each tier */
#define STATS_COPY "stats"  /* of another database */

void stats_put(const struct span_sink *to, const char *kind,
    const struct stats_row *row);
/* From such a span's data, or from the database. False: it is no valid row. */
bool stats_parse(struct stats_row *row, const char *text);
bool stats_read(struct stats_row *row, const char *const fields[STATS_FIELDS]);
/* Returns out. */
const char *stats_number(char out[STATS_NUMBER], int64_t n);

#endif
