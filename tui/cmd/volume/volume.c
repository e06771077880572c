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
#include "core/restore/restoretest.h"
#include "core/safety/controller_risk.h"
#include "core/storage/leftovers.h"
#include "core/storage/snapshot.h"
#include "core/storage/trash.h"
#include "tui/call/going_back.h"
#include "tui/call/if_needed.h"
#include "tui/call/option_link.h"
#include "tui/cmd/snapshot/snapshot_size.h"
#include "tui/cmd/volume/volume_find.h"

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
find_target(struct target *t, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	const struct volume *v;

	*t = (struct target){ .m = m };
	if ((v = verb_volume_find(call, m, err)) == NULL)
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

	if (verb_call_size(&kb, call->args.v[1], err) != 0 ||
	    (t.pool = verb_volume_pool(call, m, err)) == NULL)
		return -1;
	return provide(out, &t, call->args.v[0], kb, err);
}

static int
plan_clone(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	struct target t;

	if (find_target(&t, call, m, err) != 0 || check_stopped(&t, err) != 0)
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

	if (find_target(&t, call, m, err) != 0 ||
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

	if (find_target(&t, call, m, err) != 0 ||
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

	if (find_target(&t, call, m, err) != 0)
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

	if (find_target(&t, call, m, err) != 0 ||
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

	if (find_target(&t, call, m, err) != 0 ||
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
	(void)call;
	out->harmless = true;
	if (leftovers_plan(&out->plan, m, err) != 0)
		return -1;
	restoretest_plan_repair(&out->plan, m);
	return 0;
}

static const struct verb_option placing[] = {
	{ "--pool", "NAME", IS_POOL, .help = "the storage pool" },
	{ "--cluster", "NAME", IS_CLUSTER, .help = "the pool's cluster" },
	{ "--on", "HOST", IS_HOST, .help = "the pool's host" },
	OPTION_SHARED_LINK,
	{ .name = NULL },
};

static const struct verb_option resizing[] = {
	{ "--shrink", .help = "allow a smaller size" },
	{ "--cluster", "NAME", IS_CLUSTER, .help = "the volume's cluster" },
	{ "--on", "HOST", IS_HOST, .help = "the volume's host" },
	{ .name = NULL },
};

static const struct verb_option rolling_back[] = {
	OPTION_OVERWRITE,
	OPTION_CONTROLLER,
	{ "--cluster", "NAME", IS_CLUSTER, .help = "the volume's cluster" },
	{ "--on", "HOST", IS_HOST, .help = "the volume's host" },
	{ .name = NULL },
};

const struct verb verb_volume_create = {
	.name = "volume create",
	.title = "Create a volume",
	.operands = { { "NAME", .alias = "--name" },
	    { "SIZE", .alias = "--size" } },
	.options = placing,
	.help = "create an empty volume",
	.examples = "volume create web1-logs 20G",
	.plan = plan_create,
	.wants = WANT_POOLS,
	.subjects = FOR_POOL | FOR_VOLUME,
	.fields = &verb_volume_create_form,
	.done_if = BECAUSE_EXISTS,
};

const struct verb verb_volume_resize = {
	.name = "volume resize",
	.title = "Resize a volume",
	.operands = { { "VOLUME", .type = IS_VOLUME },
	    { "[+]SIZE", .alias = "--size" } },
	.options = resizing,
	.help = "grow or shrink a volume",
	.examples = "volume resize web1 +10G",
	.plan = plan_resize,
	.wants = WANT_POOLS,
	.subjects = FOR_VOLUME,
	.fields = &verb_volume_resize_form,
	.promises = RISK_BIT(RISK_LOSS),
	.relatives = RELATIVES({ NULL, "+*", false, "give the new size" }),
};

const struct verb verb_volume_rename = {
	.name = "volume rename",
	.title = "Rename a volume",
	.operands = { { "VOLUME", .type = IS_VOLUME }, { .name = "NAME" } },
	.options = resizing + 1,
	.help = "rename a volume that no VM uses",
	.examples = "volume rename scratch archive",
	.plan = plan_rename,
	.wants = WANT_POOLS,
	.subjects = FOR_VOLUME,
	.fields = &verb_volume_rename_form,
	.done_if = BECAUSE_ABSENT,
	.has_result = if_needed_has_volume,
};

const struct verb verb_volume_snapshot = {
	.name = "volume snapshot",
	.title = "Take a snapshot of a volume",
	.operands = { { "VOLUME", .type = IS_VOLUME }, { .name = "LABEL" } },
	.options = resizing + 1,
	.help = "take a snapshot of a volume",
	.examples = "volume snapshot test-mail before-test",
	.plan = plan_snapshot,
	.wants = WANT_POOLS,
	.subjects = FOR_VOLUME,
	.fields = &verb_volume_snapshot_form,
	.done_if = BECAUSE_MADE_BEFORE,
};

const struct verb verb_volume_rollback = {
	.name = "volume rollback",
	.title = "Roll a volume back",
	.operands = { { "VOLUME", .type = IS_VOLUME }, { .name = "LABEL" } },
	.options = rolling_back,
	.help = "return a volume to its snapshot",
	.examples = "volume rollback test-mail before-upgrade",
	.plan = plan_rollback,
	.wants = WANT_POOLS,
	.subjects = FOR_VOLUME,
	.fields = &verb_volume_rollback_form,
};

const struct verb verb_volume_delete = {
	.name = "volume delete",
	.title = "Delete a volume",
	.operands = { { "VOLUME", .type = IS_VOLUME } },
	.options = resizing + 1,
	.help = "delete a volume recoverably, or remove a snapshot",
	.examples = "volume delete scratch",
	.plan = plan_delete,
	.wants = WANT_POOLS,
	.subjects = FOR_VOLUME,
	.promises = RISK_BIT(RISK_LOSS),
	.done_if = BECAUSE_ABSENT,
};

const struct verb verb_volume_repair = {
	.name = "volume repair",
	.also = ALSO("pool repair"),
	.title = "Repair unfinished storage jobs",
	.help = "recover from unfinished storage jobs",
	.examples = "volume repair --dry-run",
	.plan = plan_repair,
	.wants = WANT_POOLS,
	.subjects = FOR_POOL,
};

const struct verb verb_volume_clone = {
	.name = "volume clone",
	.title = "Clone a volume",
	.operands = { { "VOLUME", .type = IS_VOLUME }, { .name = "NAME" } },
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
	.done_if = BECAUSE_EXISTS,
};
