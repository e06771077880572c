#ifndef CORE_URGENCY_H
#define CORE_URGENCY_H

#include "core/protect/vmgaps.h"

/* Whether an alarm is worth getting up for. */

struct alarm;
struct alarms;
struct model;

enum urgency {
	URGENCY_NONE, /* a recovery or a test */
	URGENCY_NO_HURRY,
	URGENCY_TODAY,    /* a VM lacks protection that it was promised */
	URGENCY_STAND_BY, /* guard is still dealing with it */
	URGENCY_ACT_NOW,
	URGENCIES,
};

/* Guard's work on an outage is stuck if it takes longer. */
enum { URGENCY_PATIENCE_MS = 300000 };

enum urgency urgency_of(const struct alarms *a, const struct alarm *x,
    const struct model *m);
/* The protection that VMs lack because of it. */
enum vmgap_loss urgency_loss(const struct alarms *a, const struct alarm *x,
    const struct model *m);
/* "Act now: ", to begin a subject; or "". */
const char *urgency_lead(enum urgency u);

#endif
