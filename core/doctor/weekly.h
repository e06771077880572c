#ifndef CORE_WEEKLY_H
#define CORE_WEEKLY_H

#include "core/doctor/status.h"

/* The weekly report. It only presents the status, the alarms and the verdicts.
 */

/* An alarm of the history, which knows its age better than a process does. */
struct weekly_alarm {
	const char *cluster, *subject, *name, *text; /* as in its span */
	const char *acked_by; /* or NULL; it outlasts the journal's record */
	int64_t since_ms, seen_ms;
	bool has_ended;
};

/* For how long a VM has waited in the last week. */
struct weekly_slow {
	const char *cluster, *vm;
	int64_t total_ms, longest_ms;
	const char *text; /* of its longest span */
};

/* Set the first two members, and zero the rest. */
struct weekly {
	const struct status *status; /* already judged */
	const char *unread;          /* why the history is unknown; or NULL */

	struct weekly_alarm *past;
	size_t npast, cap;
	struct weekly_slow *slow;
	size_t nslow, slow_cap;
	const char *title; /* the verdict in a line */
	const char *body;  /* it begins with the title */
	struct arena mem;
};

/* A sink for the history's alarms and slow times, with the report as arg. Those
 * of one kind, subject and name must come together, the oldest first. */
void weekly_recall(void *arg, const struct span *s);
/* Sets title and body. */
void weekly_write(struct weekly *w);
void weekly_free(struct weekly *w);

/* --- weekly_open.c --- */

/* Appends what is open, acknowledged or on hold, and returns how many problems
 * these are. */
size_t weekly_put_open(struct buf *out, const struct weekly *w);

/* --- weekly_slow.c --- */

void weekly_recall_slow(struct weekly *w, const struct span *s);
/* Appends nothing unless a VM has waited for an hour. */
void weekly_put_slow(struct buf *out, const struct weekly *w);

#endif
