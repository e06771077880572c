#ifndef CORE_RETENTION_H
#define CORE_RETENTION_H

#include <time.h>

#include "core/base/err.h"
#include "core/model/surge.h"

/* Which backups of one repository pruning deletes. */

enum retention_rule {
	RETENTION_LAST,
	RETENTION_HOURLY,
	RETENTION_DAILY,
	RETENTION_WEEKLY,
	RETENTION_MONTHLY,
	RETENTION_RULES
};

struct retention {
	long counts[RETENTION_RULES]; /* as borg-prune(1) has them */
	/* In place of the hours that each backup was promised; -1: none. */
	long within_hours;
	int64_t hold_s;         /* core/model/hold.h */
	int64_t acked_s, now_s; /* only for surge_is_acked */
	/* localtime_r, or NULL for UTC. */
	struct tm *(*calendar)(const time_t *, struct tm *);
};

/* In ascending order of value. */
enum retention_worth {
	RETENTION_EXPIRED,
	RETENTION_SPARE, /* only an excused burst keeps it */
	RETENTION_HOUR,  /* an hourly one that is not among the latest */
	RETENTION_HELD,  /* only a hold keeps it, also at the reserve */
	RETENTION_FIRM,
};

/* Reads a step's `keep`: "--keep-last=3 --keep-hourly=24 ...". */
int retention_read(struct retention *r, const char *keep, struct err *err);

/* Writes into a new backup's record the counts. Those above their defaults
 * go on holding for it and all earlier backups if the settings fall back to the
 * defaults, as they do after a total loss. Any other count replaces them. */
void retention_promise(struct surge_record *record, const struct retention *r);
/* Raises the rule to the longest with which a backup after since_s was made.
 * Returns whether that is another, so that somebody has shortened it. */
bool retention_recall(struct retention *r, const struct surge_point *v,
    size_t n, int64_t since_s);

/* Sets worth[i] for each of the backups, which come oldest first. Ages count
 * from the newest one, so nothing expires while backups fail. */
void retention_judge(enum retention_worth *worth, const struct surge_point *v,
    size_t n, const struct retention *r);

/* For a store in the reserve: expires the older half of the least valuable
 * kind. Returns their number; 0 if the rest must stay. */
size_t retention_give_up(enum retention_worth *worth, size_t n);

#endif
