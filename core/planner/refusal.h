#ifndef CORE_REFUSAL_H
#define CORE_REFUSAL_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "core/planner/fleet.h"
#include "core/model/model.h"
#include "core/planner/reorg.h"

/* What hosts had against a plan's moves when they were asked: facts for the
 * next plan, which does without such moves. */

struct refusal {
	uint32_t vm, host; /* of the model */
	bool cold;         /* as in struct fleet_refusal */
	bool is_slow;      /* a live migration would pause it for too long */
	char *why;
};

struct refusals {
	struct refusal *v;
	size_t n, cap;
};

struct probes;

/* Looks at all moves that take a VM to a host. Returns how many cannot be
 * made for a reason that is new. What else is known to be in these VMs' way is
 * noted as well, but for what the planner sees by itself. */
size_t refusals_find(struct refusals *to, const struct reorg *r,
    const struct fleet *f, const struct model *m, const struct probes *probes);
/* The VM cannot go to that host at all. False: that was known. */
bool refusals_add(struct refusals *to, uint32_t vm, uint32_t host,
    const char *why);
/* A VM that would be paused for too long is not shut down in place of that. */
void refusals_spare_slow(struct refusals *v);
/* The sealed fleet knows of these then, and of no others; it has its own
 * copies. */
void refusals_apply(const struct refusals *v, struct fleet *f);
void refusals_free(struct refusals *v);

#endif
