/* From what a plan wants of a volume to the steps of backends/task. */
#include "core/pools/volplan.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/units.h"
#include "core/commands/unfinished.h"
#include "core/pools/dependants.h"
#include "core/pools/marks.h"
#include "core/pools/precopy.h"
#include "core/pools/templatecache.h"
#include "core/pools/vmdisk.h"

static const char *
name_of(const char *path)
{
	return strrchr(path, '/') + 1;
}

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
	task_put(task_recovery(t, TASK_THEN_CLEAN), "scratch", out);
}

static int64_t
needs_of(const char *args, const char *pool)
{
	char value[TASK_VALUE];

	task_get(value, args, "pool");
	if (strcmp(value, pool) != 0)
		return 0;
	task_get(value, args, "needs");
	return strtoll(value, NULL, 10);
}

/* Hosts that share a pool give it the same key. */
static void
key_of(char out[TASK_VALUE], const struct pool *p, const struct model *m)
{
	snprintf(out, TASK_VALUE, "%s on %s", p->name,
	    p->id[0] != '\0' ? p->id : model_host(m, p->host)->name);
}

/* Checks the space for the task's last step, beside all that the plan needs in
 * that pool so far. */
static int
claim(struct task *t, const struct pool *p, int64_t kb, const struct model *m,
    struct err *err)
{
	struct buf *args = &t->steps[t->n - 1].args;
	char pool[TASK_VALUE];
	int64_t all = 0;

	key_of(pool, p, m);
	task_put(args, "pool", pool);
	task_putf(args, "needs", "%" PRId64, kb);
	for (size_t i = 0; i < t->plan->n; i++)
		if (t->plan->steps[i].req.op == REQ_TASK)
			all += needs_of(t->plan->steps[i].req.body, pool);
	for (size_t i = 0; i < t->n; i++)
		all += needs_of(t->steps[i].args.p, pool);
	if (task_get(pool, t->args.p, "test_vm") != NULL)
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

static void
put_move(struct task *t, uint32_t host, const char *from, const char *to,
    const char *back)
{
	struct buf *args = task_recovery(t, TASK_THEN_SETTLE);

	task_put(args, "on", t->conf->hosts[host].name);
	task_put(args, "from", from);
	task_put(args, "to", to);
	task_put(args, "back", back);
}

/* Once it has had its name, a VM may have used it: the way back sets it aside.
 */
static void
add_naming(struct task *t, const char *scratch, const char *path, bool for_test)
{
	struct task_step *s =
	    task_step(t, TASK_SWITCH, "rename", "name the new volume %s", path);
	char aside[DISK_PATH_MAX];

	task_put(&s->args, "path", scratch);
	task_put(&s->args, "to", path);
	task_put(&s->args, "new", "yes");
	if (for_test) {
		task_put(task_recovery(t, TASK_THEN_CLEAN), "test_scratch",
		    scratch);
		task_put(task_recovery(t, TASK_THEN_CLEAN), "test_disk", path);
	} else {
		name_by_token(aside, t, "replaced", path);
		task_put(&s->args, "back", aside);
		task_recovery(t, TASK_THEN_SETTLE);
	}
}

static void
add_copy(struct task *t, const struct new_volume *v, const char *scratch,
    const struct model *m)
{
	char pool[TASK_VALUE];
	struct buf *args =
	    &task_step(t, TASK_PREPARE, "copy", "copy %s to %s and verify it",
		v->from != NULL      ? v->from->path :
		    v->saved != NULL ? "the backup" :
				       "the image",
		name_of(v->path))
		 ->args;

	key_of(pool, v->pool, m);
	task_put(args, "path", scratch);
	task_put(args, "format", v->format);
	task_put(args, "pool", pool);
	if (pool_is_sparse(v->pool))
		task_putf(args, "room", "%" PRId64,
		    v->for_test ? pool_test_room_kb(v->pool) :
				  pool_room_kb(v->pool));
	if (v->from != NULL) {
		task_put(args, "from_host",
		    v->clone ? t->conf->hosts[t->host].name :
			       t->conf->hosts[v->from->host].name);
		task_put(args, "from_path", v->from->path);
		task_put(args, "from_format", v->from_format);
		task_put(args, "on_host", v->clone ? "yes" : NULL);
	} else if (v->saved != NULL) {
		task_put(args, "vdev", v->saved->vdev);
		task_putf(args, "bytes", "%" PRId64, v->saved->bytes);
		task_put(args, "sum", v->saved->sum);
	} else if (v->template != NULL) {
		task_put(args, "template", v->template->name);
		task_put(args, "template_id", v->template->id);
	} else {
		task_put(args, "file", name_of(scratch));
	}
}

static int
add_create(struct task *t, const struct new_volume *v, const char *scratch,
    const struct model *m, struct err *err)
{
	char size[UNITS_TEXT];
	struct buf *args;

	args = &task_step(t, TASK_PREPARE, "create",
	    "allocate %s%s%s in pool %s%s",
	    size_of(v) > 0 ? units_text_kb(size, size_of(v)) : "",
	    size_of(v) > 0 ? " for " : "", name_of(v->path), v->pool->name,
	    pool_losses(v->pool, v->from))
		    ->args;
	task_put(args, "path", scratch);
	task_put(args, "format", v->format);
	task_putf(args, "kb", "%" PRId64, v->kb);
	task_put(args, "thin", pool_layout(v->pool, v->from));
	task_put(args, "file", name_of(scratch));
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
	    &task_step(t, TASK_PREPARE, "prepare", "prepare %s%s%s",
		name_of(v->path), v->source != NULL ? " from " : "",
		v->source != NULL ? v->source : "")
		 ->args;

	task_put(args, "file", name_of(scratch));
	task_put(args, "kind", v->image);
	task_put(args, "source", v->source);
	if (v->disk > 0)
		task_putf(args, "disk", "%d", v->disk);
	else
		task_putf(args, "kb", "%" PRId64, v->kb);
}

/* A clone that is to be larger than its origin grows at once. */
static int
add_clone(struct task *t, const struct new_volume *v, const char *scratch,
    const struct model *m, struct err *err)
{
	int64_t more_kb = v->kb > v->from->kb ? v->kb - v->from->kb : 0;
	char size[UNITS_TEXT];
	struct buf *args = &task_step(t, TASK_PREPARE, "clone", "clone %s%s%s",
	    v->from->path, more_kb > 0 ? " and grow the clone to " : "",
	    more_kb > 0 ? units_text_kb(size, v->kb) : "")
				->args;

	task_put(args, "path", scratch);
	task_put(args, "from_path", v->from->path);
	task_putf(args, "kb", "%" PRId64, v->from->kb);
	if (more_kb > 0)
		task_putf(args, "grow_kb", "%" PRId64, v->kb);
	if (pool_has_files(v->pool))
		return claim(t, v->pool, v->from->used_kb, m, err);
	return claim(t, v->pool, pool_is_sparse(v->pool) ? 0 : more_kb, m, err);
}

int
volplan_fill(char scratch[DISK_PATH_MAX], struct task *t,
    const struct new_volume *v, const struct model *m, struct err *err)
{
	volplan_scratch(scratch, t, v->path);
	if (v->clone && v->pool->kind->sparse)
		return add_clone(t, v, scratch, m, err);
	if (v->image != NULL)
		volplan_prepare(t, v, scratch);
	if (add_create(t, v, scratch, m, err) != 0)
		return -1;
	if (v->warm)
		precopy_add_disk(t, m, v->from, v->pool, scratch);
	else if (v->image != NULL || v->from != NULL || v->saved != NULL ||
	    v->template != NULL)
		add_copy(t, v, scratch, m);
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

static int
add_rename(struct task *t, struct buf *listed, const struct volume *v,
    const char *to, const struct model *m, struct err *err)
{
	const struct volume *taken = pool_volume(m, v->host, to);
	char label[DISK_PATH_MAX];
	struct task_step *s;

	if (taken != NULL && marks_is_kind(taken->name, "deleted"))
		return err_set(err, ERR_REFUSED,
		    "%s already exists; first run: xendeck purge %s", to,
		    pool_aside_label(label, taken));
	if (taken != NULL)
		return err_set(err, ERR_REFUSED,
		    "%s already exists; purge or rename it first", to);
	if (unfinished_check_path(m, v->path, err) != 0 ||
	    dependants_check(m, v, DEPENDANTS_BY_NAME, err) != 0)
		return -1;
	s = task_step(t, TASK_ASIDE, "rename", "rename %s to %s", v->path,
	    name_of(to));
	s->host = v->host;
	task_put(&s->args, "path", v->path);
	task_put(&s->args, "to", to);
	task_put(&s->args, "back", v->path);
	task_put(&s->args, "id", v->id);
	task_put(&s->args, "shared",
	    pool_of_volume(m, v) == NULL ? "yes" : NULL);
	task_recovery(t, TASK_THEN_SETTLE);
	task_recovery(t, TASK_THEN_CLEAN);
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
		snprintf(path, sizeof path, "%.*s%s",
		    (int)(strlen(s->path) - strlen(v->name)), s->path,
		    name_of(to));
		if (dependants_check_unused(m, s, err) != 0 ||
		    add_rename(t, listed, s, path, m, err) != 0)
			return -1;
	}
	return add_rename(t, listed, v, to, m, err);
}

/* Other hosts lose a shared volume while it changes. */
struct buf *
volplan_change(struct task *t, const struct volume *v, const char *name,
    const char *verb)
{
	char value[TASK_VALUE];
	struct task_step *s;

	if (task_get(value, t->args.p, "peers") != NULL ||
	    task_get(value, t->args.p, "layer") != NULL)
		put_move(t, v->host, v->path, "", "");
	s = task_step(t, TASK_FINISH, name, "%s %s", verb, v->path);
	s->host = v->host;
	task_put(&s->args, "path", v->path);
	task_put(&s->args, "id", v->id);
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
	args = volplan_change(t, v, "resize", kb < v->kb ? "shrink" : "grow");
	task_putf(args, "kb", "%" PRId64, kb);
	task_put(args, "format", format);
	task_put(args, "shrink", kb < v->kb ? "yes" : NULL);
	return kb < v->kb ?
	    0 :
	    claim(t, p, pool_is_sparse(p) ? 0 : kb - v->kb, m, err);
}

/* A file's snapshot is a copy, which gets its name only when it is whole. */
int
volplan_snapshot(struct task *t, const struct volume *v, const char *to,
    const struct model *m, struct err *err)
{
	const struct pool *p = pool_of_volume(m, v);
	char scratch[DISK_PATH_MAX];
	struct buf *args;

	if (!pool_has_files(p)) {
		args = volplan_change(t, v, "snapshot", "snapshot");
		task_put(args, "to", to);
		task_put(args, "new", "yes");
		return claim(t, p, pool_snapshot_kb(m, p, v), m, err);
	}
	volplan_scratch(scratch, t, to);
	args = &task_step(t, TASK_PREPARE, "snapshot", "snapshot %s", v->path)
		    ->args;
	task_put(args, "path", v->path);
	task_put(args, "to", scratch);
	task_putf(args, "kb", "%" PRId64, v->kb);
	if (claim(t, p, v->used_kb, m, err) != 0)
		return -1;
	add_naming(t, scratch, to, false);
	return 0;
}
