/* Plans the move of a VM to a named pool. Where `move --with-disks` has the
 * same result, its planner does the work. Any other, such as one within a host,
 * to another cluster or with a conversion, is a clone that keeps the VM's
 * identity. */
#include "core/create/relocate.h"

#include <stdio.h>
#include <string.h>

#include "core/actions/autostart.h"
#include "core/actions/comeback.h"
#include "core/actions/migrate.h"
#include "core/model/copyindex.h"
#include "core/model/defdiff.h"
#include "core/model/hostneeds.h"
#include "core/model/pacemaker.h"
#include "core/pools/dependants.h"
#include "core/pools/diskmove.h"
#include "core/pools/vmdisk.h"
#include "core/storage/trash.h"

/* The old volumes that keep their names until the VM runs on the new ones. */
struct left {
	const struct volume *v[OBS_DEVICES_MAX];
	size_t n;
};

/* The pools of one volume group share their names. */
static bool
keeps_path(const struct newvm *n, const struct volume *v, const char *name,
    const char *format, const struct model *m)
{
	char path[DISK_PATH_MAX];

	pool_new_path(path, m, n->pool, name, format, NULL);
	return v->host == n->host && strcmp(path, v->path) == 0;
}

/* The copy equals the disk, so the old definition stays valid throughout. */
static int
swap_disk(struct newvm *n, struct new_volume copy, const struct model *m,
    struct err *err)
{
	copy.pool = n->pool;
	copy.path = copy.from->path;
	if (trash_moved_disk(&n->task, n->moved, copy.from, m, err) != 0)
		return -1;
	return volplan_make(&n->task, &copy, m, err);
}

/* Such as a whole disk. On another host, its path may be another device. */
static int
keep_device(struct newvm *n, uint32_t from, const struct obs_disk *d,
    const struct model *m, struct err *err)
{
	if (from != n->host || pool_count_hosts(m, n->pool) > 1)
		return err_set(err, ERR_FAILED,
		    "%s is in no storage pool of %s, so it cannot be copied. "
		    "First take it out of the definition: xendeck edit %s",
		    d->target, model_host(m, from)->name, n->name);
	newvm_tell(n, "%s is in no pool, and stays as it is.", d->target);
	return 0;
}

static int
add_disk(struct newvm *n, struct left *left, uint32_t from,
    const struct obs_disk *d, const struct model *m, struct err *err)
{
	const struct volume *v = vmdisk_volume(m, from, d, NULL);
	const char *format = pool_format(n->pool);
	struct new_volume copy = { .format = format, .warm = n->warm };
	char name[DISK_PATH_MAX], path[DISK_PATH_MAX];

	if (v == NULL)
		return keep_device(n, from, d, m, err);
	if (vmdisk_user(m, v, n->moved) != NULL)
		return err_set(err, ERR_REFUSED, "another VM uses %s too",
		    v->path);
	newvm_disk_name(name, n, n->name, v->path, d->vdev);
	if (pool_of_volume(m, v) == n->pool &&
	    keeps_path(n, v, name, format, m))
		return 0;
	if (dependants_next_snapshot(m, v, NULL) != NULL)
		newvm_tell(n,
		    "The snapshots of %s are set aside with the old disk, "
		    "and can then only be cloned.",
		    v->name);
	pool_route(&n->task, m, from, v->path);
	copy.kb = v->kb;
	copy.from = v;
	copy.from_format = vmdisk_copy_format(v->path, d->format);
	if (strcmp(copy.from_format, d->format) != 0) { /* as it is */
		copy.format = "raw";
		format = d->format;
	}
	if (keeps_path(n, v, name, format, m))
		return swap_disk(n, copy, m, err);
	if (newvm_disk(path, n, name, format, copy, m, err) != 0)
		return -1;
	left->v[left->n++] = v;
	return newvm_retarget(n, d, path, format, err);
}

/* A disk that only the running domain has would be left behind. */
static int
check_movable(const struct newvm *n, const struct def *d, uint32_t from,
    const struct model *m, struct err *err)
{
	const struct vm *vm = n->moved;

	if (vm->pinned && (n->host != from || pool_count_hosts(m, n->pool) > 1))
		return err_set(err, ERR_REFUSED,
		    "%s uses a device of its host. Take it out with xendeck "
		    "edit "
		    "%s, move the VM, and add the new host's with set "
		    "--add-pci",
		    vm->name, vm->name);
	if (n->start && hostneeds_check_defaults(m, d, from, n->host, err) != 0)
		return -1;
	if (!n->start)
		return 0;
	return comeback_check(m, vm, n->host,
	    n->host == from ? COMEBACK_AS_IT_RAN : COMEBACK_MOVED, err);
}

/* Only raw volumes are copied in ranges. DRBD and iSCSI need other ways in. */
static bool
can_copy_ranges(const struct newvm *n, const struct def *d, uint32_t from,
    const struct model *m)
{
	bool any = false;

	if (n->moved->host != from || pool_access(n->pool) != POOL_DIRECT ||
	    strcmp(pool_format(n->pool), "raw") != 0)
		return false;
	for (const struct obs_disk *o = d->disks; o < d->disks + d->ndisks;
	     o++) {
		const struct volume *v =
		    vmdisk_is_own(o) ? vmdisk_volume(m, from, o, NULL) : NULL;

		if (v == NULL)
			continue;
		if (pool_access(pool_of_volume(m, v)) != POOL_DIRECT ||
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

/* `move --with-disks` would keep snapshots, replicas and other hosts'
 * definitions, and leave shared disks where they are. */
static bool
is_plain_move(const struct newvm *n, const struct def *d, uint32_t from,
    const struct model *m)
{
	FOR_EACH_HOST (h, m)
		if (h->id != from && h->cluster == n->cluster &&
		    (def_of_vm(m, n->moved, h->id) != NULL ||
			copyindex_on(m, n->moved, h->id) != NULL))
			return false;
	for (size_t i = 0; i < d->ndisks; i++) {
		const struct obs_disk *o = &d->disks[i];

		if (vmdisk_is_own(o) &&
		    (!diskmove_is_local(m, o, from, n->host) ||
			dependants_next_snapshot(m,
			    vmdisk_volume(m, from, o, NULL), NULL) != NULL))
			return false;
	}
	return can_copy_ranges(n, d, from, m);
}

/* As for a clone, the hosts need no login to each other. */
static bool
plan_plain_move(struct plan *p, const struct newvm *n, const struct model *m)
{
	struct action a;
	struct err why;

	action_init(&a, ACTION_MOVE, n->moved->id);
	a.to = n->host;
	a.with_disks = a.carried = true;
	snprintf(a.pool, sizeof a.pool, "%s", n->pool->name);
	return migrate_plan(p, &a, m, &why) == 0;
}

static int
plan_clone(struct plan *p, struct newvm *n, const struct def *d, uint32_t from,
    const struct model *m, struct err *err)
{
	const struct vm *vm = n->moved;
	struct left left = { .n = 0 };
	size_t first = p->n;
	uint32_t last;

	if (newvm_copy_text(n, d, m, err) != 0)
		return -1;
	for (size_t i = 0; i < d->ndisks; i++)
		if (vmdisk_is_own(&d->disks[i]) &&
		    add_disk(n, &left, from, &d->disks[i], m, err) != 0)
			return -1;
	if (n->task.n == 0 && n->host == from)
		return err_set(err, ERR_REFUSED,
		    "%s has no volume outside pool %s", vm->name,
		    n->pool->name);
	newvm_tell_unmirrored(n, d);
	if (newvm_finish(p, n, m, err) != 0)
		return -1;
	last = (uint32_t)p->n;
	if (trash_moved_disks(p, vm, left.v, left.n, m, err) != 0)
		return -1;
	for (uint32_t i = 0; last < p->n && i < last; i++)
		if (i + 1 == last ||
		    !task_is_same(&p->steps[i].req, &p->steps[i + 1].req))
			plan_after(p, last, i);
	last = (uint32_t)p->n - 1;
	trash_end_replication(p, &n->told, vm, m);
	plan_chain(p, last);
	/* The new disks and the old ones both have newer data. */
	for (size_t i = last + 1; i < p->n; i++)
		p->steps[i].req.flags |= REQUEST_EXPENDABLE;
	carry_autostart(p, first, n, from, m);
	return 0;
}

int
relocate_plan(struct plan *p, struct newvm *n, const struct model *m,
    struct err *err)
{
	const struct vm *vm = n->moved;
	uint32_t from;
	const struct def *d = vmdisk_definition(&from, vm, m, err);

	if (d == NULL)
		return -1;
	n->name = vm->name;
	n->cluster = model_host(m, n->host)->cluster;
	n->mem_kb = d->mem_kb;
	n->start = vm->ncopies > 0;
	if (pacemaker_check_unmanaged(m, vm->cluster, vm->name, err) != 0 ||
	    pool_check_hosts(m, vm->cluster, err) != 0 ||
	    pool_check_hosts(m, n->cluster, err) != 0 ||
	    newvm_begin(n, p, m, err) != 0 ||
	    check_movable(n, d, from, m, err) != 0)
		return -1;
	n->warm = n->start && can_copy_ranges(n, d, from, m);
	if (is_plain_move(n, d, from, m) && plan_plain_move(p, n, m))
		return 0;
	return plan_clone(p, n, d, from, m, err);
}
