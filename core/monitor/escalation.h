#ifndef XENDECK_ESCALATION_H
#define XENDECK_ESCALATION_H

#include "core/alarms/alarm.h"
#include "core/monitor/notify.h"
#include "core/monitor/quota.h"

/* Records alarms in the history and runs their actions when they are due. Set
 * the first six members and zero the rest. */
struct escalation {
	const struct model *model;
	const struct alarms *alarms;
	const char *cluster; /* NULL: all */
	struct quotas *quotas;
	struct span_sink history;
	/* Gets history.arg. x is NULL once the alarm has ended. */
	void (*react)(void *arg, const struct conf_reaction *r,
	    const struct notification *n, const struct alarm *x);

	struct episode **v; /* sorted */
	size_t n, cap;
};

void escalation_free(struct escalation *e);
/* Takes over an alarm that an earlier guard left open; ignores other spans. */
void escalation_recall(struct escalation *e, const struct span *s);
void escalation_turn(struct escalation *e);

#endif
