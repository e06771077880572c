#ifndef TESTS_LIB_INCIDENTRIG_H
#define TESTS_LIB_INCIDENTRIG_H

#include "core/monitor/escalation.h"
#include "tests/lib/world.h"

/* Hosts h0 and h1, and the parts of guard that report, in virtual time. db and
 * web run on h0. One action mails, and one runs a script. */
struct incidentrig {
	struct world w;
	bool off[2];
	uint32_t self; /* guard's host */
	bool mail_fails;
	struct buf mails, scripts; /* all that was delivered */
	unsigned nmails;

	struct alarms *alarms;
	struct quotas quotas;
	struct escalation escalation;
	struct outbox outbox;
	struct buf history[2]; /* by host */
	int64_t tries[16];
	size_t ntries;
};

enum { DB = 1, WEB }; /* their domain IDs and UUIDs */

void incidentrig_open(struct incidentrig *r);
void incidentrig_close(struct incidentrig *r);
void incidentrig_pass(struct incidentrig *r, int seconds);
/* Replaces guard by a new one on that host. */
void incidentrig_restart(struct incidentrig *r, uint32_t host);
/* One that lasts. A text of NULL withdraws it. */
void incidentrig_notice(struct incidentrig *r, enum notice_kind kind,
    const char *name, const char *text);
void incidentrig_cut(struct incidentrig *r, uint32_t host);
void
incidentrig_boot(struct incidentrig *r, uint32_t host, const char *boot_id);
/* Returns the last of the mails, from its subject on; or "". */
const char *incidentrig_newest(const struct incidentrig *r);
void incidentrig_start(struct incidentrig *r, unsigned vm, uint32_t host);

#endif
