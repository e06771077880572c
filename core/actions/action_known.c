/* Starting a VM whose definition is on no host that answers: what a silent host
 * said last is written to another one, checked by xl there, and started. None
 * of that proves that the VM is not running on the silent host: the rules for a
 * start are the same, and the operator has to swear. */
#include <string.h>

#include "core/actions/action_priv.h"
#include "core/actions/defplan.h"
#include "core/base/mem.h"
#include "core/model/defdiff.h"
#include "core/safety/safety.h"

const struct def *
action_known(const struct model *m, const struct vm *vm)
{
	const struct def *found = NULL;

	FOR_EACH_HOST (h, m) {
		const struct def *d = NULL;

		if (h->cluster != vm->cluster || model_defs(m, h->id) == NULL)
			continue;
		d = def_of_vm(m, vm, h->id);
		if (d != NULL && h->health == HOST_LIVE)
			return NULL;
		if (d == NULL || (found != NULL && h->id != vm->def_host))
			continue;
		found = d;
	}
	return found;
}

int
action_add_known(struct plan *p, struct request *r, const struct def *d,
    const struct vm *vm, const struct model *m, struct err *err)
{
	size_t n = p->n;

	/* What the rules say comes first. */
	if (safety_check(m, r, MONO_ZERO, err) != 0 ||
	    defplan_write(p, m, vm, r->host, r->arg, NULL, d->text, err) != 0) {
		request_free(r);
		plan_cut(p, n);
		return -1;
	}
	if (action_add(p, r, NULL, m, err) != 0) {
		plan_cut(p, n);
		return -1;
	}
	plan_after(p, (uint32_t)p->n - 1, (uint32_t)p->n - 2);
	return 0;
}
