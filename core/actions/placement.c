/* The placement rules, for actions that choose a host without the planner.
 */
#include "core/actions/placement.h"

#include <string.h>

#include "core/protect/placerule.h"

/* MODEL_NONE: it runs on no reachable host. */
static uint32_t
host_after(const void *plan, const struct model *m, const struct vm *vm)
{
	const struct plan *p = plan;

	for (size_t i = p->n; i-- > 0;) {
		const struct request *r = &p->steps[i].req;

		if ((r->op == REQ_START || r->op == REQ_MIGRATE) &&
		    r->cluster == vm->cluster && strcmp(r->name, vm->name) == 0)
			return r->op == REQ_START ? r->host : r->to;
	}
	return placerule_host_now(m, vm);
}

bool
placement_objects(char *why, size_t size, const struct model *m,
    const struct vm *vm, uint32_t host, const struct plan *before)
{
	const struct placerule_future future = { host_after, before };

	return placerule_objects(why, size, m, vm, host,
	    before != NULL ? &future : NULL);
}

bool
placement_discourages(char *why, size_t size, const struct model *m,
    const struct vm *vm, uint32_t host, const struct plan *before)
{
	const struct placerule_future future = { host_after, before };

	return placerule_discourages(why, size, m, vm, host,
	    before != NULL ? &future : NULL);
}
