#ifndef TUI_BACKUPDUTIES_H
#define TUI_BACKUPDUTIES_H

#include "core/ha/guard.h"
#include "tui/session/work.h"

/* Guard's scheduled backups and restore tests. All zeros is its first state. */
struct backupduties {
	struct mono backups_due, test_due;
	bool listing_backups,
	    listing_test; /* the storage is being read for that */
	uint32_t test_vm;
	int removals;        /* of leftovers in a row; each doubles the wait */
	size_t urgent_hosts; /* that tests gave way to at the last turn */
};

struct backupduties_io {
	struct guard_io guard;
	struct work *work;
	struct guard *const *guards; /* by cluster; NULL: it is not guarded */
};

void
backupduties_turn(struct backupduties *d, const struct backupduties_io *io);
/* Ends every test when a host fails. It needs no inventory. */
void
backupduties_give_way(struct backupduties *d, const struct backupduties_io *io);
bool backupduties_are_running(const struct jobs *jobs);

#endif
