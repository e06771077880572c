#ifndef CORE_STATUS_H
#define CORE_STATUS_H

#include "core/alarms/alarm.h"
#include "core/base/arena.h"
#include "core/base/err.h"
#include "core/config/confstore.h"
#include "core/doctor/findings.h"
#include "core/protect/remedy.h"

/* Whether everything is all right, in a line or a few for each topic. */

enum status_topic {
	STATUS_INCIDENTS, /* it has no line while there is none */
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
	const char *kind; /* for scripts: "unreachable", or the name of a gap or
			     alarm */
	const char *subjects; /* all names, with spaces between */
	size_t count; /* of the hosts, VMs or other things that it is about */
	const char *text;
	/* Its remedy, in the words of remedy.h. Each may be "". */
	enum remedy_kind remedy;
	const char *next, *form, *note, *caution;
};

/* Set the first group of members, and zero the rest. */
struct status {
	const struct model *m;
	const struct alarms *alarms; /* NULL: they are unknown */
	const char *passphrase;      /* as in struct sheet */
	/* Stores on other machines that get unencrypted backups unasked. */
	struct confstore_list exposed;
	const char *open_file; /* with a secret that all can read; or NULL */
	bool has_journal;
	bool has_old_ha;   /* it needs another ha enable */
	bool is_monitored; /* a guard runs, if only with --monitor-only */

	enum status_topic topic; /* under way */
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
