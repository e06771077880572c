/* The text of a NOTICE_VM_PAUSED is "DOMID BOOT_ID". */
#include "core/model/pausestate.h"

#include <stdio.h>
#include <string.h>

#include "core/model/debtindex.h"
#include "core/model/wanted.h"

/* The pause for a snapshot or a start is shorter, and gets no notice. */
enum { ROUTINE_MS = 60000 };

static const char *
domain_of(char out[NOTICE_TEXT], const struct model *m, const struct vm *vm)
{
	snprintf(out, NOTICE_TEXT, "%u %s", vm_main(vm)->domid,
	    wanted_boot_id(model_host(m, vm->host)));
	return out;
}

/* Returns the notice of the domain that is paused now; or NULL. */
static const struct notice *
find_pause(const struct model *m, const struct vm *vm)
{
	const struct notice *n =
	    notice_find(m, NOTICE_VM_PAUSED, vm->cluster, vm->name);
	char domain[NOTICE_TEXT];

	if (n == NULL || strcmp(n->text, domain_of(domain, m, vm)) != 0)
		return NULL;
	/* One from the future has no age. */
	return notice_since_ms(m, notice_at_ms(n)) != INT64_MAX ? n : NULL;
}

static int64_t
paused_ms(const struct model *m, const struct vm *vm)
{
	const struct notice *n = find_pause(m, vm);

	return n != NULL ? notice_since_ms(m, notice_at_ms(n)) :
			   mono_diff_ms(model_now(m), vm->since);
}

void
pausestate_follow(const struct model *m, const struct vm *vm,
    const struct notice_sink *to)
{
	struct notice n =
	    notice_now(m, NOTICE_VM_PAUSED, vm->cluster, vm->name, NULL);
	char domain[NOTICE_TEXT];

	/* A new guard may not have heard of the domain yet. */
	if (vm->ncopies == 0 || model_vm_stale(m, vm) ||
	    vm->conflict != CONFLICT_NONE)
		return;
	if (vm->state != VM_PAUSED) {
		notice_keep(m, n, to);
	} else if (find_pause(m, vm) == NULL &&
	    paused_ms(m, vm) >= ROUTINE_MS) {
		n.text = domain_of(domain, m, vm);
		n.until_ms -= paused_ms(m, vm);
		to->put(to->arg, &n);
	}
}

/* One that was started with --paused, and has never run, is not wanted yet. */
static bool
should_run(const struct model *m, const struct vm *vm)
{
	if (vm->conf != NULL && vm->conf->watch == TRI_NO)
		return false;
	return vm_main(vm)->ran || wanted_find(&(struct wanted){ 0 }, m, vm);
}

bool
pausestate_is_overdue(const struct model *m, const struct vm *vm)
{
	return vm->state == VM_PAUSED && vm->conflict == CONFLICT_NONE &&
	    paused_ms(m, vm) >= PAUSESTATE_LIMIT_MS && should_run(m, vm);
}

bool
pausestate_is_abandoned(const struct model *m, const struct vm *vm)
{
	return vm->state == VM_PAUSED && vm->conflict == CONFLICT_NONE &&
	    !vm_main(vm)->ran && !model_vm_stale(m, vm) &&
	    (debtindex_wants(m, vm) ||
		wanted_is_stopped_as(m, vm, NOTICE_INTERRUPTED));
}
