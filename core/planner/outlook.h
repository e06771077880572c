#ifndef CORE_OUTLOOK_H
#define CORE_OUTLOOK_H

#include <stdbool.h>
#include <stdint.h>

#include "core/planner/fleet.h"

/* What happens when a host dies, before it dies. */

struct outlook { /* of one host's death */
	uint32_t restart; /* VMs for which there is room elsewhere right now */
	uint32_t wait;    /* for which it has to be made: others are moved or
	                   * stopped first */
	uint32_t lost;    /* for which there is none */
	uint32_t stopped; /* VMs of other hosts that give their room */
	uint32_t first;   /* the most important one that is lost; FLEET_NONE */
	bool rough;       /* a plan might find room for more */
};

/* One per host, into v; hosts that are down or empty get zeros. It is what a plan for
 * that death comes to (REORG_DOWN), but for hosts that are not the worst where too many
 * plans would be needed: those are rough. That takes seconds where little is free;
 * quick: only where all have room it is not rough. Returns the host whose death hurts most, by
 * who is lost, then by who has to wait; FLEET_NONE: none hurts. */
uint32_t outlook_each(const struct fleet *f, struct outlook *v, bool quick);

/* Also a host for each VM, on which it fits if its own dies; or FLEET_NONE. */
uint32_t outlook_each_to(const struct fleet *f, struct outlook *v, uint32_t *to,
    bool quick);

#endif
