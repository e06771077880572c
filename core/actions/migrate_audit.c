/* Runs the device checks of a cold move on any VM, running or not. */
#include "core/actions/migrate_audit.h"

#include "core/actions/migrate_priv.h"
#include "core/model/defdiff.h"

struct audit {
	struct passage passage;
	struct action action;
	/* A dormant VM, as if it ran where it is defined. */
	struct vm vm;
	struct vm_copy copy;
};

static bool
prepare(struct audit *a, const struct model *m, const struct vm *vm,
    uint32_t to)
{
	const struct def *d = def_of_vm(m, vm, to);

	action_init(&a->action, ACTION_MOVE, vm->id);
	a->passage = passage_of(&a->action, m, to);
	a->passage.audit = true;
	if (a->passage.copy != NULL)
		return true;
	if (d == NULL)
		return false;
	a->vm = *vm;
	a->vm.detail = (struct obs_dom){ .disks = d->disks,
		.ndisks = d->ndisks,
		.nics = d->nics,
		.nnics = d->nnics };
	a->copy = (struct vm_copy){ .host = to };
	a->passage.vm = &a->vm;
	a->passage.copy = &a->copy;
	a->passage.from = a->passage.to;
	a->passage.starts = true;
	a->passage.moves_disks = false;
	return true;
}

void
migrate_audit_ask(struct buf *lines, const struct model *m, const struct vm *vm,
    uint32_t to)
{
	struct audit a;

	if (!prepare(&a, m, vm, to))
		return;
	migrate_ask_devices(&lines[a.passage.from->id], &a.passage, false,
	    NULL);
	migrate_ask_devices(&lines[to], &a.passage, true, NULL);
}

void
migrate_audit(struct migrate_targets *t, const struct model *m,
    const struct probes *probes, const struct vm *vm, uint32_t to)
{
	struct audit a;

	*t = (struct migrate_targets){ .n = 0 };
	if (!prepare(&a, m, vm, to))
		return;
	a.action.probes = probes;
	t->here.host = a.passage.from->id;
	migrate_judge_devices(&t->here, &a.passage);
}

struct migrate_login
migrate_audit_login(const struct model *m, const struct host *to)
{
	const struct vm any = { .cluster = to->cluster };
	const struct passage p = { .m = m, .vm = &any, .to = to };
	struct migrate_login login = { .address = passage_address(&p) };

	passage_login(login.probe, &p);
	return login;
}
