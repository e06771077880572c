/* Plans for unfinished storage tasks. */
#include "core/storage/leftovers.h"

#include "core/base/mem.h"
#include "core/commands/unfinished.h"

int
leftovers_plan(struct plan *p, const struct model *m, struct err *err)
{
	x_replace(&p->title, "repair the unfinished storage jobs");
	for (const struct notice *n = NULL;
	     (n = notice_next(m, NOTICE_UNFINISHED, n)) != NULL;)
		if (unfinished_plan(p, n, 0, m, err) != 0)
			return -1;
	return unfinished_plan_debts(p, CONF_NO_CLUSTER, NULL, m, err);
}

static bool
can_run(const struct plan *p, size_t first, const struct model *m)
{
	for (size_t i = first; i < p->n; i++) {
		const struct request *r = &p->steps[i].req;

		if (inventory_of(m)->host_error[r->host] != NULL ||
		    model_conf(m)->clusters[r->cluster].read_only)
			return false;
	}
	return true;
}

void
leftovers_add(struct plan *p, const struct model *m)
{
	if (p->n == 0 || (p->steps[0].req.flags & REQUEST_RECOVERY) != 0)
		return;
	for (const struct notice *n = NULL;
	     (n = notice_next(m, NOTICE_UNFINISHED, n)) != NULL;) {
		size_t first = p->n;

		if (unfinished_plan(p, n, REQUEST_OPTIONAL, m, NULL) == 0 &&
		    !can_run(p, first, m))
			plan_cut(p, first);
	}
}
