#ifndef CORE_SURGESTATE_H
#define CORE_SURGESTATE_H

#include "core/model/notice.h"
#include "core/model/surge.h"

/* A VM's surge, by the journal. Each backup reports the point that it holds, as
 * "ID SECONDS KIB PERCENT"; the last two are 0 if the surge is no longer there.
 * The SECONDS of the point before the latest further surge may follow.
 * NOTICE_SURGE has the first such report, and the date of the last one's job.
 * NOTICE_SURGE_ACK gets that date, and covers every surge that began earlier.
 */

struct surgestate {
	char id[SURGE_ID]; /* of the last good backup */
	int64_t held_s, kb, percent;
	int64_t further_s; /* 0: none */
	int64_t seen_ms;   /* the date of the notice */
};

/* Whether that VM has a surge that nobody has acknowledged. */
bool surgestate_of(struct surgestate *s, const struct model *m,
    uint32_t cluster, const char *vm);
/* The last good point before its latest surge. */
int64_t surgestate_latest_s(const struct surgestate *s);
/* When its latest surge was found. */
int64_t surgestate_until_s(const struct surgestate *s);
/* What a step needs to know. */
struct surge_news
surgestate_news(const struct model *m, uint32_t cluster, const char *vm);
/* Takes a backup's report, from a job that was made at that time. */
void surgestate_put(const struct model *m, uint32_t cluster, const char *vm,
    const char *report, int64_t made_ms, const struct notice_sink *to);

#endif
