/* A copy takes long and leaves old volumes behind. So the planner first tries
 * without the VMs that need one, and uses them only if the goal suffers. */
#include "core/planner/fleet_disks.h"

#include <string.h>

#include "core/base/mem.h"
#include "core/pools/diskmove.h"

bool
fleet_disks_measure(struct fleet *f, const struct model *m)
{
	bool news = false;

	for (size_t i = 0; f->with_disks && i < f->nvms; i++) {
		struct fleet_vm *x = &f->vms[i];
		const struct vm *vm = model_vm(m, x->id);
		int64_t kb = vm != NULL && vm->ncopies > 0 ?
		    diskmove_kb(m, vm, vm->host, MODEL_NONE) :
		    -1;

		news |= x->copy_kb == 0 && kb >= 0;
		x->copy_kb = kb + 1;
	}
	return news;
}

static bool
must_move(const struct fleet_vm *x, const struct reorg_want *want)
{
	if (want->goal == REORG_RETURN)
		return fleet_home(x) != FLEET_NONE &&
		    reorg_names_host(want, fleet_home(x));
	return x->asked || reorg_names_host(want, x->at);
}

static bool
copies_by_choice(const struct reorg *r, const struct fleet *f,
    const struct reorg_want *want)
{
	for (size_t i = 0; i < r->n; i++) {
		const struct fleet_vm *x = &f->vms[r->v[i].vm];

		if (x->copy_kb > 0 && !must_move(x, want))
			return true;
	}
	return false;
}

/* With `all`, no VM moves, which shows the cost of doing nothing. */
static void
solve_pinned(struct reorg *r, struct fleet *f, const struct reorg_want *want,
    bool all)
{
	struct fleet_vm *kept = x_calloc(f->nvms + 1, sizeof *kept);

	memcpy(kept, f->vms, f->nvms * sizeof *kept);
	for (struct fleet_vm *x = f->vms; x < f->vms + f->nvms; x++)
		if (all || (x->copy_kb > 0 && !must_move(x, want)))
			x->live = x->cold = false;
	reorg_solve(r, f, want);
	memcpy(f->vms, kept, f->nvms * sizeof *kept);
	x_free(kept);
}

/* A balance without copies is enough if it gains half as much. */
static bool
is_enough(const struct reorg *without, const struct reorg *with,
    struct fleet *f, const struct reorg_want *want)
{
	struct reorg nothing;
	int64_t start;

	if (reorg_cost_misses(&without->cost) ||
	    without->cost.interrupted > with->cost.interrupted)
		return false;
	if (want->goal != REORG_BALANCE)
		return true;
	solve_pinned(&nothing, f, want, true);
	start = nothing.cost.uneven;
	reorg_free(&nothing);
	return without->n > 0 &&
	    2 * (start - without->cost.uneven) >= start - with->cost.uneven;
}

void
fleet_disks_solve(struct reorg *r, struct fleet *f,
    const struct reorg_want *want)
{
	struct reorg without;

	reorg_solve(r, f, want);
	if (!copies_by_choice(r, f, want))
		return;
	solve_pinned(&without, f, want, false);
	if (is_enough(&without, r, f, want)) {
		reorg_free(r);
		*r = without;
	} else {
		reorg_free(&without);
	}
}
