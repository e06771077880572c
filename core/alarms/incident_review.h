#ifndef CORE_INCIDENT_REVIEW_H
#define CORE_INCIDENT_REVIEW_H

#include "core/alarms/alarm.h"

/* Guard keeps a cluster's incidents. While none runs, any session that acts
 * does. Zero the last member. */
struct incident_review {
	const struct model *model;
	uint32_t cluster;
	struct notice_sink to;
	/* Guard's; NULL in other sessions, which cannot tell a reboot. */
	const struct alarms *alarms;
	bool opens_none; /* as its notices reach no journal */
	/* A guard seems to run, but may have died: record only failed hosts. */
	bool only_failures;

	struct incidents all;
};

/* Opens, updates, ends and forgets incidents. */
void incident_review(struct incident_review *r);
/* Whether it has been over and acknowledged for a day. */
bool incident_is_history(const struct incident *i, const struct model *m);

#endif
