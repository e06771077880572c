/* volume list, and the commands that change one volume. */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/model/health.h"
#include "core/storage/trash.h"
#include "core/storage/vmdisk.h"
#include "tui/commands/verb_call.h"

/* The volume that a command names, on the host that must change it. */
struct target {
	const struct volume *volume;
	const struct pool *pool;
	const struct vm *vm; /* that uses it; or NULL */
	const struct model *m;
};

static bool
is_snapshot(const struct volume *v)
{
	return strncmp(v->name, "snap.", 5) == 0 &&
	    strstr(v->name, "..") != NULL;
}

static int
find_target(struct target *t, size_t nargs, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	const struct inventory *inv = inventory_of(m);
	uint32_t host;

	*t = (struct target){ .m = m };
	if (verb_call_count(call, nargs, err) != 0 ||
	    verb_call_host(&host, verb_call_option(call, "--on"), m, err) != 0)
		return -1;
	for (const struct volume *v = inv->volumes;
	     v < inv->volumes + inv->nvolumes; v++) {
		const struct pool *p;

		if ((strcmp(v->name, call->args.v[0]) != 0 &&
			strcmp(v->path, call->args.v[0]) != 0) ||
		    (p = pool_of_volume(m, v)) == NULL ||
		    (host != MODEL_NONE ? v->host != host :
					  !pool_is_first(m, p)))
			continue;
		if (t->volume != NULL) {
			err_set(err, ERR_USAGE,
			    "several volumes are called %s; give its path and "
			    "--on HOST",
			    v->name);
			return -1;
		}
		*t = (struct target){ v, p, NULL, m };
	}
	if (t->volume == NULL) {
		err_set(err, ERR_FAILED, "no volume is called '%s'",
		    call->args.v[0]);
		return -1;
	}
	t->vm = vmdisk_user(m, t->volume, NULL);
	if (t->vm != NULL && pool_on(m, t->pool, t->vm->host) != NULL)
		t->pool = pool_on(m, t->pool, t->vm->host);
	return 0;
}

static int
check_stopped(const struct target *t, struct err *err)
{
	return t->vm != NULL ? vmdisk_check_stopped(t->vm, t->m, err) : 0;
}

static int
check_unused(const struct target *t, struct err *err)
{
	return t->vm != NULL ? err_set(err, ERR_REFUSED, "%s is a disk of %s",
				   t->volume->name, t->vm->name) :
			       0;
}

static void
begin(struct task *task, const char *name, const struct target *t)
{
	task_init(task, name, model_conf(t->m), t->pool->host);
	task->vm = t->vm != NULL && t->vm->ncopies == 0 ? t->vm->name : NULL;
}

static int
change(struct verb_result *out, const struct target *t, const char *op,
    const char *value, struct err *err)
{
	struct task task;
	int rc;

	if (t->pool->type == POOL_DRBD && globs_match("shrink snapshot", op))
		return err_set(err, ERR_REFUSED,
		    "xendeck cannot %s a DRBD volume", op);
	begin(&task, "change", t);
	rc = pool_permit(&task, t->m, t->pool, POOL_ALTERS, err);
	task_putf(&task.args, "item", "%s\t%s\t%s\t%s",
	    model_host(t->m, task.host)->name, op, t->volume->path, value);
	task_add(&out->plan, &task, model_conf(t->m), "%s %s", op,
	    t->volume->path);
	return rc;
}

/* A copy of t->volume, or a blank one without it. */
static int
provide(struct verb_result *out, const struct target *t, const char *name,
    int64_t kb, struct err *err)
{
	char path[DISK_PATH_MAX];
	struct task task;
	int rc;

	if (pool_check_name(name, err) != 0 ||
	    pool_new_path(path, t->m, t->pool, name, err) != 0 ||
	    pool_check_space(t->pool, kb, err) != 0)
		return -1;
	begin(&task, "provision", t);
	rc = pool_permit(&task, t->m, t->pool, POOL_ADDS, err);
	task_putf(&task.args, "item", "%s\t%" PRId64 "\t%s\t%s\t%s\t-", path,
	    kb, pool_thin(t->pool), t->volume != NULL ? "clone" : "blank",
	    t->volume != NULL ? t->volume->path : "-");
	task_add(&out->plan, &task, model_conf(t->m), "create %s", path);
	out->harmless = true;
	return rc;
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
	uint32_t cluster = CONF_NO_CLUSTER, host;
	struct target t = { .m = m };
	int64_t kb = 0;

	if (verb_call_count(call, 2, err) != 0 ||
	    verb_call_size(&kb, call->args.v[1], err) != 0 ||
	    verb_call_place(&cluster, &host, call, m, err) != 0)
		return -1;
	for (uint32_t i = 0; t.pool == NULL && i < model_nhosts(m); i++)
		if (model_host(m, i)->cluster == cluster &&
		    (host == MODEL_NONE || host == i))
			t.pool =
			    pool_choose(m, i, verb_call_option(call, "--pool"));
	if (t.pool == NULL)
		return err_set(err, ERR_FAILED,
		    "there is no such storage pool; see xendeck volume list");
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
	return provide(out, &t, call->args.v[1], t.volume->kb, err);
}

static int
plan_resize(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	struct target t;
	int64_t kb = 0;
	char size[24];

	if (find_target(&t, 2, call, m, err) != 0 ||
	    verb_call_size(&kb, call->args.v[1] + (call->args.v[1][0] == '+'),
		err) != 0)
		return -1;
	kb += call->args.v[1][0] == '+' ? t.volume->kb : 0;
	snprintf(size, sizeof size, "%" PRId64, kb);
	if (kb == t.volume->kb)
		return 0;
	if (kb > t.volume->kb)
		return pool_check_space(t.pool, kb - t.volume->kb, err) != 0 ?
		    -1 :
		    change(out, &t, "grow", size, err);
	insist(out, &t,
	    "all data beyond the new size is lost. Shrink its file system "
	    "first.");
	if (verb_call_option(call, "--shrink") == NULL)
		return err_set(err, ERR_REFUSED,
		    "that is smaller than %s is now; add --shrink to cut its "
		    "end off",
		    t.volume->name);
	return check_stopped(&t, err) != 0 ?
	    -1 :
	    change(out, &t, "shrink", size, err);
}

static int
plan_rename(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	char path[DISK_PATH_MAX];
	struct target t;

	if (find_target(&t, 2, call, m, err) != 0 ||
	    check_unused(&t, err) != 0 ||
	    pool_check_name(call->args.v[1], err) != 0 ||
	    pool_new_path(path, m, t.pool, call->args.v[1], err) != 0)
		return -1;
	return change(out, &t, "rename", path, err);
}

/* Both name the volume and the snapshot's label. */
static int
plan_snapshot(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	bool back = strcmp(call->verb->name, "volume rollback") == 0;
	char path[DISK_PATH_MAX];
	struct target t;

	if (find_target(&t, 2, call, m, err) != 0 ||
	    pool_check_name(call->args.v[1], err) != 0)
		return -1;
	pool_aside_path(path, t.volume->path, "snap", call->args.v[1]);
	if ((pool_volume(m, t.pool->host, path) != NULL) != back)
		return err_set(err, ERR_FAILED,
		    back ? "there is no snapshot %s" : "%s already exists",
		    path);
	if (back) {
		insist(out, &t,
		    "all changes since the snapshot are lost, and the snapshot "
		    "is used up.");
		return check_stopped(&t, err) != 0 ?
		    -1 :
		    change(out, &t, "rollback", path, err);
	}
	if (t.pool->type == POOL_LVM)
		snprintf(out->warning, sizeof out->warning,
		    "While the snapshot exists, only %s can use the volume.",
		    model_host(m, t.pool->host)->name);
	return change(out, &t, "snapshot", path, err);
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

	if (find_target(&t, 1, call, m, err) != 0 || check_unused(&t, err) != 0)
		return -1;
	if (!is_snapshot(t.volume) && !trash_holds(t.volume) &&
	    t.volume->origin[0] == '\0') {
		insist(out, &t,
		    "it is set aside until you purge or undelete it.");
		pool_aside_path(path, t.volume->path, "deleted",
		    t.volume->name);
		return change(out, &t, "rename", path, err);
	}
	snprintf(path, sizeof path, "%s/%s", t.pool->directory,
	    t.volume->origin);
	origin = pool_volume(m, t.pool->host, path);
	vm = origin != NULL ? vmdisk_user(m, origin, NULL) : NULL;
	if (vm != NULL && pool_on(m, t.pool, vm->host) != NULL)
		t.pool = pool_on(m, t.pool, vm->host);
	insist(out, &t, "it is destroyed permanently.");
	return change(out, &t, "remove", "", err);
}

/* The worst state on that host, or that of one DRBD resource. */
static void
put_health(struct listing *out, const struct model *m, uint32_t host,
    const char *resource)
{
	struct health_row worst = { .word = "" };

	for (struct health_row r = { NULL };
	     health_next(&r, m, host, HEALTH_OF_HOST);)
		if (r.level >= worst.level &&
		    (resource == NULL ||
			(strncmp(r.fact->key, "drbd ", 5) == 0 &&
			    strcmp(r.fact->key + 5, resource) == 0)))
			worst = r;
	listing_text(out, worst.word);
	listing_alert(out, worst.level != NOTE_INFO);
	if (worst.fact != NULL)
		out->shown = 0;
}

static void
list_pool(struct listing *out, const struct pool *p,
    const struct vmdisk_index *index, const struct model *m)
{
	const struct inventory *inv = inventory_of(m);
	const char *host = model_host(m, p->host)->name;
	char target[2 * DISK_PATH_MAX];

	listing_row(out, NULL);
	listing_text(out, host);
	listing_text(out, p->name);
	listing_text(out, "");
	listing_size(out, p->size_kb);
	listing_size(out, p->free_kb);
	listing_text(out, "");
	put_health(out, m, p->server, NULL);
	for (const struct volume *v = inv->volumes;
	     v < inv->volumes + inv->nvolumes; v++) {
		const struct vm *vm;

		if (v->host != p->host || pool_of_volume(m, v) != p)
			continue;
		vm = vmdisk_lookup(index, m, v, NULL);
		snprintf(target, sizeof target, "--on %s \"%s\"", host,
		    v->path);
		listing_row(out, target);
		listing_text(out, host);
		listing_text(out, p->name);
		listing_text(out, v->name);
		listing_size(out, v->kb);
		listing_text(out, "");
		listing_text(out,
		    vm != NULL                                 ? vm->name :
			trash_holds(v)                         ? "(set aside)" :
			is_snapshot(v) || v->origin[0] != '\0' ? "(snapshot)" :
								 "(no VM)");
		if (p->type == POOL_DRBD)
			put_health(out, m, p->host, v->name);
	}
}

static void
list(struct listing *out, const struct verb_call *call, const struct model *m)
{
	static const char *const columns[] = { "host", "pool", "volume", "size",
		"free", "vm", "health", NULL };
	static const struct listing_key keys[] = { { 'n', "New VM", "create",
						       true },
		{ 'h', "Health", "health", true },
		{ '+', "Volume", "volume create", true },
		{ 'z', "Resize", "volume resize", false },
		{ 's', "Snapshot", "volume snapshot", false },
		{ 'd', "Delete", "volume delete", false },
		{ 'c', "Clone", "volume clone", false },
		{ 'u', "Roll back", "volume rollback", false }, { .key = 0 } };
	const struct inventory *inv = inventory_of(m);
	struct vmdisk_index index;

	(void)call;
	out->columns = columns;
	out->keys = keys;
	out->shown = 6; /* until there is a health to show */
	vmdisk_index(&index, m);
	for (size_t i = 0; i < inv->npools; i++)
		if (pool_is_first(m, &inv->pools[i]))
			list_pool(out, &inv->pools[i], &index, m);
	vmdisk_index_free(&index);
	for (uint32_t i = 0; i < model_nhosts(m); i++)
		if (inv->host_error[i] != NULL)
			snprintf(out->note, sizeof out->note,
			    "%s is not listed: %s", model_host(m, i)->name,
			    inv->host_error[i]);
}

static const struct verb_option placing[] = {
	{ "--pool", NULL, "NAME", "the storage pool" },
	{ "--cluster", NULL, "NAME", "the pool's cluster" },
	{ "--on", NULL, "HOST", "the pool's host" },
	{ .name = NULL },
};

static const struct verb_option resizing[] = {
	{ "--shrink", NULL, NULL, "allow a smaller size" },
	{ "--on", NULL, "HOST", "the volume's host" },
	{ .name = NULL },
};

#define VERB(word, usage, table, builder, text, example)                       \
	const struct verb verb_volume_##word = { .name = "volume " #word,      \
		.group = GROUP_STORAGE,                                        \
		.args = (usage),                                               \
		.options = (table),                                            \
		.help = (text),                                                \
		.examples = (example),                                         \
		.plan = (builder),                                             \
		.wants = WANT_POOLS }

VERB(create, "NAME SIZE", placing, plan_create, "create an empty volume",
    "volume create data 20G");
VERB(resize, "VOLUME [+]SIZE", resizing, plan_resize, "grow or shrink a volume",
    "volume resize data +10G");
VERB(rename, "VOLUME NAME", resizing + 1, plan_rename,
    "rename a volume that no VM uses", "volume rename data archive");
VERB(snapshot, "VOLUME LABEL", resizing + 1, plan_snapshot,
    "take a snapshot of a volume", "volume snapshot data before");
VERB(rollback, "VOLUME LABEL", resizing + 1, plan_snapshot,
    "return a volume to its snapshot", "volume rollback data before");
VERB(clone, "VOLUME NAME", resizing + 1, plan_clone, "copy a volume",
    "volume clone data data2");
VERB(delete, "VOLUME", resizing + 1, plan_delete,
    "delete a volume recoverably, or remove a snapshot", "volume delete data2");

const struct verb verb_volume_list = {
	.name = "volume list",
	.group = GROUP_STORAGE,
	.args = "",
	.help = "list pools, free space, and each volume's VM",
	.examples = "volume list",
	.list = list,
	.wants = WANT_POOLS,
};
