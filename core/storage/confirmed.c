/* What the confirmation of a host means for a rebooted survivor's own VMs. The
 * steps are those of `replica choose`. They start nothing, as guard does that.
 */
#include "core/storage/confirmed.h"

#include "core/base/words.h"
#include "core/model/alone.h"
#include "core/pools/keep.h"

static void
warn_of_replicas(struct buf *told, const struct replan *r,
    const struct model *m)
{
	for (size_t i = 0; i < r->reorg.n; i++) {
		const struct move *move = &r->reorg.v[i];
		const struct vm *vm = model_vm(m, r->fleet.vms[move->vm].id);
		struct replica found;

		if (move->kind != MOVE_START || vm == NULL ||
		    !replication_find(&found, m, vm,
			r->fleet.hosts[move->to].id) ||
		    !alone_may_be_behind(m, &found))
			continue;
		buf_printf(told,
		    "%s%.64s has been off, and %.64s may have run on alone. To "
		    "lose nothing, power that host on instead.",
		    told->len > 0 ? " " : "", model_host(m, found.host)->name,
		    model_host(m, found.source)->name);
		return;
	}
}

int
confirmed_add_choices(struct plan *p, struct buf *told, const struct replan *r,
    const enum proof *proofs, const struct model *m, struct err *err)
{
	struct words_list kept = { 0 };

	FOR_EACH_VM (vm, m) {
		struct alone a;

		if (!alone_find(&a, m, vm) ||
		    proofs[a.peer] != PROOF_CONFIRMED ||
		    replan_edit_of(r, vm->id) != NULL)
			continue;
		if (keep_plan(p, vm, a.host, m, err) != 0)
			return -1;
		for (uint32_t i = 0; p->steps[i].req.op == REQ_FENCE; i++)
			plan_after(p, (uint32_t)p->n - 1, i);
		words_list_add(&kept, vm->name);
	}
	if (kept.n > 0) {
		buf_puts(told, "Keep the present disks of ");
		words_put(told, &kept);
		buf_puts(told,
		    ", as you confirm that the absent host has stayed off. "
		    "Guard can then start the VMs that should run.");
	}
	warn_of_replicas(told, r, m);
	return 0;
}
