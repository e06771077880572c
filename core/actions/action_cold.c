/* reboot --cold: a stop and a start, which reads the definition. The VM must
 * not stop for a start that is known to fail. A guest without PV drivers has no
 * other reboot, as Xen has no reset button on x86 (XEN_DOMCTL_sendtrigger). */
#include "core/actions/action_priv.h"
#include "core/actions/comeback.h"
#include "core/actions/downtime.h"
#include "core/base/mem.h"
#include "core/model/defpending.h"

static int
plan_check(struct plan *p, const struct def *d, const struct vm *vm,
    const struct vm_copy *c, const struct model *m, struct err *err)
{
	if (d != NULL && c->mem_kb > 0 && d->mem_kb > c->mem_kb &&
	    action_has_room(p, vm, c->host, d->mem_kb - c->mem_kb, m, err) != 0)
		return -1;
	return comeback_plan_start(p, m, vm, c->host, err);
}

int
action_plan_cold_reboot(struct plan *p, const struct vm *vm,
    const struct vm_copy *c, const struct model *m, struct err *err)
{
	uint32_t check = (uint32_t)p->n;
	struct arena a = { NULL };
	struct downtime down;
	int rc =
	    plan_check(p, defpending_def(&a, m, vm, c->host), vm, c, m, err);

	arena_free(&a);
	if (rc != 0 || downtime_begin(&down, p, vm, m, err) != 0 ||
	    downtime_end(&down, p, false, m, err) != 0) {
		plan_cut(p, check);
		return -1;
	}
	plan_after(p, down.first, down.first - 1);
	/* What kept the previous VM down would probably keep this one down too.
	 */
	if (check > 0)
		plan_after(p, check, check - 1);
	x_free(p->title);
	p->title = x_asprintf("stop and start %s on %s", vm->name,
	    model_host(m, c->host)->name);
	return 0;
}

bool
action_reboot_lacks_drivers(const struct action *a, const struct model *m)
{
	const struct vm *vm = model_vm(m, a->vm);

	return a->kind == ACTION_REBOOT && !a->cold && vm != NULL &&
	    vm->ncopies == 1 && vm_main(vm)->type == VM_TYPE_HVM &&
	    !vm_main(vm)->pv_reboot;
}

/* Old drivers do not announce themselves. So a guest that could not be started
 * again is asked with `xl reboot`, which fails harmlessly if it has none. */
bool
action_reboots_cold(const struct action *a, const struct model *m,
    struct err *err)
{
	const struct vm *vm = model_vm(m, a->vm);
	struct err ignored;
	struct plan trial;
	int rc;

	if (!action_reboot_lacks_drivers(a, m))
		return a->kind == ACTION_REBOOT && a->cold;
	plan_init(&trial);
	rc = action_plan_cold_reboot(&trial, vm, vm_main(vm), m,
	    err != NULL ? err : &ignored);
	plan_free(&trial);
	return rc == 0;
}
