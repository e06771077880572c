#ifndef CORE_REORG_PLAN_H
#define CORE_REORG_PLAN_H

#include "core/actions/action.h"
#include "core/commands/plan.h"
#include "core/planner/reorg.h"

/* From moves to what operators' actions are made of, and on to steps that hosts can
 * carry out. The fleet's ids are those of the model: a host's its index in the
 * configuration, a VM's its id. */

/* sworn: somebody has said that what ran on hosts that are silent runs no more. */
void reorg_action(struct action *a, const struct reorg *r, size_t move,
    const struct fleet *f, bool sworn);

/* Whether who swears that the goal's hosts are dead has to say it of that one, too: an
 * oath closes every gap in a proof, and it does not answer either. */
bool reorg_wants_oath(const struct reorg_want *want, uint32_t host,
    const struct fleet *f, const struct model *m);

/* Appends the steps of all moves. probes: what the hosts said, or NULL. sworn:
 * somebody has sworn that the hosts of that goal are dead, which says nothing of
 * others that are silent, unless they are host_rests_empty; or NULL. -1 and why the
 * first one cannot be done that cannot; *stuck, where it is wanted: its VM, without
 * which the rest may do; MODEL_NONE: it is about no single one. */
int reorg_plan(struct plan *p, const struct reorg *r, const struct fleet *f,
    const struct model *m, const struct probes *probes,
    const struct reorg_want *sworn, uint32_t *stuck, struct err *err);

#endif
