#ifndef CORE_SEARCH_H
#define CORE_SEARCH_H

#include "core/planner/seats.h"

/* Looks at every assignment that could be the best one: for small clusters, where
 * that is possible. s: the best that is known, with the way there in best; it gets
 * the better one, if there is any. now: the fleet before, as for route_find;
 * returned as it was. False: there were too many, or ways to them, and s is as it
 * was or better, but perhaps not the best. */
bool search_all(struct seats *s, struct seats *now, const uint32_t *named,
    size_t n, bool still, struct reorg_cost *best);

#endif
