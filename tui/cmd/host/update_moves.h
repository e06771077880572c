#ifndef TUI_CMD_HOST_UPDATE_MOVES_H
#define TUI_CMD_HOST_UPDATE_MOVES_H

#include "core/commands/stepargs.h"
#include "core/planner/replan.h"
#include "tui/session/session.h"

/* Plans the moves of a rolling update, for its steps and for its dry run. These
 * functions ask the hosts and wait for them. args: the KEY=VALUE lines of the
 * step. Free *r in any case. */

/* Whether the step has that argument. */

/* kind: REORG_EVACUATE or REORG_RETURN. *r is empty, except for its mark. */
int
update_moves_solve(struct replan *r, struct session *s, const struct host *h,
    enum reorg_goal kind, const struct update_args *args, struct err *err);

/* The same for an evacuation; -1 if the update must not go on with it. */
int update_moves_empty(struct replan *r, struct session *s,
    const struct host *h, const struct update_args *args, struct err *err);

/* Returns -1, with why the plan leaves its first VM behind. */
int update_moves_refuse(const struct replan *r, const char *advice,
    struct err *err);

/* Prints whether each host that the plan empties could be emptied now. */
void update_moves_forecast(const struct plan *p, struct session *s);

#endif
