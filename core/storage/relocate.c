/* A move between pools is a clone that keeps the VM's name and identity. */
#include "core/storage/relocate.h"

#include <string.h>

#include "core/actions/autostart.h"
#include "core/model/pacemaker.h"
#include "core/pools/dependants.h"
#include "core/pools/vmdisk.h"
#include "core/storage/trash.h"

static int
add_disk(struct newvm *n, uint32_t from, const struct obs_disk *d,
    const struct model *m, struct err *err)
{
	const struct volume *v = vmdisk_volume(m, from, d, err);
	const char *format = pool_format(n->pool);
	struct new_volume copy = { .format = format, .warm = n->warm };
	char name[DISK_PATH_MAX], path[DISK_PATH_MAX];

	if (v == NULL)
		return -1;
	if (vmdisk_user(m, v, n->moved) != NULL)
		return err_set(err, ERR_REFUSED, "another VM uses %s too",
		    v->path);
	if (dependants_next_snapshot(m, v, NULL) != NULL)
		newvm_tell(n,
		    "The snapshots of %s are set aside with the old disk, "
		    "and can then only be cloned.",
		    v->name);
	pool_route(&n->task, m, from, v->path);
	newvm_disk_name(name, n, n->name, v->path, d->vdev);
	copy.kb = v->kb;
	copy.from = v;
	copy.from_format = vmdisk_copy_format(v->path, d->format);
	if (strcmp(copy.from_format, d->format) != 0) { /* as it is */
		copy.format = "raw";
		format = d->format;
	}
	if (newvm_disk(path, n, name, format, copy, m, err) != 0)
		return -1;
	return newvm_retarget(n, d, path, format, err);
}

/* A disk that only the running domain has would be left behind. */
static int
check_movable(const struct vm *vm, const struct def *d, const struct model *m,
    struct err *err)
{
	if (vm->pinned)
		return err_set(err, ERR_REFUSED, "%s uses a device of its host",
		    vm->name);
	if (vm->ncopies > 0 && vm->detail.ndisks > d->ndisks)
		return err_set(err, ERR_REFUSED,
		    "%s has disks attached that its definition lacks",
		    vm->name);
	return pacemaker_check_unmanaged(m, vm->cluster, vm->name, err);
}

/* Only raw volumes are copied in ranges. DRBD and iSCSI need other ways in. */
static bool
can_copy_warm(const struct newvm *n, const struct def *d, uint32_t from,
    const struct model *m)
{
	bool any = false;

	if (n->moved->ncopies == 0 || n->moved->host != from ||
	    pool_access(n->pool) != POOL_DIRECT ||
	    strcmp(pool_format(n->pool), "raw") != 0)
		return false;
	for (const struct obs_disk *o = d->disks; o < d->disks + d->ndisks;
	     o++) {
		const struct volume *v;

		if (!vmdisk_is_own(o))
			continue;
		v = vmdisk_volume(m, from, o, NULL);
		if (v == NULL ||
		    pool_access(pool_of_volume(m, v)) != POOL_DIRECT ||
		    strcmp(vmdisk_copy_format(v->path, o->format), "raw") != 0)
			return false;
		any = true;
	}
	return any;
}

/* The old entries have gone with the old definitions. */
static void
carry_autostart(struct plan *p, size_t first, const struct newvm *n,
    uint32_t from, const struct model *m)
{
	bool may_link = pool_count_hosts(m, n->pool) == 1;

	for (size_t i = first, end = p->n; may_link && i < end; i++) {
		const struct request *r = &p->steps[i].req;

		if (r->op == REQ_DEF_WRITE && r->host == n->host &&
		    autostart_carry(p, m, n->moved, from, n->host, r->arg))
			plan_after(p, (uint32_t)p->n - 1, (uint32_t)i);
	}
	autostart_tell_loss(p, first, m, n->moved, from);
}

int
relocate_plan(struct plan *p, struct newvm *n, const struct model *m,
    struct err *err)
{
	const struct vm *vm = n->moved;
	size_t first = p->n;
	uint32_t from, last;
	const struct def *d = vmdisk_definition(&from, vm, m, err);

	if (d == NULL || check_movable(vm, d, m, err) != 0)
		return -1;
	n->name = vm->name;
	n->cluster = model_host(m, n->host)->cluster;
	n->mem_kb = d->mem_kb;
	n->start = vm->ncopies > 0;
	if (pool_check_hosts(m, vm->cluster, err) != 0 ||
	    pool_check_hosts(m, n->cluster, err) != 0 ||
	    newvm_begin(n, p, m, err) != 0 ||
	    newvm_copy_text(n, d, m, err) != 0)
		return -1;
	n->warm = can_copy_warm(n, d, from, m);
	for (size_t i = 0; i < d->ndisks; i++)
		if (vmdisk_is_own(&d->disks[i]) &&
		    add_disk(n, from, &d->disks[i], m, err) != 0)
			return -1;
	newvm_tell_unmirrored(n, d);
	if (newvm_finish(p, n, m, err) != 0)
		return -1;
	last = (uint32_t)p->n;
	if (trash_moved(p, vm, TRASH_DISKS, m, err) != 0)
		return -1;
	for (uint32_t i = 0; last < p->n && i < last; i++)
		if (i + 1 == last ||
		    !task_is_same(&p->steps[i].req, &p->steps[i + 1].req))
			plan_after(p, last, i);
	last = (uint32_t)p->n - 1;
	trash_end_replication(p, &n->told, vm, m);
	plan_chain(p, last);
	carry_autostart(p, first, n, from, m);
	return 0;
}
