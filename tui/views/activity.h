#ifndef TUI_VIEWS_ACTIVITY_H
#define TUI_VIEWS_ACTIVITY_H

#include "core/base/arena.h"
#include "core/jobs/jobs.h"
#include "tui/views/ui.h"

/* What the tab Jobs lists: the jobs of this console, of guard and of others,
 * the events that this console has seen, and the alarms from before it. */

/* A job has its own ID. All other entries have this bit in theirs. */
#define ACTIVITY_NO_JOB (UINT64_C(1) << 62)

/* It is a job, an event, or else the fold of the routine jobs of one purpose.
 */
struct activity_entry {
	uint64_t id;
	int64_t wall_ms;
	const struct job *job;
	const struct log_entry *event;
	unsigned purpose; /* of a fold: a REQUEST_FOR_ flag */
	size_t njobs;     /* in a fold */
	const char **vms; /* the names of the VMs that it is about */
	size_t nvms;
	/* The entry that it folds into; itself if there is none. */
	const struct activity_entry *leader;
};

struct activity {
	/* Jobs in progress come first, and then the newest. A leader is
	 * followed by the entries that fold into it. */
	struct activity_entry **v;
	size_t n, cap;
	struct arena mem;
};

/* It borrows from the frame. */
void activity_collect(struct activity *a, const struct frame *f);
void activity_free(struct activity *a);

#endif
