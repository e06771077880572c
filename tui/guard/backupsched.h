#ifndef TUI_BACKUPSCHED_H
#define TUI_BACKUPSCHED_H

#include "core/guard/guard.h"
#include "tui/session/work.h"

/* Guard's scheduled backups and restore tests. All zeros is its first state. */
struct backupsched {
	struct mono backups_due, test_due;
	bool listing_backups,
	    listing_test;      /* the storage is being read for that */
	struct mono grace_end; /* for first backups that cannot work; or zero */
	struct mono relief_due; /* for the bases in a full pool */
	uint64_t relieved;      /* the serial of the last inventory for that */
	uint32_t test_vm;
	int removals;        /* of leftovers in a row; each doubles the wait */
	size_t urgent_hosts; /* that tests gave way to at the last turn */
};

struct backupsched_io {
	struct guard_io guard;
	struct work *work;
	struct guard *const *guards; /* by cluster; NULL: it is not guarded */
};

void backupsched_turn(struct backupsched *d, const struct backupsched_io *io);
/* Ends every test when a host fails, and a stopped VM's backup when an operator
 * needs that VM. It needs no inventory. */
void
backupsched_give_way(struct backupsched *d, const struct backupsched_io *io);
bool backupsched_is_running(const struct jobs *jobs);

#endif
