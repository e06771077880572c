#ifndef CORE_REORG_CHECK_H
#define CORE_REORG_CHECK_H

#include "core/base/err.h"
#include "core/planner/fleet.h"
#include "core/planner/reorg.h"

/* Is a plan right? Asked before one is run, whoever made it: the planner, an
 * operator's editor, a file. Shares no code with the planner. Both return 0, or
 * -1 and one sentence that names the first step or figure that is wrong. */

/* Its moves may be carried out as they are: whatever order and overlap their
 * `after` allow, no host ever has more than it can take and no hard rule is
 * broken. */
int reorg_check_moves(const struct fleet *f, const struct reorg_want *want,
    const struct reorg *r, struct err *err);

/* That, and all that it says of itself is true: times, room, what is left, what
 * it costs. */
int reorg_check(const struct fleet *f, const struct reorg_want *want,
    const struct reorg *r, struct err *err);

#endif
