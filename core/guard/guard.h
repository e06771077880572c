#ifndef CORE_GUARD_GUARD_H
#define CORE_GUARD_GUARD_H

#include "core/alarms/alarm.h"
#include "core/commands/probe.h"
#include "core/jobs/jobs.h"
#include "core/model/notice.h"
#include "core/planner/replan.h"

/* The decisions of `xendeck guard` for one cluster, by the model's clock.
 * share/doc/internals/fencing.md states the rules. */

struct guard_io {
	const struct model *model;
	const struct jobs *jobs;
	const struct probes *probes;
	const struct alarms *alarms;                        /* or NULL */
	uint64_t (*apply)(void *arg, const struct plan *p); /* the job's id */
	/* Answers come to probes. */
	void (*ask)(void *arg, uint32_t host, const char *lines);
	void (*ask_power)(void *arg, uint32_t host);
	void (*ask_moves)(void *arg, const struct replan *r);
	void (*notice)(void *arg, const struct notice *n);
	void *arg;
	bool quiet; /* guard reports, but starts no job */
	/* See core/ha/heldvm.h; or NULL. */
	void (*spare_held)(void *arg, struct fleet *f);
};

enum { GUARD_TURN_MS = 500 };

struct guard *guard_new(uint32_t cluster, const struct guard_io *io);
void guard_free(struct guard *g);
/* Call it every GUARD_TURN_MS. asking: a host still owes an answer. */
void guard_turn(struct guard *g, bool asking);
/* Renews the notice that guard runs, which a step of the clock may have ended.
 * Call it before the alarms are judged. */
void guard_renew(const struct guard *g);
/* Begins to balance the cluster. False: it is busy, or a host is in doubt. */
bool guard_balance(struct guard *g);

/* The host that should take guard over now, as its own has a fault; else
 * MODEL_NONE. It names one again only after a pause. */
uint32_t guard_take_successor(struct guard *g);

/* With ha = "hosts": why that host lacks the settings or decisions; or NULL. */
void guard_set_unsynced(struct guard *g, uint32_t host, const char *why);

#endif
