#ifndef CORE_SURGE_H
#define CORE_SURGE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "core/base/buf.h"

/* How much each backup changed, and whether that was a surge: far more than is
 * usual for its VM. Times are in seconds since 1970. */

enum surge_kind {
	SURGE_NONE,
	SURGE_FOUND,
	SURGE_EXPLAINED, /* by a job that recurs */
};

enum { SURGE_BURSTS = 8, SURGE_HOLDS = 5, SURGE_ID = 24, SURGE_COUNTS = 5 };

enum { SURGE_IDLE_S = 25 * 3600 }; /* the longest day */

/* What a backup says of itself. A zeroed one is that of an earlier release. */
struct surge_record {
	bool is_known;       /* the next three are */
	int64_t kb, data_kb; /* that changed; that the VM has */
	int64_t span_s;      /* since the backup before it, or the idle hours */
	int64_t idle;        /* hours before it that have needed no backup */
	enum surge_kind kind;
	int64_t packed;  /* disks whose figures are borg's, and so compressed */
	bool is_excused; /* it is a burst that has no hold of its own */
	bool is_manual;  /* no schedule has made it */
	int64_t hours;   /* for which its schedule has promised to keep it */
	int64_t counts[SURGE_COUNTS]; /* core/model/retention.h */
	int64_t back_s;  /* the backup that its VM has gone back to; or 0 */
	int64_t until_s; /* the journal held the backups up to then; or 0 */
	/* Each backup inherits the rest, since pruning deletes the others. */
	int64_t holds_s[SURGE_HOLDS]; /* the backup before each open surge */
	size_t nholds;
	struct surge_burst {
		int64_t at_s, kb;
	} bursts[SURGE_BURSTS]; /* the surges of the last week, oldest first */
	size_t nbursts;
};

/* One backup of a repository. */
struct surge_point {
	int64_t at_s, size_kb; /* of its disks */
	bool is_damaged;
	struct surge_record r;
	bool is_kept; /* by backup keep */
};

/* What the journal knows of a VM. Each is 0 if there is none. */
struct surge_news {
	int64_t held_s;  /* the last good point of its alarm */
	int64_t acked_s; /* the surges after earlier points are acknowledged */
	int64_t reverted_s; /* its last rewind, restore or rollback */
	int64_t restored_s; /* the time of the point that it has got then */
	bool is_hourly;     /* its hours without a write get no backup */
};

/* The text is one word. Reading ends at a blank, and skips unknown items. */
void surge_read(struct surge_record *r, const char *text);
void surge_put(struct buf *out, const struct surge_record *r);
/* Whether nothing had changed. Only such a backup may stand for the hours up to
 * the next one, and for at most SURGE_IDLE_S. */
bool surge_is_idle(const struct surge_record *r);
bool surge_has_counts(const struct surge_record *r);

/* In a full list, the oldest gives way, but never the first hold. */
void surge_add_burst(struct surge_record *r, struct surge_burst b);
void surge_add_hold(struct surge_record *r, int64_t at_s);

/* Returns out: the ID of the backup that began then. */
const char *surge_id(char out[SURGE_ID], int64_t at_s);

/* Completes the record of a new backup, v[n - 1], which has only its figures.
 * The others are the earlier ones, oldest first. */
void surge_judge(struct surge_point *v, size_t n, struct surge_news news);

/* Whether the VM has gone back between the last two of n > 1 backups. */
bool surge_has_gone_back(const struct surge_point *v, size_t n,
    struct surge_news news);
/* Returns the index of the backup against which to measure v[n - 1]: the one
 * before it, or the last one up to the point that the VM has gone back to. */
size_t
surge_base(const struct surge_point *v, size_t n, struct surge_news news);

/* Whether an acknowledgement covers the surge that followed that point. */
bool surge_is_acked(int64_t held_s, int64_t acked_s, int64_t now_s);

#endif
