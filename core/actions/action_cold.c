/* reboot --cold: a stop and a start, which reads the definition. The VM must
 * not stop for a start that is known to fail. A guest without PV drivers has no
 * other reboot, as Xen has no reset button on x86 (XEN_DOMCTL_sendtrigger). */
#include <string.h>

#include "core/actions/action_priv.h"
#include "core/actions/comeback.h"
#include "core/actions/downtime.h"
#include "core/base/mem.h"
#include "core/model/defdiff.h"
#include "core/xen/xlcfg.h"

int
action_plan_cold_reboot(struct plan *p, const struct action *a,
    const struct vm_copy *c, const struct model *m, struct err *err)
{
	const struct vm *vm = model_vm(m, a->vm);
	uint32_t check = (uint32_t)p->n;
	struct downtime down;

	if (comeback_plan(p, m, vm, c->host, COMEBACK_AS_DEFINED, err) != 0 ||
	    (a->dead ? downtime_begin_proven(&down, p, vm, NULL, m, err) :
		       downtime_begin(&down, p, vm, m, err)) != 0 ||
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

bool
action_reboot_leaves_off(const struct action *a, const struct model *m)
{
	const struct vm *vm = model_vm(m, a->vm);
	struct arena mem = { NULL };
	const struct def *d;
	const char *action;
	struct xlcfg c;
	bool leaves_off;

	if (a->kind != ACTION_REBOOT || a->cold || vm == NULL ||
	    vm->ncopies != 1 || (d = def_of_vm(m, vm, vm->host)) == NULL)
		return false;
	xlcfg_read(&c, &mem, d->text, d->len);
	action = xlcfg_string(&c, "on_reboot");
	leaves_off = action != NULL && strstr(action, "restart") == NULL;
	arena_free(&mem);
	return leaves_off;
}

/* Old drivers do not announce themselves, and a domain may have another
 * on_reboot than its definition. So a guest that could not be started again
 * gets the plain reboot, which fails harmlessly in both cases. */
bool
action_reboots_cold(const struct action *a, const struct model *m,
    struct err *err)
{
	const struct vm *vm = model_vm(m, a->vm);
	struct err ignored;
	struct plan trial;
	int rc;

	if (!action_reboot_lacks_drivers(a, m) &&
	    !action_reboot_leaves_off(a, m))
		return a->kind == ACTION_REBOOT && a->cold;
	plan_init(&trial);
	rc = action_plan_cold_reboot(&trial, a, vm_main(vm), m,
	    err != NULL ? err : &ignored);
	plan_free(&trial);
	return rc == 0;
}
