#ifndef CORE_PACKAGES_H
#define CORE_PACKAGES_H

#include "core/commands/plan.h"
#include "core/model/model.h"

/* After ha enable, commands run on guard's host. It gets the large packages
 * that few commands use only when a plan needs them. */

struct packages {
	bool (*exists)(const char *pattern); /* of paths on this machine */
	bool only_required;
	struct buf names; /* those that the plan then installs */
};

/* Makes their installation the plan's first step. On an admin machine, this
 * and the next do nothing. */
void packages_offer(struct plan *p, struct packages *k, const struct model *m);
/* For an empty plan, after a refusal: installs what the inventory's source
 * needs before it can even be examined. */
void packages_offer_for_source(struct plan *p, struct packages *k,
    const struct model *m, const struct err *refusal);

#endif
