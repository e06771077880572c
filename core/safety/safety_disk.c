/* Two VMs that write to one disk destroy it, whatever they are called: one that
 * was renamed while it ran, or a copy of its definition under another name. Where
 * clusters have one device, its path is the same on all hosts.
 *
 * Disks that are meant to be shared (a cluster's file system, a quorum disk) are
 * in both definitions, beside a first disk that each has for itself. */
#include <string.h>

#include "core/xen/defs.h"
#include "core/safety/safety_priv.h"

static const struct obs_disk *
find_disk(const struct obs_disk *v, size_t n, const char *target)
{
	for (size_t i = 0; i < n; i++)
		if (!v[i].readonly && v[i].target != NULL &&
		    strcmp(v[i].target, target) == 0)
			return &v[i];
	return NULL;
}

static bool
is_shared(const struct model *m, const struct def *mine, const struct vm *vm,
    const struct obs_disk *disk)
{
	const struct def *its = defs_find(model_defs(m, vm->host),
	    &vm->uuid, vm->name);
	const struct obs_disk *there = its == NULL ? NULL :
	    find_disk(its->disks, its->ndisks, disk->target);

	return there != NULL && there != its->disks && disk != mine->disks;
}

/* What silent hosts showed last counts, unless they were sworn to be dead. */
static bool
has_domain(const struct model *m, const struct vm *vm, bool dead)
{
	for (size_t i = 0; i < vm->ncopies; i++)
		if (!dead || model_host(m, vm->copies[i].host)->health ==
		    HOST_LIVE)
			return true;
	return false;
}

static const struct obs_disk *
find_common(const struct question *q, const struct def *mine,
    const struct vm *vm)
{
	for (size_t i = 0; i < mine->ndisks; i++) {
		const struct obs_disk *d = &mine->disks[i];

		if (!d->readonly && d->target != NULL &&
		    find_disk(vm->detail.disks, vm->detail.ndisks,
		    d->target) != NULL && !is_shared(q->m, mine, vm, d))
			return d;
	}
	return NULL;
}

/* Those of a domain that is there, or was a moment ago. */
static struct def
disks_seen(const struct question *q)
{
	for (size_t i = 0; i < model_nvms(q->m); i++) {
		const struct vm *vm = model_vm_at(q->m, i);

		if (safety_is_meant(q, vm) && vm->detail.ndisks > 0)
			return (struct def){ .disks = vm->detail.disks,
				.ndisks = vm->detail.ndisks };
	}
	return (struct def){ .ndisks = 0 };
}

static bool
may_return(const struct question *q, const struct vm *vm)
{
	const struct question its = { q->m, q->cluster, &vm->uuid, vm->name,
		q->since, NULL, MODEL_NONE };
	struct err err;

	return safety_refuse_return(&its, &err) != 0;
}

int
safety_refuse_disks(const struct question *q, const struct request *r,
    struct err *err)
{
	const struct defs *defs = model_defs(q->m, r->host);
	const struct def *mine = r->op == REQ_START && r->arg != NULL ?
	    defs_at_path(defs, r->arg) : defs_find(defs, q->uuid, q->name);
	struct def seen;

	/* One that was renamed, or whose definition is gone. */
	if (mine == NULL) {
		seen = disks_seen(q);
		mine = &seen;
	}
	for (size_t i = 0; i < model_nvms(q->m); i++) {
		const struct vm *vm = model_vm_at(q->m, i);
		const struct obs_disk *d = vm->cluster != q->cluster ||
		    safety_is_meant(q, vm) ? NULL : find_common(q, mine, vm);

		if (d == NULL)
			continue;
		if (has_domain(q->m, vm, (r->flags & REQUEST_DEAD) != 0))
			return err_set(err, ERR_REFUSED, "%.200s, which %.80s "
			    "writes to, is in use by %.80s on %.80s: two that "
			    "write to one disk destroy it", d->target, q->name,
			    vm->name, model_host(q->m, vm->host)->name);
		if (vm->ncopies == 0 && may_return(q, vm))
			return err_set(err, ERR_REFUSED, "%.200s, which %.80s "
			    "writes to, was in use by %.80s on %.80s a moment "
			    "ago, and is again if that reboots: wait some "
			    "seconds", d->target, q->name, vm->name,
			    model_host(q->m, vm->host)->name);
	}
	return 0;
}
