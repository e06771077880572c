/* The rules for one volume's snapshots, shared by the commands for a volume
 * and those for a whole VM. */
#include "core/storage/snapshot.h"

#include <stdio.h>
#include <string.h>

#include "core/base/suggest.h"
#include "core/pools/copies.h"
#include "core/pools/dependants.h"
#include "core/pools/diskmove.h"
#include "core/pools/marks.h"
#include "core/pools/snapaway.h"
#include "core/pools/templatecache.h"
#include "core/pools/vmdisk.h"
#include "core/pools/volplan.h"
#include "core/storage/trash.h"

const struct volume *
snapshot_find(const struct model *m, const struct volume *v, const char *label)
{
	char path[DISK_PATH_MAX];
	const struct volume *found = NULL;

	pool_aside_path(path, v->path, "snap", label);
	for (const struct volume *s = NULL;
	     (s = dependants_next_snapshot(m, v, s)) != NULL;)
		if (strcmp(s->name, strrchr(path, '/') + 1) == 0 &&
		    !snapaway_is(m, s) && (found == NULL || s->host == v->host))
			found = s;
	return found;
}

int
snapshot_refuse_label(const struct model *m, const struct volume *const *v,
    size_t n, const char *owner, const char *label, struct err *err)
{
	char other[DISK_PATH_MAX], hint[128];
	struct arena labels = { NULL };
	struct suggest near;

	for (size_t i = 0; i < n; i++) {
		const struct volume *s = snapaway_find(m, v[i], label);
		const char *host =
		    s != NULL ? model_host(m, s->host)->name : NULL;

		if (s != NULL)
			return err_set(err, ERR_REFUSED,
			    "the snapshot '%s' stayed on %s. While the VM "
			    "runs, take it back: xendeck migrate %s --to %s "
			    "--with-disks",
			    label, host, vmdisk_user(m, v[i], NULL)->name,
			    host);
	}
	suggest_start(&near, label);
	for (size_t i = 0; i < n; i++)
		for (const struct volume *s = NULL;
		     (s = dependants_next_snapshot(m, v[i], s)) != NULL;)
			if (!snapaway_is(m, s))
				suggest_offer(&near,
				    arena_strdup(&labels,
					pool_aside_label(other, s)));
	suggest_text(&near, hint, sizeof hint);
	arena_free(&labels);
	err_set(err, ERR_FAILED, "%s has no snapshot '%s'%s", owner, label,
	    hint);
	return err_because(err, BECAUSE_ABSENT);
}

bool
snapshot_can_overflow(const struct model *m, const struct volume *snapshot)
{
	const struct pool *p = pool_of_volume(m, snapshot);

	return p != NULL && pool_access(p) == POOL_DIRECT &&
	    pool_has_fixed_snapshots(p) && snapshot->origin[0] != '\0';
}

bool
snapshot_has_overflowed(const struct model *m, const struct volume *snapshot)
{
	return snapshot_can_overflow(m, snapshot) && snapshot->kb > 0 &&
	    snapshot->used_kb >= snapshot->kb;
}

int
snapshot_take(struct task *t, const struct volume *v, const char *label,
    bool together, const struct model *m, struct err *err)
{
	const struct pool *p = pool_of_snapshots(m, v);
	const struct volume *away = v->backing != NULL ?
	    snapshot_find(m, v, label) :
	    snapaway_find(m, v, label);
	char path[DISK_PATH_MAX], base[DISK_PATH_MAX];

	if (pool_check_name(label, err) != 0 ||
	    vmdisk_check_side(m, v, err) != 0)
		return -1;
	pool_aside_path(path, pool_snapshot_base(base, v), "snap", label);
	if (pool_volume(m, v->host, path) != NULL) {
		err_set(err, ERR_FAILED, "%s already exists", path);
		return err_because(err, BECAUSE_MADE_BEFORE);
	}
	if (away != NULL) {
		err_set(err, ERR_FAILED, "%s already exists on %s", away->path,
		    model_host(m, away->host)->name);
		return err_because(err, BECAUSE_MADE_BEFORE);
	}
	if (pool_access(p) == POOL_MIRRORED)
		return err_set(err, ERR_REFUSED,
		    "xendeck cannot snapshot a %s volume; back it up instead",
		    p->kind->driver->title);
	if (pool_permit(t, m, p, POOL_ALTERS, err) != 0)
		return -1;
	return together ? volplan_snapshot_live(t, v, path, m, err) :
			  volplan_snapshot(t, v, path, m, err);
}

static const struct volume *
origin_of(const struct model *m, const struct volume *s)
{
	const struct inventory *inv = inventory_of(m);

	for (const struct dependency *d = NULL;
	     (d = inventory_next_dependency(inv, s->name, d)) != NULL;)
		if (d->host == s->host && strcmp(d->path, s->path) == 0)
			return pool_volume(m, d->host, d->base);
	return NULL;
}

/* Whether a clone of the snapshot replaces the volume. After a move or such a
 * rollback, the snapshot's origin is set aside or gone; ZFS may then make any
 * clone its origin. On LVM, another origin was renamed by hand, and the step
 * TASKSTEP_ROLLBACK refuses that. */
static bool
goes_by_clone(const struct model *m, const struct volume *v,
    const struct volume *s)
{
	const struct pool *p = pool_of_volume(m, s);
	const struct volume *origin = origin_of(m, s);

	if (!marks_suit(m, p))
		return false;
	if (origin == v)
		return p->kind->rollback_orphans;
	return !p->kind->rollback_orphans || origin == NULL ||
	    trash_holds(origin);
}

static const char *
undone_label(char out[DISKMOVE_LABEL], const struct model *m,
    const struct volume *v)
{
	const struct vm *vm = vmdisk_user(m, v, NULL);

	diskmove_label(out, m, vm != NULL ? vm->name : v->name, "undone");
	return out;
}

/* A thin pool lists the difference of any two volumes, so its marks stay. On
 * ZFS, a purge would give them an origin with other content. */
static int
replace_by_clone(struct task *t, const struct volume *v,
    const struct volume *snapshot, const struct model *m, struct err *err)
{
	const struct vm *vm = vmdisk_user(m, v, NULL);
	char label[DISKMOVE_LABEL];

	if (vm != NULL && copyindex_on(m, vm, v->host) != NULL) {
		struct buf *args = volplan_change(t, v, TASKSTEP_COPY_VOLUME,
		    "record the new");

		copies_put_uuid(args, m, vm);
	}
	if (!pool_of_volume(m, v)->kind->rollback_orphans)
		marks_drop(t, v, m);
	return volplan_replace(t, v, snapshot, undone_label(label, m, v), m,
	    err);
}

/* A label can be used again while the host with its snapshot is away. */
static int
check_unique(const struct model *m, const struct volume *v,
    const struct volume *snapshot, struct err *err)
{
	for (const struct volume *s = NULL;
	     (s = dependants_next_snapshot(m, v, s)) != NULL;)
		if (s != snapshot && strcmp(s->name, snapshot->name) == 0)
			return err_set(err, ERR_REFUSED,
			    "%s and %s each have a snapshot of that name; "
			    "remove one with: xendeck volume delete %s --on "
			    "HOST",
			    model_host(m, snapshot->host)->name,
			    model_host(m, s->host)->name, s->name);
	return 0;
}

/* It runs on the snapshot's host, and needs no peer: see
 * backends/pool/drbd_rollback.c. */
static int
write_through_mirror(struct task *t, const struct volume *v,
    const struct volume *snapshot, const struct model *m, struct err *err)
{
	const struct volume *side = pool_volume(m, snapshot->host, v->path);
	char label[DISKMOVE_LABEL], base[DISK_PATH_MAX], kept[DISK_PATH_MAX];

	if (check_unique(m, v, snapshot, err) != 0 ||
	    vmdisk_check_side(m, side, err) != 0)
		return -1;
	pool_aside_path(kept, pool_snapshot_base(base, side), "deleted",
	    undone_label(label, m, v));
	STEP_PUT(volplan_change(t, side, TASKSTEP_SNAPSHOT,
		     "keep the present content of"),
	    .to = kept);
	STEP_PUT(volplan_change(t, side, TASKSTEP_ROLLBACK, "roll back"),
	    .volume.snapshot = snapshot->path, .volume.back = kept,
	    .volume.room_kb = { true, pool_room_kb(pool_of_volume(m, v)) });
	task_recovery(t, TASK_THEN_SETTLE);
	task_recovery(t, TASK_THEN_CLEAN);
	return pool_check_space(pool_of_volume(m, v), 0, err);
}

void
snapshot_check_newest(struct task *t, const struct volume *v,
    const struct volume *snapshot, const struct model *m)
{
	struct task_step *check;

	if (!pooldriver_of(v->path)->needs_newest ||
	    goes_by_clone(m, v, snapshot))
		return;
	check = task_step(t, TASK_PREPARE, TASKSTEP_SNAPSHOT_CHECK,
	    "check that %s is the newest snapshot", snapshot->name);
	check->host = v->host;
	STEP_PUT(&check->args, .volume.snapshot = snapshot->path,
	    .snap.disks = ONE_ITEM(path_pair, v->path, snapshot->path));
}

int
snapshot_roll_back(struct task *t, const struct volume *v,
    const struct volume *snapshot, const struct model *m, struct err *err)
{
	if (snapshot_has_overflowed(m, snapshot))
		return err_set(err, ERR_REFUSED,
		    "the snapshot %s has overflowed, so LVM cannot roll back "
		    "to it. "
		    "To find a backup instead, run: xendeck backup list",
		    snapshot->name);
	if (templatecache_check_change(v->path, err) != 0 ||
	    dependants_check(m, v, DEPENDANTS_BY_DATA, err) != 0 ||
	    dependants_check(m, snapshot, DEPENDANTS_BY_DATA, err) != 0 ||
	    dependants_check_unused(m, snapshot, err) != 0 ||
	    pool_permit(t, m, pool_of_snapshots(m, v), POOL_ALTERS, err) != 0)
		return -1;
	task_share(t, &(struct stepargs){ .rewinds = "rollback" });
	if (v->backing != NULL)
		return write_through_mirror(t, v, snapshot, m, err);
	if (goes_by_clone(m, v, snapshot))
		return replace_by_clone(t, v, snapshot, m, err);
	snapshot_check_newest(t, v, snapshot, m);
	marks_drop(t, v, m); /* ZFS rolls back only to its newest snapshot */
	STEP_PUT(volplan_change(t, v, TASKSTEP_ROLLBACK, "roll back"),
	    .volume.snapshot = snapshot->path);
	return 0;
}

const char *
snapshot_rollback_cost(char out[SNAPSHOT_COST], const struct model *m,
    const struct volume *v, const struct volume *snapshot)
{
	char label[DISKMOVE_LABEL];

	if (v->backing == NULL && !goes_by_clone(m, v, snapshot))
		return "all changes since the snapshot are lost, and the "
		       "snapshot is used up.";
	snprintf(out, SNAPSHOT_COST,
	    "all changes since the snapshot are undone. The snapshots stay. "
	    "The present content is kept until: xendeck purge %s",
	    undone_label(label, m, v));
	return out;
}

/* Snapshots of several disks are of one instant only during a pause. A VM that
 * was paused before stays so. */
void
snapshot_add_live(struct task *t, const struct vm *vm)
{
	const struct conf_backup *c =
	    conf_find_backup(t->conf, vm->cluster, vm->name);
	struct arena mem = { NULL };
	size_t ndisks = stepcodec_read(&mem, t->args.p).snap.disks.n;

	arena_free(&mem);
	STEP_PUT(&t->args, .domid = vm_main(vm)->domid,
	    .snap.pause = ndisks > 1);
	if (ndisks == 0)
		return;
	STEP_PUT(&t->args, .snap.freeze = c != NULL ? c->freeze : NULL,
	    .snap.thaw = c != NULL ? c->thaw : NULL);
	task_step(t, TASK_PREPARE, TASKSTEP_SNAPSHOT_VM,
	    "snapshot the disks of %s", vm->name);
	task_recovery(t, TASK_THEN_RESUME);
}
