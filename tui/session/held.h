#ifndef TUI_HELD_H
#define TUI_HELD_H

#include "core/jobs/otherjobs.h"
#include "core/planner/fleet.h"
#include "tui/session/session.h"

/* The VMs that the journal's open jobs hold: see core/ha/heldvm.h. These read
 * the journal themselves, so the console calls neither. */

/* Fills an empty list with the open jobs. A journal that cannot be read gives
 * none, and then refuses the failover's job too. */
void held_read_jobs(struct otherjobs *jobs, const struct session *s);
/* Leaves those VMs out of a failover's fleet. */
void held_spare(struct fleet *f, const struct session *s);
/* Waits until no job holds a VM that was left out. False: it has given up. */
bool held_await(const struct fleet *f, struct session *s);

#endif
