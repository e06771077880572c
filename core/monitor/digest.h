#ifndef XENDECK_DIGEST_H
#define XENDECK_DIGEST_H

#include "core/monitor/episode.h"

/* The message that tells people the present state of a cluster; private to the
 * escalation. See share/doc/internals/incidents.md. */

enum { DIGEST_GISTS = 4 };

/* Of one cluster. */
struct digest {
	int64_t sent_ms;   /* the last message; or 0 */
	int64_t urgent_ms; /* "Act now" has been repeated since then; or 0 */
	bool is_owed;      /* an earlier guard has not delivered one */
	bool was_owed;     /* as recorded */
	struct mono blind_until; /* a new guard lacks its alarms until then */
	int64_t recalled_ms;     /* when that record was written */

	uint64_t state;     /* a hash of what waits to be told; or 0 */
	struct mono steady; /* since then */
	struct mono latest; /* the message goes then, steady or not */

	unsigned rank;                /* of the last message's leading alarm */
	uint64_t gists[DIGEST_GISTS]; /* of the last messages */
	unsigned repeats;             /* of these in a row */
};

/* digest.c */
bool digest_is_for(const struct conf_reaction *r);
/* Takes over an earlier guard's record; ignores other spans. */
void digest_recall(struct escalation *e, const struct span *s);
/* After the episodes have followed their alarms. */
void digest_turn(struct escalation *e, uint32_t cluster);
enum outbox_truth digest_review(struct escalation *e,
    const struct conf_reaction *r, struct notification *n, struct arena *mem);

/* digest_text.c. lead: the worst that is open, or NULL. */
struct notification digest_compose(struct arena *mem,
    const struct escalation *e, const struct conf_reaction *r, uint32_t cluster,
    const struct episode *lead);

#endif
