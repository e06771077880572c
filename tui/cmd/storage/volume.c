/* The commands that change one volume, and volume repair. */
#include <stdio.h>
#include <string.h>

#include "core/base/units.h"
#include "core/model/defdiff.h"
#include "core/model/unread.h"
#include "core/pools/dependants.h"
#include "core/pools/marks.h"
#include "core/pools/snapaway.h"
#include "core/pools/snaptime.h"
#include "core/pools/vmdisk.h"
#include "core/pools/volplan.h"
#include "core/safety/controller_risk.h"
#include "core/storage/leftovers.h"
#include "core/storage/snapshot.h"
#include "core/storage/trash.h"
#include "tui/call/going_back.h"
#include "tui/call/option_link.h"
#include "tui/cmd/storage/snapshot_size.h"
#include "tui/cmd/storage/volume_find.h"

/* The volume that a command names, on the host that must change it. */
struct target {
	const struct volume *volume;
	const struct pool *pool;
	const struct vm *vm; /* that uses it; or NULL */
	const struct model *m;
};

/* The same volume, as another host of its pool sees it. */
static void
move_to(struct target *t, uint32_t host)
{
	const struct volume *v = pool_volume(t->m, host, t->volume->path);

	if (v == NULL)
		return;
	t->volume = v;
	t->pool = pool_on(t->m, t->pool, host);
}

static void
take_volume(struct target *t, const struct volume *v)
{
	t->volume = v;
	t->pool = pool_of_volume(t->m, v);
	t->vm = vmdisk_user(t->m, v, NULL);
	if (t->vm != NULL && pool_on(t->m, t->pool, t->vm->host) != NULL)
		move_to(t, t->vm->host);
}

static int
find_target(struct target *t, size_t nargs, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	const struct volume *v;

	*t = (struct target){ .m = m };
	if (verb_call_count(call, nargs, err) != 0 ||
	    (v = verb_volume_find(call, m, err)) == NULL)
		return -1;
	take_volume(t, v);
	if (t->vm == NULL && !dependants_is_snapshot(v) && !trash_holds(v) &&
	    unread_check(m, v->host, err) != 0)
		return err_prefix(err, "a stopped VM may use %s", v->path);
	return 0;
}

static int
check_stopped(const struct target *t, struct err *err)
{
	return t->vm != NULL ? vmdisk_check_stopped(t->vm, t->m, err) : 0;
}

/* The caller ends the task with finish(). */
static void
begin_task(struct task *task, struct verb_result *out, const struct target *t)
{
	task_init(task, &out->plan, model_conf(t->m), t->pool->host);
	task->vm = t->vm != NULL && t->vm->ncopies == 0 ? t->vm->name : NULL;
}

/* The same, also after -1. */
static int
begin(struct task *task, struct verb_result *out, const struct target *t,
    enum pool_change change, struct err *err)
{
	begin_task(task, out, t);
	return pool_permit(task, t->m, t->pool, change, err);
}

static int
finish(int rc, struct task *task, struct verb_result *out, const char *verb,
    const char *path)
{
	task_add(&out->plan, task, "%s %s", verb, path);
	return rc;
}

static int
check_not_mirrored(const struct target *t, const char *verb, struct err *err)
{
	return pool_access(t->pool) != POOL_MIRRORED ?
	    0 :
	    err_set(err, ERR_REFUSED, "xendeck cannot %s a %s volume", verb,
		t->pool->kind->driver->title);
}

static int
rename_to(struct verb_result *out, const struct target *t, const char *path,
    struct err *err)
{
	struct task task;
	int rc = begin(&task, out, t, POOL_ALTERS, err);

	if (rc == 0)
		rc = volplan_rename(&task, NULL, t->volume, path, t->m, err);
	return finish(rc, &task, out, "rename", t->volume->path);
}

/* A disk may be made again from its snapshot, or from what was set aside. */
static int
check_orphans(const struct target *t, const char *path, struct err *err)
{
	const char *dots =
	    t->volume != NULL ? strstr(t->volume->name, "..") : NULL;

	if (dots != NULL && strcmp(dots + 2, strrchr(path, '/') + 1) == 0)
		return 0;
	return snapaway_check_orphans(t->m, t->pool->host, path, err);
}

/* A copy of t->volume, or a blank one without it. */
static int
provide(struct verb_result *out, const struct target *t, const char *name,
    int64_t kb, struct err *err)
{
	const char *format = t->volume != NULL ?
	    vmdisk_format(t->m, t->volume) :
	    pool_format(t->pool);
	char path[DISK_PATH_MAX], size[UNITS_TEXT], left[UNITS_TEXT];
	const struct new_volume v = { .pool = t->pool,
		.path = path,
		.format = t->volume != NULL ? "raw" : format,
		.kb = kb,
		.from = t->volume,
		.from_format = "raw",
		.clone = t->volume != NULL };
	struct task task;
	int rc;

	if (pool_check_name(name, err) != 0 ||
	    pool_new_path(path, t->m, t->pool, name, format, err) != 0 ||
	    marks_check_path(t->m, t->pool->host, path, NULL, err) != 0 ||
	    check_orphans(t, path, err) != 0)
		return -1;
	rc = begin(&task, out, t, POOL_ADDS, err);
	if (rc == 0)
		rc = volplan_make(&task, &v, t->m, err);
	out->harmless = true;
	verb_preview(out,
	    "Create %s (%s) on %s in cluster %s; pool %s has %s free.", path,
	    units_text_kb(size, kb), model_host(t->m, task.host)->name,
	    model_conf(t->m)->clusters[task.cluster].name, t->pool->name,
	    units_text_kb(left, t->pool->free_kb));
	return finish(rc, &task, out, "create", path);
}

static void
insist(struct verb_result *out, const struct target *t, const char *warning)
{
	snprintf(out->warning, sizeof out->warning, "%s: %s", t->volume->path,
	    warning);
	snprintf(out->word, sizeof out->word, "%s", t->volume->name);
}

static int
plan_create(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	struct target t = { .m = m };
	int64_t kb = 0;

	if (verb_call_count(call, 2, err) != 0 ||
	    verb_call_size(&kb, call->args.v[1], err) != 0 ||
	    (t.pool = verb_volume_pool(call, m, err)) == NULL)
		return -1;
	return provide(out, &t, call->args.v[0], kb, err);
}

static int
plan_clone(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	struct target t;

	if (find_target(&t, 2, call, m, err) != 0 ||
	    check_stopped(&t, err) != 0)
		return -1;
	t.pool = pool_of_snapshots(m, t.volume);
	return provide(out, &t, call->args.v[1], t.volume->kb, err);
}

static int
resize(struct verb_result *out, const struct target *t, int64_t kb,
    struct err *err)
{
	const char *verb = kb < t->volume->kb ? "shrink" : "grow";
	struct task task;
	int rc = begin(&task, out, t, POOL_ALTERS, err);

	if (rc == 0)
		rc = volplan_resize(&task, t->volume, kb, t->m, err);
	return finish(rc, &task, out, verb, t->volume->path);
}

static int
plan_resize(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	char from[UNITS_TEXT], to[UNITS_TEXT];
	struct target t;
	int64_t kb = 0;

	if (find_target(&t, 2, call, m, err) != 0 ||
	    verb_call_size(&kb, call->args.v[1] + (call->args.v[1][0] == '+'),
		err) != 0)
		return -1;
	kb += call->args.v[1][0] == '+' ? t.volume->kb : 0;
	verb_preview(out, "Resize %s from %s to %s.", t.volume->name,
	    units_text_kb(from, t.volume->kb), units_text_kb(to, kb));
	if (kb == t.volume->kb)
		return 0;
	if (kb > t.volume->kb)
		return resize(out, &t, kb, err);
	insist(out, &t,
	    "all data beyond the new size is lost. Shrink its file system "
	    "first.");
	if (verb_call_option(call, "--shrink") == NULL)
		return err_set(err, ERR_REFUSED,
		    "%s is less than the %s of %s; +%s grows it, and --shrink "
		    "cuts its end off",
		    to, from, t.volume->name, to);
	if (check_not_mirrored(&t, "shrink", err) != 0 ||
	    check_stopped(&t, err) != 0 ||
	    dependants_check(m, t.volume, DEPENDANTS_BY_DATA, err) != 0)
		return -1;
	return resize(out, &t, kb, err);
}

static int
plan_rename(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	char path[DISK_PATH_MAX];
	struct target t;

	if (find_target(&t, 2, call, m, err) != 0 ||
	    dependants_check_unused(m, t.volume, err) != 0 ||
	    pool_check_name(call->args.v[1], err) != 0 ||
	    pool_new_path(path, m, t.pool, call->args.v[1],
		vmdisk_format(m, t.volume), err) != 0 ||
	    marks_check_path(m, t.pool->host, path, NULL, err) != 0 ||
	    check_orphans(&t, path, err) != 0)
		return -1;
	return rename_to(out, &t, path, err);
}

static int
plan_snapshot(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	struct target t;
	struct task task;

	if (find_target(&t, 2, call, m, err) != 0)
		return -1;
	if (pool_has_fixed_snapshots(t.pool))
		verb_warn(out,
		    "While the snapshot exists, only %s can use the volume.",
		    model_host(m, t.pool->host)->name);
	begin_task(&task, out, &t);
	if (verb_snapshot_size(out, &task, &t.volume, 1, SNAPSIZE_NAMED, m,
		err) != 0) {
		task_free(&task);
		return -1;
	}
	return finish(snapshot_take(&task, t.volume, call->args.v[1], false, m,
			  err),
	    &task, out, "snapshot", t.volume->path);
}

/* A snapshot's own name, as its row supplies it, stands for its volume. */
static void
go_to_origin(struct target *t, const char *label)
{
	const struct inventory *inv = inventory_of(t->m);

	for (const struct volume *v = inv->volumes;
	     v < inv->volumes + inv->nvolumes; v++)
		if (v->host == t->volume->host &&
		    snapshot_find(t->m, v, label) == t->volume &&
		    pool_of_volume(t->m, v) != NULL) {
			take_volume(t, v);
			return;
		}
}

static void
warn_how_far(struct verb_result *out, const struct target *t,
    const struct volume *snapshot)
{
	char label[DISK_PATH_MAX], loss[SNAPSHOT_COST];

	going_back_warn(out,
	    &(struct going_back){ t->vm->name, "snapshot",
		pool_aside_label(label, snapshot), snaptime_ms(t->m, snapshot),
		t->volume->name,
		snapshot_rollback_loss(loss, t->m, t->volume, snapshot) },
	    t->m);
}

static int
plan_rollback(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	char cost[SNAPSHOT_COST];
	const struct volume *snapshot;
	const struct vm *vm;
	struct target t;
	struct task task;

	if (find_target(&t, 2, call, m, err) != 0 ||
	    pool_check_name(call->args.v[1], err) != 0)
		return -1;
	if (dependants_is_snapshot(t.volume))
		go_to_origin(&t, call->args.v[1]);
	if ((snapshot = snapshot_find(m, t.volume, call->args.v[1])) == NULL)
		return snapshot_refuse_label(m, &t.volume, 1, t.volume->name,
		    call->args.v[1], err);
	if (check_stopped(&t, err) != 0)
		return -1;
	insist(out, &t, snapshot_rollback_cost(cost, m, t.volume, snapshot));
	vm = vmdisk_user(m, t.volume, NULL);
	if (vm != NULL)
		warn_how_far(out, &t, snapshot);
	if (vm != NULL)
		controller_risk_declare(&out->plan.risks,
		    controller_of(m, vm, MODEL_NONE), vm->name);
	begin_task(&task, out, &t);
	return finish(snapshot_roll_back(&task, t.volume, snapshot, m, err),
	    &task, out, "roll back", t.volume->path);
}

/* On a shared group, only the host of the origin's VM has a snapshot active. */
static int
plan_delete(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	char path[DISK_PATH_MAX];
	const struct volume *origin;
	const struct vm *vm;
	struct target t;
	struct buf listed = BUF_INIT(TASK_MAX);
	struct task task;
	int rc;

	if (find_target(&t, 1, call, m, err) != 0 ||
	    dependants_check_unused(m, t.volume, err) != 0)
		return -1;
	if (!dependants_is_snapshot(t.volume) && !trash_holds(t.volume) &&
	    t.volume->origin[0] == '\0') {
		insist(out, &t,
		    "it is set aside until you purge or undelete it.");
		pool_aside_path(path, t.volume->path, "deleted",
		    t.volume->name);
		return rename_to(out, &t, path, err);
	}
	snprintf(path, sizeof path, "%s/%s", t.pool->directory,
	    t.volume->origin);
	origin = pool_volume(m, t.pool->host, path);
	vm = origin != NULL ? vmdisk_user(m, origin, NULL) : NULL;
	if (vm != NULL && pool_on(m, t.pool, vm->host) != NULL)
		move_to(&t, vm->host);
	rc = begin(&task, out, &t, POOL_ALTERS, err);
	if (rc == 0)
		rc = trash_remove(&task, &listed, t.volume, m, err);
	snprintf(out->warning, sizeof out->warning,
	    "This destroys permanently:%s", listed.len > 0 ? listed.p : "");
	snprintf(out->word, sizeof out->word, "%s", t.volume->name);
	buf_free(&listed);
	return finish(rc, &task, out, "remove", t.volume->path);
}

static int
plan_repair(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	out->harmless = true;
	if (verb_call_count(call, 0, err) != 0)
		return -1;
	return leftovers_plan(&out->plan, m, err);
}

static const struct verb_option placing[] = {
	{ "--pool", NULL, "NAME", "the storage pool" },
	{ "--cluster", NULL, "NAME", "the pool's cluster" },
	{ "--on", NULL, "HOST", "the pool's host" },
	OPTION_SHARED_LINK,
	{ .name = NULL },
};

static const struct verb_option resizing[] = {
	{ "--shrink", NULL, NULL, "allow a smaller size" },
	{ "--cluster", NULL, "NAME", "the volume's cluster" },
	{ "--on", NULL, "HOST", "the volume's host" },
	{ .name = NULL },
};

static const struct verb_option rolling_back[] = {
	OPTION_OVERWRITE,
	OPTION_CONTROLLER,
	{ "--cluster", NULL, "NAME", "the volume's cluster" },
	{ "--on", NULL, "HOST", "the volume's host" },
	{ .name = NULL },
};

/* The example may be followed by further members. */
#define VERB(word, usage, table, kinds, form, text, ...)                       \
	const struct verb verb_volume_##word = { .name = "volume " #word,      \
		.group = GROUP_STORAGE,                                        \
		.args = (usage),                                               \
		.options = (table),                                            \
		.help = (text),                                                \
		.examples = __VA_ARGS__,                                       \
		.plan = plan_##word,                                           \
		.wants = WANT_POOLS,                                           \
		.subjects = (kinds),                                           \
		.fields = (form) }

VERB(create, "NAME SIZE", placing, FOR_POOL | FOR_VOLUME,
    &verb_volume_create_form, "create an empty volume",
    "volume create web1-logs 20G");
VERB(resize, "VOLUME [+]SIZE", resizing, FOR_VOLUME, &verb_volume_resize_form,
    "grow or shrink a volume", "volume resize web1 +10G",
    .promises = RISK_BIT(RISK_LOSS));
VERB(rename, "VOLUME NAME", resizing + 1, FOR_VOLUME, &verb_volume_rename_form,
    "rename a volume that no VM uses", "volume rename scratch archive");
VERB(snapshot, "VOLUME LABEL", resizing + 1, FOR_VOLUME,
    &verb_volume_snapshot_form, "take a snapshot of a volume",
    "volume snapshot test-mail before-test");
VERB(rollback, "VOLUME LABEL", rolling_back, FOR_VOLUME,
    &verb_volume_rollback_form, "return a volume to its snapshot",
    "volume rollback test-mail before-upgrade");
VERB(delete, "VOLUME", resizing + 1, FOR_VOLUME, NULL,
    "delete a volume recoverably, or remove a snapshot",
    "volume delete scratch", .promises = RISK_BIT(RISK_LOSS));
VERB(repair, "", NULL, FOR_POOL, NULL, "recover from unfinished storage jobs",
    "volume repair --dry-run");

const struct verb verb_volume_clone = {
	.name = "volume clone",
	.group = GROUP_STORAGE,
	.args = "VOLUME NAME",
	.options = resizing + 1,
	.help = "copy a volume",
	.details =
	    "To read the writes that a failover lost, copy the disk "
	    "that was set aside as deleted.VM-lost.TIME..DISK, and attach "
	    "the copy to a VM.",
	.examples = "volume clone scratch scratch2",
	.plan = plan_clone,
	.wants = WANT_POOLS,
	.subjects = FOR_VOLUME,
	.fields = &verb_volume_clone_form,
};
