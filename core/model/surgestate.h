#ifndef CORE_SURGESTATE_H
#define CORE_SURGESTATE_H

#include "core/model/notice.h"
#include "core/model/surge.h"

/* A VM's open surges, by the journal. Each backup reports those of its record:
 *
 *	ID HOLD KIB PERCENT [HOLD...] [/FOUND]
 *
 * A HOLD is the time of the backup before a surge, in seconds. If the VM has
 * gone back in between, "=" and the time of that point follow. The ID and the
 * figures are those of the first; they are 0 if its surge is no longer there.
 * FOUND is the time of the backup that has shown the latest surge.
 *
 * NOTICE_SURGE has such a text, and the date of the last report's job. The date
 * of NOTICE_SURGE_ACK covers every earlier HOLD. */

struct surgestate {
	char id[SURGE_ID]; /* of the last good backup before the first surge */
	int64_t held_s, kb, percent;
	struct surgestate_hold {
		int64_t at_s, good_s;
	} holds[SURGE_HOLDS]; /* oldest first */
	size_t nholds;
	int64_t found_s; /* 0: unknown */
	int64_t seen_ms; /* the date of the notice */
};

/* Whether that VM has a surge that nobody has acknowledged. */
bool surgestate_of(struct surgestate *s, const struct model *m,
    uint32_t cluster, const char *vm);
/* The same by that NOTICE_SURGE, which may be NULL. */
bool surgestate_of_notice(struct surgestate *s, const struct model *m,
    const struct notice *n);
/* The last backup before its latest surge. */
int64_t surgestate_latest_s(const struct surgestate *s);
/* When its latest surge was found. */
int64_t surgestate_until_s(const struct surgestate *s);
/* The date of an acknowledgement that covers holds[i], and no later one. */
int64_t surgestate_ack_ms(const struct surgestate *s, size_t i);
/* What a step needs to know. */
struct surge_news
surgestate_news(const struct model *m, uint32_t cluster, const char *vm);
/* The surges that the newest of those backups holds; false if there is none.
 * Those that acked_s covers do not count. */
bool surgestate_of_points(struct surgestate *s, const struct surge_point *v,
    size_t n, int64_t acked_s, int64_t now_s);
/* Sets is_good[i] for the backups that stand for that point in this repository:
 * the last one up to then, and earlier ones until one is not damaged. */
void surgestate_mark(bool *is_good, const struct surge_point *v, size_t n,
    int64_t good_s);
void surgestate_print(struct buf *out, const struct surgestate *s);
/* Takes a backup's report, from a job that was made at that time. */
void surgestate_put(const struct model *m, uint32_t cluster, const char *vm,
    const char *report, int64_t made_ms, const struct notice_sink *to);

#endif
