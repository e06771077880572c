#ifndef CORE_REORG_PRIV_H
#define CORE_REORG_PRIV_H

#include "core/planner/reorg.h"
#include "core/planner/route.h"
#include "core/planner/seats.h"

/* The parts of core/planner/reorg.c. */

/* What the goal makes of the fleet. The VMs that it is about, the most important
 * first, to be freed; *n of them. */
uint32_t *reorg_aim(struct seats *s, const struct reorg_want *want, size_t *n);

/* The fleet for that goal: f, or *own, in which nobody may be moved whose not_before
 * counts. own->vms is to be freed. */
const struct fleet *reorg_hold(struct fleet *own, const struct fleet *f,
    const struct reorg_want *want);
/* SEATS_HELD for those of them that BALANCE would move then. */
void reorg_mark_held(struct seats *end, const struct fleet *f);

/* Moves out of legs: what each waits for, why it is made, when. now: the fleet
 * before; end: in the end. */
void reorg_schedule(struct reorg *r, const struct reorg_want *want,
    const struct route *legs, const struct seats *now,
    const struct seats *end);

/* For whom the moves that make room do that. */
void reorg_name_whom(struct reorg *r, const struct seats *end);

/* What is not as the goal wants it, and why. */
void reorg_judge_left(struct reorg *r, const struct seats *end);

#endif
