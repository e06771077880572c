#ifndef TESTS_LIB_EXHAUST_H
#define TESTS_LIB_EXHAUST_H

#include "core/planner/fleet.h"
#include "core/planner/reorg.h"

enum { EXHAUST_HOSTS = 4, EXHAUST_VMS = 6 };

/* The best that can be reached from what is, by looking at every state of a small
 * fleet that any steps lead to. Not for REORG_BALANCE, which has no single best.
 * at[]: where each VM is then; FLEET_NONE: nowhere. */
void exhaust(struct reorg_cost *best, uint32_t at[EXHAUST_VMS],
    const struct fleet *f, const struct reorg_want *want);

#endif
