/* A running VM's backup claims no VM, so that it can never hold a failover up.
 */
#include "core/storage/backup.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "core/actions/action.h"
#include "core/actions/downtime.h"
#include "core/base/globs.h"
#include "core/base/units.h"
#include "core/commands/argv.h"
#include "core/config/conf_print.h"
#include "core/config/conf_schema.h"
#include "core/jobs/ledger.h"
#include "core/model/backupname.h"
#include "core/model/defdiff.h"
#include "core/model/notice.h"
#include "core/pools/marks.h"
#include "core/pools/steps.h"
#include "core/pools/vmdisk.h"
#include "core/safety/safety.h"
#include "core/storage/snapshot.h"

/* The VM's format for that path; NULL if its definition lacks the disk. */
static const char *
defined_format(const struct def *def, const char *path)
{
	char other[DISK_PATH_MAX];

	for (size_t i = 0; i < def->ndisks; i++)
		if (vmdisk_path(other, &def->disks[i], NULL) == 0 &&
		    strcmp(other, path) == 0)
			return def->disks[i].format;
	return NULL;
}

static int
check_snapshot(struct task *t, const char *path, const struct model *m,
    struct err *err)
{
	const struct pool *pool = pool_of(m, t->host, path);
	const struct volume *v = pool_volume(m, t->host, path);

	if (!pooldriver_of(path)->groups)
		return 0;
	if (pool == NULL)
		return err_set(err, ERR_REFUSED,
		    "%s has no safe snapshot; use --mode stop", path);
	if (v != NULL && pool_has_fixed_snapshots(pool) &&
	    pool_check_space(pool, pool_snapshot_kb(m, pool, v), err) != 0)
		return -1;
	return pool_permit(t, m, pool, POOL_ADDS, err);
}

/* The size is only for people. A disk outside all pools may have none. */
static struct buf *
add_store(struct task *t, const char *path, const struct model *m)
{
	const struct volume *v = pool_volume(m, t->host, path);
	char size[UNITS_TEXT];
	struct buf *args;

	if (v == NULL)
		return &task_step(t, TASK_SWITCH, "store", "store %s", path)
			    ->args;
	args = &task_step(t, TASK_SWITCH, "store", "store %s (%s)", path,
	    units_text_kb(size, v->kb))
		    ->args;
	task_putf(args, "size", "%lld", (long long)v->kb);
	return args;
}

static struct conf_backup
rule_of(const struct conf *conf, uint32_t cluster, const char *vm)
{
	const struct conf_backup *c = conf_find_backup(conf, cluster, vm);
	struct conf_backup usual = { .match = NULL };

	conf_section_defaults(CONF_BACKUP, &usual);
	return c != NULL ? *c : usual;
}

/* The snapshot becomes the base of the next backup, if its pool has room. */
static void
put_base(struct task *t, struct buf *args, const struct volume *v,
    const char *vdev, const char *snapshot, const struct model *m)
{
	char token[16], base[DISK_PATH_MAX];

	snprintf(token, sizeof token, "%08" PRIx32, t->token);
	pool_aside_path(base, v->path, MARKS_BACKUP, token);
	task_put(args, "base", base);
	task_put(&t->args, "keep", vdev);
	task_put(&t->args, "keep_of", v->path);
	task_put(&t->args, "keep_from", snapshot);
	task_put(&t->args, "keep_as",
	    marks_room_kb(pool_of_volume(m, v)) > v->snapshot_kb ? base : "");
}

static int
put_disk(struct task *t, const struct obs_disk *d, const struct def *def,
    bool live, const struct model *m, struct err *err)
{
	char path[DISK_PATH_MAX], snapshot[DISK_PATH_MAX];
	bool snapped = live && !d->readonly, tracked;
	const struct volume *v;
	const char *format;
	struct buf *args;

	if (vmdisk_path(path, d, err) != 0)
		return -1;
	if (d->vdev == NULL ||
	    d->vdev[strspn(d->vdev, ARGV_LOWER ARGV_DIGITS)] != '\0')
		return err_set(err, ERR_FAILED,
		    "%s has no plain device name such as xvda", path);
	format = vmdisk_copy_format(path, defined_format(def, path));
	if (format == NULL) {
		format = vmdisk_format_by_name(path);
		if (!live)
			return err_set(err, ERR_FAILED,
			    "the format of %s is unknown; add the disk to the "
			    "definition of %s",
			    path, def->name);
		task_put(&t->args, "assumed_raw",
		    strcmp(format, "raw") == 0 ? path : NULL);
	}
	pool_route(t, m, t->host, path);
	v = pool_volume(m, t->host, path);
	tracked = v != NULL && marks_suit(m, pool_of_volume(m, v)) &&
	    !d->readonly && rule_of(t->conf, t->cluster, def->name).incremental;
	if (snapped || tracked)
		steps_scratch(snapshot, t, path);
	if (snapped) {
		task_put(&t->args, "snap_of", path);
		task_put(&t->args, "snap", snapshot);
	}
	task_put(&t->args, "idle", live ? NULL : path);
	task_put(&t->args, "disk", d->vdev);
	args = add_store(t, path, m);
	task_put(args, "path", snapped || tracked ? snapshot : path);
	task_put(args, "unmarked", tracked && !snapped ? "yes" : NULL);
	if (tracked)
		put_base(t, args, v, d->vdev, snapshot, m);
	task_put(args, "format", format);
	task_put(args, "origin", path);
	task_put(args, "vdev", d->vdev);
	return snapped ? check_snapshot(t, path, m, err) : 0;
}

static bool
has_vdev(const struct obs_dom *dom, const char *vdev)
{
	for (size_t i = 0; i < dom->ndisks; i++)
		if (dom->disks[i].vdev != NULL &&
		    strcmp(dom->disks[i].vdev, vdev) == 0)
			return true;
	return false;
}

/* Those that are attached, and those that only the definition has, which need
 * no snapshot. */
static int
put_disks(struct task *t, const struct vm *vm, const struct def *def, bool live,
    const struct model *m, struct err *err)
{
	size_t attached = vm->ncopies > 0 ? vm->detail.ndisks : 0, n = 0;

	for (size_t i = 0; i < attached + def->ndisks; i++) {
		const struct obs_disk *d = i < attached ?
		    &vm->detail.disks[i] :
		    &def->disks[i - attached];

		if (!vmdisk_is_own(d) ||
		    (attached > 0 && i >= attached &&
			has_vdev(&vm->detail, d->vdev)))
			continue;
		if (put_disk(t, d, def, live && (attached == 0 || i < attached),
			m, err) != 0)
			return -1;
		n++;
	}
	return n > 0 && n <= MANIFEST_DISKS ?
	    0 :
	    err_set(err, ERR_FAILED, "%s has %zu writable disks", vm->name, n);
}

static int
add_task(struct plan *p, const struct vm *vm, bool live, bool full,
    const struct model *m, struct err *err)
{
	const struct conf_backup *c =
	    conf_find_backup(model_conf(m), vm->cluster, vm->name);
	const char *store = model_conf(m)->backup_store;
	uint32_t def_host;
	const struct def *def = vmdisk_definition(&def_host, vm, m, err);
	uint32_t host = vm->ncopies > 0 ? vm->host : def_host;
	char repository[BACKUPNAME_SIZE];
	const struct vm *owner =
	    backupname_owner(m, vm->cluster, backupname_of(repository, m, vm));
	struct buf rules, *args;
	struct task t;
	int rc;

	if (def == NULL)
		return -1;
	if (owner != NULL && strcmp(owner->name, vm->name) != 0)
		return err_set(err, ERR_REFUSED,
		    "%s and %s both name the repository %s; remove " DEF_BACKUPS
		    " from the copy's definition with xendeck edit",
		    vm->name, owner->name, repository);
	if (inventory_of(m)->host_error[host] != NULL)
		return err_set(err, ERR_UNREACHABLE, "%s: %s",
		    model_host(m, host)->name,
		    inventory_of(m)->host_error[host]);
	task_init(&t, p, model_conf(m), host);
	t.vm = live ? NULL : vm->name;
	task_put(&t.args, "records", "backup");
	backup_put_set(&t,
	    (struct backup_set){ vm->cluster, vm->name, repository });
	task_put(&t.args, "full", full ? "yes" : NULL);
	task_putf(&t.args, "compare_ms", "%" PRId64,
	    rule_of(t.conf, vm->cluster, vm->name).compare_ms);
	args = &task_step(&t, TASK_PREPARE, "open",
	    "open the backups of %s%s%s", vm->name, store != NULL ? " in " : "",
	    store != NULL ? store : "")
		    ->args;
	task_put(args, "def_host", model_host(m, def_host)->name);
	task_put(args, "def", def->path);
	rc = put_disks(&t, vm, def, live, m, err);
	if (live)
		snapshot_add_live(&t, vm);
	buf_init(&rules, TASK_MAX);
	if (vm->conf != NULL)
		conf_print_vm(vm->conf, &rules);
	args = &task_step(&t, TASK_FINISH, "commit",
	    "complete the backup of %s", vm->name)
		    ->args;
	task_put(args, "rules", rules.p);
	task_put(args, "consistency",
	    !live                              ? "stopped" :
		c != NULL && c->freeze != NULL ? "frozen" :
						 "crash");
	buf_free(&rules);
	task_recovery(&t, TASK_THEN_CLEAN);
	task_add(p, &t, "back up %s", vm->name);
	return rc;
}

/* The start follows whether or not the backup succeeds. */
static int
plan_stopped(struct plan *p, uint32_t *task, const struct vm *vm, bool full,
    const struct model *m, struct err *err)
{
	struct downtime down;

	if (downtime_begin(&down, p, vm, m, err) != 0 ||
	    add_task(p, vm, false, full, m, err) != 0)
		return -1;
	*task = (uint32_t)p->n - 1;
	return downtime_end(&down, p, true, m, err);
}

int
backup_plan(struct plan *p, uint32_t *task, const struct vm *vm,
    struct backup_how how, const struct model *m, struct err *err)
{
	size_t before = p->n;
	int rc;

	*task = (uint32_t)before;
	if (before > LEDGER_STEPS_MAX - 2 * MANIFEST_DISKS)
		return err_set(err, ERR_FAILED, "this job has too many steps");
	if (vm->ncopies > 1)
		return err_set(err, ERR_REFUSED,
		    "%s is migrating, or runs twice", vm->name);
	if (vm->ncopies == 0 && vmdisk_check_stopped(vm, m, err) != 0)
		return -1;
	if (how.stop && vm->ncopies > 0) {
		rc = plan_stopped(p, task, vm, how.full, m, err);
	} else {
		rc = add_task(p, vm, vm->ncopies > 0, how.full, m, err);
		*task = (uint32_t)p->n - 1;
	}
	if (rc != 0)
		plan_cut(p, before);
	return rc;
}

void
backup_put_set(struct task *t, struct backup_set s)
{
	task_put(&t->args, "cluster", t->conf->clusters[s.cluster].name);
	task_put(&t->args, "vm", s.vm);
	task_put(&t->args, "repository",
	    strcmp(s.repository, s.vm) != 0 ? s.repository : NULL);
}

void
backup_task(struct task *t, const struct plan *p, struct backup_set s,
    const struct conf *conf)
{
	uint32_t host = 0;

	while (conf->hosts[host].cluster != s.cluster)
		host++;
	task_init(t, p, conf, host);
	backup_put_set(t, s);
}

uint32_t
backup_verify(struct plan *p, struct backup_set s, const struct model *m)
{
	struct task t;

	backup_task(&t, p, s, model_conf(m));
	task_put(&t.args, "records", "verify");
	task_step(&t, TASK_FINISH, "verify", "verify the backups of %s", s.vm);
	return task_add(p, &t, "verify the backups of %s", s.vm);
}

/* The repository may also hold backups of a deleted VM of the same name. */
static void
put_owner(struct task *t, struct backup_set s, const struct model *m)
{
	const struct vm *vm = backupname_owner(m, s.cluster, s.repository);
	const struct def *d = vm != NULL ? def_of_vm(m, vm, MODEL_NONE) : NULL;
	char uuid[UUID_STR];

	if (d == NULL)
		return;
	uuid_format(uuid, &d->uuid);
	task_put(&t->args, "owner", uuid);
}

uint32_t
backup_prune(struct plan *p, struct backup_set s, const struct model *m)
{
	const struct conf_backup c = rule_of(model_conf(m), s.cluster, s.vm);
	struct task t;

	backup_task(&t, p, s, model_conf(m));
	put_owner(&t, s, m);
	task_putf(&t.args, "keep",
	    "--keep-last=%d --keep-daily=%d --keep-weekly=%d --keep-monthly=%d",
	    c.keep_last, c.keep_daily, c.keep_weekly, c.keep_monthly);
	task_step(&t, TASK_FINISH, "prune",
	    "prune the backups of %s to the last %d, %d daily, %d weekly and "
	    "%d monthly",
	    s.vm, c.keep_last, c.keep_daily, c.keep_weekly, c.keep_monthly);
	return task_add(p, &t, "%s", t.steps[0].text);
}

int
backup_plan_scheduled(struct plan *p, const struct vm *vm,
    const struct model *m, struct err *err)
{
	const struct conf *conf = model_conf(m);
	const struct conf_backup *c =
	    conf_find_backup(conf, vm->cluster, vm->name);
	char repository[BACKUPNAME_SIZE];
	const struct backup_set s = { vm->cluster, vm->name,
		backupname_of(repository, m, vm) };
	uint32_t last;

	if (backup_plan(p, &last, vm, (struct backup_how){ .stop = c->stop }, m,
		err) != 0)
		return -1;
	if (c->verify_ms > 0 &&
	    notice_age_ms(m, NOTICE_BACKUP_VERIFIED, vm) >= c->verify_ms) {
		plan_after(p, backup_verify(p, s, m), last);
		last = (uint32_t)p->n - 1;
	}
	plan_after(p, backup_prune(p, s, m), last);
	return 0;
}
