#ifndef CORE_ROUTE_H
#define CORE_ROUTE_H

#include "core/planner/seats.h"

/* From where VMs are to where they shall be, in steps each of which is possible
 * when its turn comes. */

struct leg {
	uint32_t vm, from, to; /* FLEET_NONE: it does not run then */
	bool live;
	bool aside;            /* on the way to somewhere else */
};

struct route {
	struct leg *v;
	size_t n, cap;
	uint32_t moves, interrupted; /* as struct reorg_cost counts them */
	size_t stuck;                /* VMs for which there is no way */
	long looked;                 /* states that were looked at for it */
	bool doubt;                  /* not all ways were: there may be a better one */
};

/* goal: their places in the end. now: the same fleet before, to be taken back to
 * its mark before it is used again. Who is stuck stays where it is: goal is
 * changed to that. quick: ways that are hard to find may be missed. */
void route_find(struct route *r, struct seats *goal, struct seats *now,
    bool quick);
void route_free(struct route *r);

/* First one way, then the other. Who would be started and go on, or be stopped again,
 * starts where it is in the end, or not at all. */
void route_join(struct route *to, const struct route *a, const struct route *b,
    size_t nvms);

/* Whether there is room for it at this moment, and nobody that it has to be apart
 * from. Groups that want to be together are only looked at in the end. */
bool route_may_come(const struct seats *now, uint32_t vm, uint32_t host);

/* Fills moves and interrupted in. ran: per VM the host that it ran on at first. */
void route_count(struct route *r, const uint32_t *ran, size_t nvms);

#endif
