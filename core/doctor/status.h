#ifndef CORE_STATUS_H
#define CORE_STATUS_H

#include "core/alarms/alarm.h"
#include "core/base/arena.h"
#include "core/doctor/findings.h"

/* Whether everything is all right, in a line or a few for each topic. */

enum status_topic {
	STATUS_HOSTS,
	STATUS_VMS,
	STATUS_HA,
	STATUS_PROTECTION,
	STATUS_POOLS,
	STATUS_ALARMS,
	STATUS_NOTIFY,
	STATUS_TOPICS,
};

extern const char *const status_topics[STATUS_TOPICS];

struct status_line {
	enum status_topic topic;
	enum grade grade;
	size_t count; /* of the hosts, VMs or other things that it is about */
	const char *text;
	const char *next; /* a command without "xendeck "; "" if it is ok */
};

/* Set the first group of members, and zero the rest. */
struct status {
	const struct model *m;
	const struct alarms *alarms; /* NULL: they are unknown */
	bool has_journal;
	bool has_old_ha;   /* it needs another ha enable */
	bool is_monitored; /* a guard runs, if only with --monitor-only */

	struct status_line *v;
	size_t n, cap;
	size_t count[GRADE_COUNT];
	struct arena mem;
};

/* It knows the pools from the inventory, and free memory from prospects_note.
 */
void status_judge(struct status *s);
void status_free(struct status *s);

#endif
