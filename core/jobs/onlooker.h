#ifndef CORE_ONLOOKER_H
#define CORE_ONLOOKER_H

#include "core/alarms/alarm.h"
#include "core/jobs/oath.h"
#include "core/model/model.h"
#include "core/model/notice.h"

/* Who never acts, and hears of those who do by their journal. */

enum onlook_state {
	ONLOOK_UNKNOWN, /* nobody has looked yet */
	ONLOOK_NONE,    /* there is no journal */
	ONLOOK_READ,
	ONLOOK_BLIND,   /* there is one that cannot be read */
};

/* Each may be NULL. */
struct onlooker {
	/* As those of journal_sink. When a journal is gone, all that it said of
	 * hosts is over. */
	void (*alarm)(void *arg, const struct alarm_record *r);
	void (*oath)(void *arg, const struct oath *o);
	void (*maintain)(void *arg, const struct maintenance_record *r);
	/* When that is news; why: of ONLOOK_BLIND, one sentence. */
	void (*state)(void *arg, enum onlook_state s, const char *why);
	void *arg;
	void (*notice)(void *arg, const struct notice *n);
};

#endif
