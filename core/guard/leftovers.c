/* Finishes what an interrupted job has left of a migration between live hosts:
 * the open record of a move, and DRBD's permission for two Primaries. A
 * migration that has lost a host belongs to the failover:
 * core/actions/cutmove.h. */
#include "core/actions/repair.h"
#include "core/guard/guard_priv.h"
#include "core/model/current.h"
#include "core/model/mirror.h"

enum {
	AGAIN_MS = 60000,
	REPORT_MS = 15000, /* until a host has reported DRBD's state again */
};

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
close_move(struct guard *g, struct plan *p, const struct vm *vm)
{
	struct guard_vm *s = guard_vm_of(g, vm->name);

	if (!has_outlived_move(g, vm, s) || guard_has_job(g, vm))
		return;
	s->unsettled = mono_add_ms(g->now, AGAIN_MS - REPAIR_WATCH_MS);
	p->seed = (uint64_t)model_wall_ms(g->m);
	repair_plan_arrival(p, vm, g->m);
}

void
guard_close_move(struct guard *g, struct plan *p)
{
	FOR_EACH_VM (vm, g->m)
		if (p->n == 0 && vm->cluster == g->cluster)
			close_move(g, p, vm);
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
