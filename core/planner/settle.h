#ifndef CORE_SETTLE_H
#define CORE_SETTLE_H

#include "core/planner/seats.h"

/* Finds hosts for the VMs that a goal is about, by the order of costs that
 * core/planner/reorg.h has. */

enum { SETTLE_WORK = 4000000 };

/* Into the order in which they get their places: the most important and largest
 * first. */
void settle_sort(const struct seats *s, uint32_t *vms, size_t n);

/* vms: those with SEATS_NAMED, in that order. still: others stay where they are. work: how many
 * hosts may be looked at to make room. Leaves s at the best assignment found; what
 * has no place is nowhere, or where it was. */
void settle(struct seats *s, const uint32_t *vms, size_t n, bool still,
    long work);

/* Whether nobody among the changes since mark was stopped for nobody, and no group is
 * torn apart. */
bool settle_is_lawful(const struct seats *s, size_t mark);

/* Takes back what must not stay so among the changes since mark: a VM stopped for
 * nobody, a group torn apart; when need be all of them. True: nothing was wrong. */
bool settle_mend(struct seats *s, size_t mark);

/* Those who made room for one that did not come after all stay where they ran. True:
 * there were none. */
bool settle_spare(struct seats *s, size_t mark);

/* The host of least cost that takes the VM as it is now, or FLEET_NONE. */
uint32_t settle_host(const struct seats *s, uint32_t vm);

#endif
