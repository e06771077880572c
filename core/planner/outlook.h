#ifndef CORE_OUTLOOK_H
#define CORE_OUTLOOK_H

#include <stdbool.h>
#include <stdint.h>

#include "core/planner/fleet.h"
#include "core/planner/reorg.h"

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

/* What becomes of a VM if its host dies. */
struct outlook_vm {
	uint32_t to;       /* where it fits; or FLEET_NONE */
	enum left_why why; /* it fits nowhere, unless the outlook is rough */
};

/* Also that for each VM. */
uint32_t outlook_each_to(const struct fleet *f, struct outlook *v, struct outlook_vm *to,
    bool quick);

#endif
