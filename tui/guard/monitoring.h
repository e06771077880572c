#ifndef TUI_GUARD_MONITORING_H
#define TUI_GUARD_MONITORING_H

#include "core/monitor/checker.h"
#include "core/monitor/escalation.h"
#include "core/monitor/outbox.h"
#include "core/monitor/quota.h"
#include "core/monitor/sampler.h"
#include "tui/guard/reporting.h"
#include "tui/session/historyin.h"
#include "tui/session/session.h"

/* Guard's monitoring: checks, history, alarm actions and the metrics file. Set
 * the members up to arg and zero the rest. */
struct monitoring {
	struct session *s;
	struct alarms *alarms;
	const char *cluster; /* NULL: all */
	void (*log)(const char *lead, const char *text);
	/* Does restart-vm and balance. NULL: nothing may be changed. */
	int (*act)(void *arg, enum reaction_type type, const struct alarm *x,
	    struct err *err);
	/* Its host may be cut off while guard runs elsewhere, so what it sees
	 * must not count for availability. */
	bool stands_in;
	void *arg;

	struct checker checker;
	struct sampler sampler;
	struct escalation escalation;
	struct outbox outbox;
	struct reporting reporting;
	struct quotas quotas;
	struct historyin history_in;
	struct backend *checks, *actions, *heartbeats;
	struct mono begin, metrics_due, heartbeat_due;
	bool heartbeat_fails;
	int64_t event_ms; /* of the last event, to keep their times distinct */
	unsigned failed;  /* actions */
};

void monitoring_open(struct monitoring *o);
/* With ha = "hosts", once the model has the journal's notices. A guard that
 * only monitors has no journal.put. */
void monitoring_take_over(struct monitoring *o, struct notice_sink journal);
/* After alarms_update, about twice a second. */
void monitoring_turn(struct monitoring *o);
/* Sends a test through every action that notifies, with one try each. Returns
 * how many. */
size_t monitoring_test(struct monitoring *o);
/* Tests each mail and webhook from the other hosts that may run guard. It
 * blocks, needs only s and log, and returns how many have failed. */
size_t monitoring_test_peers(const struct monitoring *o);
/* Waits that long for actions under way. Returns how many have failed. */
size_t monitoring_close(struct monitoring *o, int64_t wait_ms);

#endif
