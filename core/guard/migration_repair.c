/* Clears away what keeps a VM from starting or replicating after a host has
 * died in its migration. Anything else is an alarm: core/actions/repair.h. */
#include "core/actions/repair.h"
#include "core/guard/guard_priv.h"
#include "core/model/current.h"
#include "core/model/mirror.h"
#include "core/model/wanted.h"

enum {
	AGAIN_MS = 60000,
	REPORT_MS = 15000, /* until a host has reported DRBD's state again */
};

/* The host where it ran, if that is proven off or has rebooted. */
static uint32_t
lost_source(const struct guard *g, const struct vm *vm)
{
	struct wanted w;

	if (!wanted_find(&w, g->m, vm) || w.host == MODEL_NONE ||
	    notice_find(g->m, NOTICE_STOPPED, g->cluster, vm->name) != NULL)
		return MODEL_NONE;
	return wanted_host_is_new(&w, g->m) ||
		notice_is_down(g->m, model_host(g->m, w.host)) ?
	    w.host :
	    MODEL_NONE;
}

const struct vm_copy *
guard_orphan_of(const struct guard *g, const struct vm *vm)
{
	const struct vm_copy *orphan = NULL;

	for (size_t i = 0; i < vm->ncopies; i++) {
		const struct vm_copy *c = &vm->copies[i];

		if (notice_is_down(g->m, model_host(g->m, c->host)))
			continue;
		if (orphan != NULL || c->role != COPY_INCOMING || c->ran ||
		    model_host(g->m, c->host)->health != HOST_LIVE)
			return NULL;
		orphan = c;
	}
	return orphan != NULL && lost_source(g, vm) != MODEL_NONE ? orphan :
								    NULL;
}

/* Only the source can tell which disks are current. */
static bool
may_settle(const struct guard *g, const struct vm *vm)
{
	return guard_wants(g, vm) && current_arrival(g->m, vm) != NULL &&
	    lost_source(g, vm) != MODEL_NONE &&
	    model_has_fresh_defs(g->m, lost_source(g, vm));
}

/* Whether it runs, while the record of a move has stayed open for a while. */
static bool
has_outlived_move(const struct guard *g, const struct vm *vm,
    struct guard_vm *s)
{
	const struct hostcopy *c = current_arrival(g->m, vm);

	if (c == NULL || vm->state != VM_RUNNING || vm->ncopies != 1 ||
	    !model_has_fresh_defs(g->m, vm->host) ||
	    !model_has_fresh_defs(g->m, c->host)) {
		s->unsettled = MONO_ZERO;
		return false;
	}
	if (s->unsettled.ns == 0)
		s->unsettled = g->now;
	return mono_diff_ms(g->now, s->unsettled) >= REPAIR_WATCH_MS;
}

static void
repair_vm(struct guard *g, struct plan *p, const struct vm *vm)
{
	const struct vm_copy *orphan = guard_orphan_of(g, vm);
	struct guard_vm *s = guard_vm_of(g, vm->name);
	bool outlived = has_outlived_move(g, vm, s);
	struct action a;
	struct err err;

	if ((orphan == NULL && !outlived && !may_settle(g, vm)) ||
	    guard_has_job(g, vm) || !mono_reached(s->repair_again, g->now))
		return;
	s->repair_again = mono_add_ms(g->now, AGAIN_MS);
	action_init(&a, ACTION_REPAIR, vm->id);
	p->seed = (uint64_t)model_wall_ms(g->m);
	if (orphan != NULL)
		repair_plan_orphan(p, vm, orphan, g->m);
	else if (outlived)
		repair_plan_arrival(p, vm, g->m);
	else
		action_plan(p, &a, g->m, &err);
}

void
guard_repair(struct guard *g, struct plan *p)
{
	for (size_t i = 0; p->n == 0 && i < model_nvms(g->m); i++)
		if (model_vm_at(g->m, i)->cluster == g->cluster)
			repair_vm(g, p, model_vm_at(g->m, i));
}

static void
reset_vm(struct guard *g, struct plan *p, const struct vm *vm)
{
	struct guard_vm *s = guard_vm_of(g, vm->name);

	if (guard_has_job(g, vm) || !repair_plan_mirror(p, vm, g->m)) {
		s->reset_at = MONO_ZERO;
		return;
	}
	if (s->reset_at.ns == 0)
		s->reset_at = mono_add_ms(g->now, REPORT_MS);
	if (mono_reached(s->reset_at, g->now)) {
		s->reset_at = mono_add_ms(g->now, AGAIN_MS);
		return;
	}
	plan_free(p);
	plan_init(p);
}

void
guard_reset_mirror(struct guard *g, struct plan *p)
{
	FOR_EACH_VM (vm, g->m)
		if (p->n == 0 && vm->cluster == g->cluster &&
		    mirror_has(g->m, vm))
			reset_vm(g, p, vm);
}
