/* The rules for one volume's snapshots, shared by the commands for a volume
 * and those for a whole VM. */
#include "core/storage/snapshot.h"

#include <stdio.h>
#include <string.h>

#include "core/base/str.h"
#include "core/base/suggest.h"
#include "core/model/defdiff.h"
#include "core/pools/asidelabel.h"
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

/* How a volume goes back. The first three need no space for its present
 * content, and the last loses that. */
enum way {
	BY_MIRROR, /* the differences are written through it */
	BY_CLONE,  /* a clone of the snapshot takes its place */
	BY_RENAME, /* the snapshot itself does */
	BY_MERGE_AFTER_COPY,
	BY_MERGE,
};

/* Whether the pool can take a copy of each of the VM's disks there that has
 * such a snapshot. A part of them would be no state of the VM. */
static bool
has_room_for_copies(const struct model *m, const struct vm *vm,
    const struct volume *v, const struct volume *snapshot)
{
	const struct pool *p = pool_of_volume(m, v);
	const struct def *d = def_of_vm(m, vm, v->host);
	char label[DISK_PATH_MAX];
	int64_t kb = v->kb;

	pool_aside_label(label, snapshot);
	for (size_t i = 0; d != NULL && i < d->ndisks; i++) {
		const struct volume *o = vmdisk_is_own(&d->disks[i]) ?
		    vmdisk_volume(m, v->host, &d->disks[i], NULL) :
		    NULL;

		if (o != NULL && o != v && pool_of_volume(m, o) == p &&
		    snapshot_find(m, o, label) != NULL)
			kb += o->kb;
	}
	return kb <= pool_test_room_kb(p);
}

/* Only a VM can return to what is kept, so no other volume gets more than its
 * pool keeps anyway. */
static enum way
way_of(const struct model *m, const struct volume *v,
    const struct volume *snapshot)
{
	const struct pool *p = pool_of_volume(m, v);
	const struct vm *vm = vmdisk_user(m, v, NULL);

	if (v->backing != NULL)
		return BY_MIRROR;
	if (goes_by_clone(m, v, snapshot))
		return BY_CLONE;
	if (vm == NULL || p == NULL || pool_access(p) != POOL_DIRECT)
		return BY_MERGE;
	if (pool_has_files(p) || p->kind->driver->needs_newest)
		return BY_RENAME;
	return has_room_for_copies(m, vm, v, snapshot) ? BY_MERGE_AFTER_COPY :
							 BY_MERGE;
}

static struct asidelabel
undone_label(const struct model *m, const struct volume *v)
{
	const struct vm *vm = vmdisk_user(m, v, NULL);
	char own[DISKMOVE_LABEL];
	struct asidelabel label;

	if (vm != NULL)
		return asidelabel_of(vm, ASIDE_ROLLBACK, m);
	diskmove_label(own, m, v->name, "undone");
	snprintf(label.name, sizeof label.name, "%.71s", own);
	snprintf(label.timed, sizeof label.timed, "%s", label.name);
	return label;
}

/* A thin pool lists the difference of any two volumes, so its marks stay. On
 * ZFS, a purge would give them an origin with other content. */
void
snapshot_note_successor(struct task *t, const struct volume *v,
    const struct model *m)
{
	const struct vm *vm = vmdisk_user(m, v, NULL);

	if (vm != NULL && copyindex_on(m, vm, v->host) != NULL) {
		struct buf *args = volplan_change(t, v, TASKSTEP_COPY_VOLUME,
		    "record the new");

		copies_put_uuid(args, m, vm);
	}
	if (!pool_of_snapshots(m, v)->kind->rollback_orphans)
		marks_drop(t, v, m);
}

static int
replace_by_snapshot(struct task *t, const struct volume *v,
    const struct volume *snapshot, const char *label, const struct model *m,
    struct err *err)
{
	char aside[DISK_PATH_MAX];

	pool_aside_path(aside, v->path, "deleted", label);
	if (volplan_set_aside(t, v, aside, m, err) != 0)
		return -1;
	return volplan_put_in_place(t, snapshot, v->path, m, err);
}

/* No VM has used the copy, so the way back leaves it to be removed. */
static int
keep_copy(struct task *t, const struct volume *v, const char *label,
    const struct model *m, struct err *err)
{
	const struct new_volume copy = { .pool = pool_of_volume(m, v),
		.path = v->path,
		.format = "raw",
		.kb = v->kb,
		.from = v,
		.from_format = "raw",
		.clone = true };
	char scratch[DISK_PATH_MAX], aside[DISK_PATH_MAX];
	struct task_step *s;

	if (volplan_fill(scratch, t, &copy, m, err) != 0)
		return -1;
	pool_aside_path(aside, v->path, "deleted", label);
	s = task_step(t, TASK_SWITCH, TASKSTEP_RENAME, "keep the copy as %s",
	    str_base_name(aside));
	STEP_PUT(&s->args, .path = scratch, .to = aside,
	    .volume.back = scratch);
	task_recovery(t, TASK_THEN_SETTLE);
	return 0;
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
int
snapshot_write_through(struct task *t, const struct volume *v,
    const struct volume *snapshot, const char *label, const struct model *m,
    struct err *err)
{
	const struct volume *side = pool_volume(m, snapshot->host, v->path);
	char base[DISK_PATH_MAX], kept[DISK_PATH_MAX];

	if (check_unique(m, v, snapshot, err) != 0 ||
	    vmdisk_check_side(m, side, err) != 0)
		return -1;
	pool_aside_path(kept, pool_snapshot_base(base, side), "deleted", label);
	STEP_PUT(volplan_change(t, side, TASKSTEP_SNAPSHOT,
		     "keep the present content of"),
	    .to = kept);
	STEP_PUT(volplan_change(t, side, TASKSTEP_ROLLBACK, "roll back"),
	    .volume.snapshot = snapshot->path, .volume.back = kept,
	    .volume.room_kb = { true, pool_room_kb(pool_of_volume(m, v)) });
	task_mark_expendable(t);
	task_recovery(t, TASK_THEN_SETTLE);
	task_recovery(t, TASK_THEN_CLEAN);
	return pool_check_space(pool_of_volume(m, v), 0, err);
}

/* A newer snapshot stops ZFS, also one of another tool. */
static void
check_newest(struct task *t, const struct volume *v,
    const struct volume *snapshot)
{
	struct task_step *check;

	if (!pooldriver_of(v->path)->needs_newest)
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
	const enum way way = way_of(m, v, snapshot);
	const struct asidelabel label = undone_label(m, v);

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
	if (way == BY_MIRROR)
		return snapshot_write_through(t, v, snapshot, label.timed, m,
		    err);
	if (way == BY_CLONE || way == BY_RENAME) {
		snapshot_note_successor(t, v, m);
		return (way == BY_CLONE ? volplan_replace :
					  replace_by_snapshot)(t, v, snapshot,
		    label.timed, m, err);
	}
	if (way == BY_MERGE_AFTER_COPY &&
	    keep_copy(t, v, label.timed, m, err) != 0)
		return -1;
	check_newest(t, v, snapshot);
	marks_drop(t, v, m); /* ZFS rolls back only to its newest snapshot */
	STEP_PUT(volplan_change(t, v, TASKSTEP_ROLLBACK, "roll back"),
	    .volume.snapshot = snapshot->path);
	if (way == BY_MERGE_AFTER_COPY)
		task_mark_expendable(t);
	else
		risks_add(&t->risks, RISK_LOSS,
		    "the present content of %s cannot be kept, and is "
		    "destroyed",
		    v->path);
	return 0;
}

const char *
snapshot_rollback_cost(char out[SNAPSHOT_COST], const struct model *m,
    const struct volume *v, const struct volume *snapshot)
{
	static const char *const effects[] = {
		[BY_MIRROR] = "The snapshots stay. The present content is kept",
		[BY_CLONE] = "The snapshots stay. The present content is kept",
		[BY_RENAME] = "The snapshot is used up. The present content is "
			      "kept",
		[BY_MERGE_AFTER_COPY] =
		    "The snapshot is used up. The whole disk is copied first, "
		    "and that copy is kept",
	};
	const enum way way = way_of(m, v, snapshot);
	const struct asidelabel label = undone_label(m, v);

	if (way == BY_MERGE)
		return "all changes since the snapshot are lost, and the "
		       "snapshot is used up.";
	snprintf(out, SNAPSHOT_COST,
	    "all changes since the snapshot are undone. %s until: xendeck "
	    "purge %s",
	    effects[way], label.name);
	return out;
}

const char *
snapshot_rollback_loss(char out[SNAPSHOT_COST], const struct model *m,
    const struct volume *v, const struct volume *snapshot)
{
	const struct pool *p = pool_of_volume(m, v);

	if (way_of(m, v, snapshot) != BY_MERGE)
		return NULL;
	if (p != NULL && pool_access(p) == POOL_DIRECT)
		snprintf(out, SNAPSHOT_COST,
		    "pool %.100s lacks the space to keep the present disks",
		    p->name);
	else
		snprintf(out, SNAPSHOT_COST, "%s cannot keep the present disks",
		    pooldriver_of(v->path)->title);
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
