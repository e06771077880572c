/* From what a plan wants of a volume to the steps of backends/task. */
#include "core/pools/volplan.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "core/base/headroom.h"
#include "core/base/str.h"
#include "core/base/units.h"
#include "core/commands/unfinished.h"
#include "core/pools/dependants.h"
#include "core/pools/drbdlink.h"
#include "core/pools/marks.h"
#include "core/pools/precopy.h"
#include "core/pools/privacy.h"
#include "core/pools/snapaway.h"
#include "core/pools/snapsize.h"
#include "core/pools/templatecache.h"
#include "core/pools/vmdisk.h"

static void
name_by_token(char out[DISK_PATH_MAX], const struct task *t, const char *kind,
    const char *path)
{
	char token[16];

	snprintf(token, sizeof token, "%08" PRIx32, t->token);
	pool_aside_path(out, path, kind, token);
}

void
volplan_scratch_name(char out[DISK_PATH_MAX], const struct task *t,
    const char *path)
{
	name_by_token(out, t, "xdtmp", path);
}

void
volplan_scratch(char out[DISK_PATH_MAX], struct task *t, const char *path)
{
	volplan_scratch_name(out, t, path);
	STEP_PUT(task_recovery(t, TASK_THEN_CLEAN),
	    .recovery.scratch = ONE_TEXT(out));
}

static int64_t
needs_of(const char *args, const char *pool)
{
	char value[TASK_VALUE];

	return strcmp(STEP_NAME(value, args, volume.pool), pool) == 0 ?
	    STEP_NUMBER(args, volume.needs_kb) :
	    0;
}

/* Hosts that share a pool give it the same key. */
static void
key_of(char out[TASK_VALUE], const struct pool *p, const struct model *m)
{
	snprintf(out, TASK_VALUE, "%s on %s", p->name,
	    p->id[0] != '\0' ? p->id : model_host(m, p->host)->name);
}

static int64_t
planned_kb(const struct plan *p, const char *pool)
{
	uint32_t tag = task_pool_tag(pool);
	const struct step *s;
	int64_t kb = 0;

	for (size_t at = p->n;
	     (s = plan_previous_in_pool(p, tag, &at)) != NULL;)
		kb += needs_of(s->req.body, pool);
	return kb;
}

int
volplan_check_space(const struct plan *p, const struct model *m,
    struct err *err)
{
	const struct inventory *inv = inventory_of(m);
	char pool[TASK_VALUE];

	for (size_t i = 0; i < inv->npools; i++) {
		int64_t kb;

		key_of(pool, &inv->pools[i], m);
		kb = planned_kb(p, pool);
		if (kb > 0 && pool_check_space(&inv->pools[i], kb, err) != 0)
			return -1;
	}
	return 0;
}

/* Checks the space for the task's last step, beside all that the plan needs in
 * that pool so far. */
static int
claim(struct task *t, const struct pool *p, int64_t kb, const struct model *m,
    struct err *err)
{
	struct buf *args = &t->steps[t->n - 1].args;
	char pool[TASK_VALUE];
	int64_t all;

	key_of(pool, p, m);
	STEP_PUT(args, .volume.pool = pool, .volume.needs_kb = kb);
	all = planned_kb(t->plan, pool);
	for (size_t i = 0; i < t->n; i++)
		all += needs_of(t->steps[i].args.p, pool);
	if (STEP_HAS(t->args.p, test.vm))
		all += pool_room_kb(p) - pool_test_room_kb(p);
	return pool_check_space(p, all, err);
}

static int64_t
size_of(const struct new_volume *v)
{
	return v->kb > 0 ? v->kb : v->expected_kb;
}

/* Where that is unknown, the mover stops when the pool's room is used up. */
static int64_t
needed_kb(const struct new_volume *v)
{
	if (!pool_is_sparse(v->pool))
		return size_of(v);
	if (v->from != NULL)
		return v->from->used_kb;
	return v->saved != NULL ? v->saved->data_bytes / 1024 : 0;
}

/* Once it has had its name, a VM may have used it: the way back sets it aside.
 */
static void
add_naming(struct task *t, const char *scratch, const char *path, bool for_test)
{
	struct task_step *s = task_step(t, TASK_SWITCH, TASKSTEP_RENAME,
	    "name the new volume %s", path);
	char aside[DISK_PATH_MAX];

	STEP_PUT(&s->args, .path = scratch, .to = path, .volume.is_new = true);
	if (for_test) {
		STEP_PUT(task_recovery(t, TASK_THEN_CLEAN),
		    .test.disks = ONE_ITEM(path_pair, scratch, path));
	} else {
		name_by_token(aside, t, "replaced", path);
		STEP_PUT(&s->args, .volume.back = aside);
		task_recovery(t, TASK_THEN_SETTLE);
	}
}

static struct task_step *
add_copy_step(struct task *t, const struct new_volume *v)
{
	const char *name = str_base_name(v->path);

	if (v->base != NULL)
		return task_step(t, TASK_PREPARE, TASKSTEP_COPY,
		    "clone the last backup's snapshot as %s, and fetch what "
		    "differs",
		    name);
	if (v->why_whole != NULL)
		return task_step(t, TASK_PREPARE, TASKSTEP_COPY,
		    "copy the backup to %s and verify it (%s)", name,
		    v->why_whole);
	return task_step(t, TASK_PREPARE, TASKSTEP_COPY,
	    "copy %s to %s and verify it",
	    v->from != NULL      ? v->from->path :
		v->saved != NULL ? "the backup" :
				   "the image",
	    name);
}

static void
add_copy(struct task *t, const struct new_volume *v, const char *scratch,
    const struct model *m)
{
	char pool[TASK_VALUE];
	struct buf *args = &add_copy_step(t, v)->args;

	key_of(pool, v->pool, m);
	STEP_PUT(args, .path = scratch, .format = v->format,
	    .volume.pool = pool);
	if (pool_is_sparse(v->pool) || v->base != NULL)
		STEP_PUT(args,
		    .volume.room_kb = { true,
			v->for_test ? pool_test_room_kb(v->pool) :
				      pool_room_kb(v->pool) });
	if (v->for_test &&
	    (v->pool->kind->keeps_marks || pool_has_files(v->pool)))
		STEP_PUT(args, .volume.fill_percent = HEADROOM_COPIES);
	else if (v->base != NULL || v->watches_pool)
		STEP_PUT(args, .volume.fill_percent = HEADROOM_DISKS);
	if (v->from != NULL) {
		STEP_PUT(args,
		    .volume.from_host = v->clone ?
			t->conf->hosts[t->host].name :
			t->conf->hosts[v->from->host].name,
		    .volume.from_path = v->from->path,
		    .volume.from_format = v->from_format,
		    .volume.on_host = v->clone);
	} else if (v->saved != NULL) {
		STEP_PUT(args, .backup.vdev = v->saved->vdev,
		    .backup.bytes = v->saved->bytes,
		    .backup.sum = v->saved->sum,
		    .backup.sector = v->saved->sector);
	} else if (v->template != NULL) {
		STEP_PUT(args, .volume.template_name = v->template->name,
		    .volume.template_id = v->template->id);
	} else {
		STEP_PUT(args, .file = str_base_name(scratch));
	}
}

/* Completes the task's last step, which may create the volume. */
static void
put_traits(struct task *t, const struct new_volume *v, const struct model *m)
{
	const struct volume *like = privacy_key_source(v, m);
	const struct volume *model =
	    v->replaces != NULL ? v->replaces : v->from;

	STEP_PUT(&t->steps[t->n - 1].args,
	    .volume.thin = pool_layout(v->pool, like != NULL ? like : model),
	    .volume.like = like != NULL ? like->path : NULL);
	privacy_check(t, v, m);
}

static int
add_create(struct task *t, const struct new_volume *v, const char *scratch,
    const struct model *m, struct err *err)
{
	char size[UNITS_TEXT];
	struct buf *args;

	args = &task_step(t, TASK_PREPARE, TASKSTEP_CREATE,
	    "allocate %s%s%s in pool %s%s%s",
	    size_of(v) > 0 ? units_text_kb(size, size_of(v)) : "",
	    size_of(v) > 0 ? " for " : "", str_base_name(v->path),
	    v->pool->name,
	    privacy_key_source(v, m) != NULL ? ", encrypted as before" : "",
	    pool_losses(v->pool, v->from))
		    ->args;
	STEP_PUT(args, .path = scratch, .format = v->format, .kb = v->kb,
	    .file = str_base_name(scratch));
	put_traits(t, v, m);
	drbdlink_declare_pool(&t->risks, v->pool, m);
	return claim(t, v->pool, needed_kb(v), m, err);
}

int
volplan_allocate(char scratch[DISK_PATH_MAX], struct task *t,
    const struct new_volume *v, const struct model *m, struct err *err)
{
	volplan_scratch(scratch, t, v->path);
	return add_create(t, v, scratch, m, err);
}

void
volplan_prepare(struct task *t, const struct new_volume *v, const char *scratch)
{
	struct buf *args =
	    &task_step(t, TASK_PREPARE, TASKSTEP_PREPARE, "prepare %s%s%s",
		str_base_name(v->path), v->source != NULL ? " from " : "",
		v->source != NULL ? v->source : "")
		 ->args;

	STEP_PUT(args, .file = str_base_name(scratch), .image.kind = v->image,
	    .source = v->source);
	if (v->disk > 0)
		STEP_PUT(args, .image.disk = v->disk);
	else
		STEP_PUT(args, .kb = v->kb);
}

/* A clone that is to be larger than its origin grows at once. */
static int
add_clone(struct task *t, const struct new_volume *v, const char *scratch,
    const struct model *m, struct err *err)
{
	int64_t more_kb = v->kb > v->from->kb ? v->kb - v->from->kb : 0;
	char size[UNITS_TEXT];
	struct buf *args =
	    &task_step(t, TASK_PREPARE, TASKSTEP_CLONE, "clone %s%s%s",
		v->from->path, more_kb > 0 ? " and grow the clone to " : "",
		more_kb > 0 ? units_text_kb(size, v->kb) : "")
		 ->args;

	STEP_PUT(args, .path = scratch, .volume.from_path = v->from->path,
	    .kb = v->from->kb);
	if (more_kb > 0)
		STEP_PUT(args, .volume.grow_kb = v->kb);
	if (pool_has_files(v->pool))
		return claim(t, v->pool, v->from->used_kb, m, err);
	return claim(t, v->pool, pool_is_sparse(v->pool) ? 0 : more_kb, m, err);
}

/* Only the step learns how much differs, so it checks the space itself. It also
 * gets what it needs to create a blank volume, and to restore everything. */
static int
add_patched_clone(struct task *t, const struct new_volume *v,
    const char *scratch, const struct model *m, struct err *err)
{
	add_copy(t, v, scratch, m);
	STEP_PUT(&t->steps[t->n - 1].args, .backup.base = v->base->path,
	    .backup.size_kb = needed_kb(v), .kb = v->kb);
	put_traits(t, v, m);
	return pool_check_space(v->pool, 0, err);
}

int
volplan_fill(char scratch[DISK_PATH_MAX], struct task *t,
    const struct new_volume *v, const struct model *m, struct err *err)
{
	if (v->from != NULL && vmdisk_check_side(m, v->from, err) != 0)
		return -1;
	volplan_scratch(scratch, t, v->path);
	if (v->from != NULL && v->clone && v->pool->kind->sparse)
		return add_clone(t, v, scratch, m, err);
	if (v->base != NULL)
		return add_patched_clone(t, v, scratch, m, err);
	if (v->image != NULL)
		volplan_prepare(t, v, scratch);
	if (add_create(t, v, scratch, m, err) != 0)
		return -1;
	if (v->warm) {
		const struct moved_disk disk =
		    precopy_disk(m, v->from, v->pool, scratch);

		STEP_PUT(&t->args, .move.disks = { &disk, 1 });
	} else if (v->image != NULL || v->from != NULL || v->saved != NULL ||
	    v->template != NULL) {
		add_copy(t, v, scratch, m);
	}
	return 0;
}

int
volplan_make(struct task *t, const struct new_volume *v, const struct model *m,
    struct err *err)
{
	char scratch[DISK_PATH_MAX];

	if (volplan_fill(scratch, t, v, m, err) != 0)
		return -1;
	add_naming(t, scratch, v->path, v->for_test);
	return 0;
}

/* The hosts may have other mirrors in common. */
static int
check_sides(const struct model *m, const struct volume *v, struct err *err)
{
	if (v->backing == NULL || pool_other_side(m, v) != NULL)
		return 0;
	return err_set(err, ERR_REFUSED,
	    "only %s has a side of %s. Complete its VM's mirror with xendeck "
	    "replicate, or copy it with xendeck volume clone",
	    model_host(m, v->host)->name, v->name);
}

static int
add_rename_step(struct task *t, enum task_phase phase, const struct volume *v,
    const char *to, const struct model *m, struct err *err)
{
	struct task_step *s;

	if (unfinished_check_path(m, v->path, err) != 0 ||
	    check_sides(m, v, err) != 0 ||
	    dependants_check(m, v, DEPENDANTS_BY_NAME, err) != 0)
		return -1;
	s = task_step(t, phase, TASKSTEP_RENAME, "rename %s to %s", v->path,
	    str_base_name(to));
	s->host = v->host;
	STEP_PUT(&s->args, .path = v->path, .to = to, .volume.back = v->path,
	    .id = v->id, .volume.shared = pool_of_volume(m, v) == NULL);
	task_recovery(t, TASK_THEN_SETTLE);
	task_recovery(t, TASK_THEN_CLEAN);
	return 0;
}

static int
add_rename(struct task *t, struct buf *listed, const struct volume *v,
    const char *to, const struct model *m, struct err *err)
{
	const struct volume *taken = pool_volume(m, v->host, to);
	char label[DISK_PATH_MAX];

	if (taken != NULL && marks_is_kind(taken->name, "deleted"))
		return err_set(err, ERR_REFUSED,
		    "%s already exists; first run: xendeck purge %s", to,
		    pool_aside_label(label, taken));
	if (taken != NULL)
		return err_set(err, ERR_REFUSED,
		    "%s already exists; purge or rename it first", to);
	if (add_rename_step(t, TASK_ASIDE, v, to, m, err) != 0)
		return -1;
	if (listed != NULL)
		buf_printf(listed, "\n  %s on %s", v->path,
		    model_host(m, v->host)->name);
	return 0;
}

int
volplan_rename(struct task *t, struct buf *listed, const struct volume *v,
    const char *to, const struct model *m, struct err *err)
{
	char path[2 * DISK_PATH_MAX];

	for (const struct volume *s = NULL;
	     (s = dependants_next_snapshot(m, v, s)) != NULL;) {
		if (snapaway_is(m, s))
			continue;
		snprintf(path, sizeof path, "%.*s%s",
		    (int)(strlen(s->path) - strlen(v->name)), s->path,
		    str_base_name(to));
		if (dependants_check_unused(m, s, err) != 0 ||
		    add_rename(t, listed, s, path, m, err) != 0)
			return -1;
	}
	return add_rename(t, listed, v, to, m, err);
}

int
volplan_set_aside(struct task *t, const struct volume *v, const char *to,
    const struct model *m, struct err *err)
{
	return add_rename(t, NULL, v, to, m, err);
}

int
volplan_put_in_place(struct task *t, const struct volume *v, const char *to,
    const struct model *m, struct err *err)
{
	return add_rename_step(t, TASK_SWITCH, v, to, m, err);
}

int
volplan_replace(struct task *t, const struct volume *v,
    const struct volume *snapshot, const char *label, const struct model *m,
    struct err *err)
{
	const struct new_volume clone = { .pool = pool_of_volume(m, snapshot),
		.path = v->path,
		.from = snapshot,
		.clone = true };
	char aside[DISK_PATH_MAX];

	pool_aside_path(aside, v->path, "deleted", label);
	if (add_rename(t, NULL, v, aside, m, err) != 0)
		return -1;
	return volplan_make(t, &clone, m, err);
}

/* Other hosts lose a shared volume while it changes. */
struct buf *
volplan_change(struct task *t, const struct volume *v, enum taskstep_id id,
    const char *verb)
{
	struct task_step *s;

	if (STEP_HAS(t->args.p, volume.sharers) ||
	    STEP_HAS(t->args.p, volume.layers))
		STEP_PUT(task_recovery(t, TASK_THEN_SETTLE),
		    .recovery.renames = ONE_ITEM(renamed_volume,
			t->conf->hosts[v->host].name, v->path, "", ""));
	s = task_step(t, TASK_FINISH, id, "%s %s", verb, v->path);
	s->host = v->host;
	STEP_PUT(&s->args, .path = v->path, .id = v->id);
	return &s->args;
}

int
volplan_resize(struct task *t, const struct volume *v, int64_t kb,
    const struct model *m, struct err *err)
{
	const struct pool *p = pool_of_volume(m, v);
	const char *format = vmdisk_format(m, v);
	struct buf *args;

	if (templatecache_check_change(v->path, err) != 0)
		return -1;
	if (strcmp(format, "raw") != 0 &&
	    (strcmp(format, "qcow2") != 0 || !pool_has_files(p)))
		return err_set(err, ERR_REFUSED,
		    "xendeck resizes only raw volumes and qcow2 files; move "
		    "the VM to another pool first, which converts %s",
		    v->name);
	args = volplan_change(t, v, TASKSTEP_RESIZE,
	    kb < v->kb ? "shrink" : "grow");
	if (kb >= v->kb)
		task_mark_expendable(t);
	STEP_PUT(args, .kb = kb, .format = format, .volume.shrink = kb < v->kb);
	if (check_sides(m, v, err) != 0)
		return -1;
	return kb < v->kb ?
	    0 :
	    claim(t, p, pool_is_sparse(p) ? 0 : kb - v->kb, m, err);
}

static int64_t
snapshot_kb(const struct task *t, const struct volume *v, const struct model *m)
{
	return snapsize_kb(m, v, (int)STEP_NUMBER(t->args.p, snap.percent));
}

/* A file's snapshot is a copy, which gets its name only when it is whole. */
int
volplan_snapshot(struct task *t, const struct volume *v, const char *to,
    const struct model *m, struct err *err)
{
	const struct pool *p = pool_of_snapshots(m, v);
	char scratch[DISK_PATH_MAX];
	struct buf *args;

	if (!pool_has_files(p)) {
		args = volplan_change(t, v, TASKSTEP_SNAPSHOT, "snapshot");
		STEP_PUT(args, .to = to, .volume.is_new = true);
		return claim(t, p, snapshot_kb(t, v, m), m, err);
	}
	volplan_scratch(scratch, t, to);
	args = &task_step(t, TASK_PREPARE, TASKSTEP_SNAPSHOT, "snapshot %s",
	    v->path)
		    ->args;
	STEP_PUT(args, .path = v->path, .to = scratch, .kb = v->kb);
	if (claim(t, p, v->used_kb, m, err) != 0)
		return -1;
	add_naming(t, scratch, to, false);
	return 0;
}

/* No VM has used it, so the way back leaves it to be removed. */
int
volplan_snapshot_live(struct task *t, const struct volume *v, const char *to,
    const struct model *m, struct err *err)
{
	const struct pool *p = pool_of_snapshots(m, v);
	char scratch[DISK_PATH_MAX], base[DISK_PATH_MAX];
	struct task_step *s;

	volplan_scratch(scratch, t, pool_snapshot_base(base, v));
	STEP_PUT(&t->args, .snap.disks = ONE_ITEM(path_pair, v->path, scratch));
	task_recovery(t, TASK_THEN_SETTLE);
	s = task_step(t, TASK_SWITCH, TASKSTEP_RENAME, "name the snapshot %s",
	    to);
	STEP_PUT(&s->args, .path = scratch, .to = to, .volume.back = scratch);
	return claim(t, p, snapshot_kb(t, v, m), m, err);
}
