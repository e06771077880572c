#ifndef CORE_DETOUR_H
#define CORE_DETOUR_H

#include "core/planner/route.h"

/* The way for few VMs, when none of them can go straight to its place: over any
 * hosts on which they, and others, can be meanwhile. As route_find; false: there is
 * none, or there are too many VMs. */
bool detour_find(struct route *r, const struct seats *goal, struct seats *now);

#endif
