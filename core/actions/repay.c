/* Pays a debt: takes renames back, finishes a rollback, and starts the VM. The
 * start checks the disks again when its turn comes. */
#include "core/actions/repay.h"

#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/commands/debtsteps.h"
#include "core/commands/unfinished.h"
#include "core/model/current.h"
#include "core/model/hostoff.h"

static int
plan_recoveries(struct plan *p, uint32_t cluster, const char *vm,
    const struct model *m, struct err *err)
{
	for (const struct notice *n = NULL;
	     (n = notice_next(m, NOTICE_UNFINISHED, n)) != NULL;)
		if (unfinished_is_of(n, cluster, vm) &&
		    unfinished_plan(p, n, 0, m, err) != 0)
			return -1;
	return unfinished_plan_debts(p, cluster, vm, m, err);
}

int
repay_plan_disks(struct plan *p, uint32_t cluster, const char *vm,
    const struct model *m, struct err *err)
{
	char name[OBS_NAME_MAX + 1];
	const struct vm subject = { .cluster = cluster, .name = name };
	const size_t first = p->n;
	const struct hostdebt *x;
	size_t rest;

	snprintf(name, sizeof name, "%s", vm);
	if (plan_recoveries(p, cluster, vm, m, err) != 0)
		return -1;
	rest = p->n;
	x = debtindex_open(m, &subject);
	if (x != NULL && x->d.disks == DEBT_MIXED) {
		debtsteps_plan_rest(p, x, m);
		if (rest > first && p->n > rest)
			plan_behind(p, (uint32_t)rest, (uint32_t)rest - 1);
	}
	if (p->n == first)
		return unfinished_check_vm(m, cluster, vm, err);
	if (p->title == NULL)
		p->title = x_asprintf("repair the storage of %s", vm);
	return 0;
}

/* Whether a start has made its domain, and has not let it run. */
static bool
is_left_paused(const struct vm *vm, const struct hostdebt *x,
    const struct model *m)
{
	return vm->state == VM_PAUSED && vm->ncopies == 1 &&
	    !model_vm_stale(m, vm) && x->d.disks == DEBT_WHOLE &&
	    (vm_main(vm)->domid != x->d.domid ||
		strcmp(model_host(m, vm->host)->name, x->d.host) != 0);
}

/* For whole disks, the advice after a job's own failure is a plain start. */
bool
repay_starts(const struct vm *vm, const struct model *m)
{
	const struct hostdebt *x = debtindex_open(m, vm);

	return x != NULL && x->d.owed == DEBT_START && debtindex_wants(m, vm) &&
	    (x->d.state != DEBT_LEFT || x->d.disks != DEBT_WHOLE) &&
	    (x->d.disks != DEBT_MIXED || x->d.rest[0] != '\0') &&
	    (vm->ncopies == 0 || is_left_paused(vm, x, m));
}

static int
plan_start(struct plan *p, const struct action *a, const struct vm *vm,
    const struct model *m, struct err *err)
{
	const uint32_t first = (uint32_t)p->n;
	struct action start;

	action_init(&start, vm->ncopies > 0 ? ACTION_UNPAUSE : ACTION_START,
	    vm->id);
	start.sworn = a->sworn;
	start.dead = a->dead;
	if (action_plan(p, &start, m, err) != 0) {
		plan_cut(p, first);
		return -1;
	}
	for (uint32_t i = first; first > 0 && i < p->n; i++)
		plan_after(p, i, first - 1);
	return 0;
}

/* A start that lacks only the proofs against hosts that are off is refused, so
 * that the caller adds them: core/ha/survivor.h. */
int
repay_plan(struct plan *p, const struct action *a, const struct vm *vm,
    const struct model *m, struct err *err)
{
	const struct hostdebt *x = debtindex_open(m, vm);
	const size_t first = p->n;
	struct err why;

	if (x != NULL && debtindex_runs_mixed(m, x))
		return unfinished_check_vm(m, vm->cluster, vm->name, err);
	if (repay_plan_disks(p, vm->cluster, vm->name, m, err) != 0)
		return -1;
	if (!repay_starts(vm, m) || plan_start(p, a, vm, m, &why) == 0)
		return 0;
	if (current_arrival(m, vm) != NULL ||
	    (p->n > first && (a->sworn || !hostoff_covers(m, vm->cluster, 0))))
		return 0;
	plan_cut(p, first);
	return err_set(err, why.kind, "%s", why.msg);
}
