#ifndef CORE_PLANNER_RULEDIFF_H
#define CORE_PLANNER_RULEDIFF_H

#include "core/base/buf.h"
#include "core/model/model.h"

/* How other placement rules would change the failover forecast of a cluster. */
struct rulediff {
	/* A line for each host whose failure would end differently: "If adler
	 * fails: db2 would now restart, and test1 would be stopped." */
	struct buf harmful; /* some VM would be down that is not today */
	struct buf other;
	size_t skipped; /* hosts that a large cluster left no time for */
};

/* rules: see fleet_with_rules. The hosts of the changed VMs, given by their IDs
 * in the model, are compared first. */
void rulediff_make(struct rulediff *d, const struct model *m, uint32_t cluster,
    const struct conf *rules, const uint32_t *changed, size_t nchanged);
void rulediff_free(struct rulediff *d);

#endif
