#ifndef XENDECK_ESCALATION_H
#define XENDECK_ESCALATION_H

#include "core/alarms/alarm.h"
#include "core/monitor/outbox.h"
#include "core/monitor/quota.h"

/* Records alarms in the history and runs their actions when they are due. Set
 * the members before v, and zero the rest. */
struct escalation {
	const struct model *model;
	struct alarms *alarms;
	const char *cluster; /* NULL: all */
	struct quotas *quotas;
	struct span_sink history;
	/* Gets history.arg. x is NULL for an end, and for a digest. */
	void (*react)(void *arg, const struct conf_reaction *r,
	    const struct notification *n, const struct alarm *x);
	/* Only for a guard that can move, and writes the journal. */
	struct notice_sink journal;
	const struct outbox *outbox;

	struct episode **v; /* sorted */
	size_t n, cap;
	struct digest *digests; /* by cluster; or NULL */
	int64_t
	    handover_ms; /* another host's guard has taken over what is older */
};

void escalation_free(struct escalation *e);
/* Takes over an alarm that an earlier guard left open; ignores other spans. */
void escalation_recall(struct escalation *e, const struct span *s);
/* Returns who had acknowledged the alarm of that span, which the text borrows
 * from; or NULL. */
const char *escalation_acked_by(const struct span *s);
/* After that, with ha = "hosts": takes over from the guard of another host. */
void escalation_take_over(struct escalation *e, const struct host *self);
void escalation_turn(struct escalation *e);
/* For outbox.review, after the first turn. The cluster must exist. */
enum outbox_truth escalation_review(struct escalation *e,
    const struct conf_reaction *r, struct notification *n, struct arena *mem);

#endif
