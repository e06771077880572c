/* A running VM's backup claims no VM, so that it can never hold a failover up.
 */
#include "core/storage/backup.h"

#include <string.h>

#include "core/actions/action.h"
#include "core/base/globs.h"
#include "core/commands/argv.h"
#include "core/config/conf_print.h"
#include "core/config/conf_schema.h"
#include "core/model/notice.h"
#include "core/safety/safety.h"
#include "core/storage/vmdisk.h"

static int
put_disk(struct task *t, const struct obs_disk *d, bool live,
    const struct model *m, struct err *err)
{
	char path[DISK_PATH_MAX];
	const struct pool *pool;

	if (vmdisk_path(path, d, err) != 0)
		return -1;
	if (d->vdev == NULL ||
	    d->vdev[strspn(d->vdev, ARGV_LOWER ARGV_DIGITS)] != '\0')
		return err_set(err, ERR_FAILED,
		    "%s has no plain device name such as xvda", path);
	task_putf(&t->args, "item", "%s\t%s\t%s", d->vdev, path,
	    d->readonly ? "r" : "w");
	pool_route(t, m, t->host, path);
	if (!live || d->readonly || strncmp(path, "/dev/", 5) != 0 ||
	    globs_match("/dev/zvol/* /dev/drbd/by-res/* /dev/iscsi/*", path))
		return 0;
	pool = pool_of(m, t->host, path);
	if (pool == NULL)
		return err_set(err, ERR_REFUSED,
		    "%s has no safe snapshot; use --mode stop", path);
	return pool_permit(t, m, pool, POOL_ADDS, err);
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

/* Those that are attached, and those that only the definition has. */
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
		if (put_disk(t, d, live, m, err) != 0)
			return -1;
		n++;
	}
	return n > 0 && n <= MANIFEST_DISKS ?
	    0 :
	    err_set(err, ERR_FAILED, "%s has %zu writable disks", vm->name, n);
}

static int
add_task(struct plan *p, const struct vm *vm, bool live, const struct model *m,
    struct err *err)
{
	const struct conf_backup *c =
	    conf_find_backup(model_conf(m), vm->cluster, vm->name);
	uint32_t def_host;
	const struct def *def = vmdisk_definition(&def_host, vm, m, err);
	uint32_t host = vm->ncopies > 0 ? vm->host : def_host;
	struct buf rules;
	struct task t;
	int rc;

	if (def == NULL)
		return -1;
	if (inventory_of(m)->host_error[host] != NULL)
		return err_set(err, ERR_UNREACHABLE, "%s: %s",
		    model_host(m, host)->name,
		    inventory_of(m)->host_error[host]);
	task_init(&t, "backup", model_conf(m), host);
	t.vm = live ? NULL : vm->name;
	task_put(&t.args, "vm", vm->name);
	task_put(&t.args, "def_host", model_host(m, def_host)->name);
	task_put(&t.args, "def", def->path);
	buf_init(&rules, TASK_MAX);
	if (vm->conf != NULL)
		conf_print_vm(vm->conf, &rules);
	task_put(&t.args, "rules", rules.p);
	buf_free(&rules);
	if (live) {
		task_putf(&t.args, "domid", "%u", vm_main(vm)->domid);
		task_put(&t.args, "freeze", c != NULL ? c->freeze : NULL);
		task_put(&t.args, "thaw", c != NULL ? c->thaw : NULL);
	}
	rc = put_disks(&t, vm, def, live, m, err);
	task_add(p, &t, model_conf(m), "back up %s", vm->name);
	return rc;
}

/* The start follows whether or not the backup succeeds. */
static int
plan_stopped(struct plan *p, uint32_t *task, const struct vm *vm,
    const struct model *m, struct err *err)
{
	uint32_t first = (uint32_t)p->n;
	struct action a;

	action_init(&a, ACTION_SHUTDOWN, vm->id);
	if (safety_could_restart(m, vm, vm->host, MODEL_NONE, err) != 0 ||
	    action_plan(p, &a, m, err) != 0 ||
	    add_task(p, vm, false, m, err) != 0)
		return -1;
	*task = (uint32_t)p->n - 1;
	plan_chain(p, first);
	if (first > 0) /* it is not to wait for its turn while it is down */
		plan_behind(p, first, first - 1);
	action_init(&a, ACTION_START, vm->id);
	a.host = vm->host;
	a.later = true;
	if (action_plan(p, &a, m, err) != 0)
		return -1;
	for (uint32_t i = *task + 1; i < p->n; i++)
		if (p->steps[i].req.op == REQ_START) {
			plan_after(p, i, *task - 1);
			plan_behind(p, i, *task);
		}
	return 0;
}

int
backup_plan(struct plan *p, uint32_t *task, const struct vm *vm, bool stop,
    const struct model *m, struct err *err)
{
	size_t before = p->n;
	int rc;

	*task = (uint32_t)before;
	if (vm->ncopies > 1)
		return err_set(err, ERR_REFUSED,
		    "%s is migrating, or runs twice", vm->name);
	if (vm->ncopies == 0 && vmdisk_check_stopped(vm, m, err) != 0)
		return -1;
	if (stop && vm->ncopies > 0)
		rc = plan_stopped(p, task, vm, m, err);
	else
		rc = add_task(p, vm, vm->ncopies > 0, m, err);
	if (rc != 0)
		plan_cut(p, before);
	return rc;
}

void
backup_task(struct task *t, const char *name, uint32_t cluster, const char *vm,
    const struct conf *conf)
{
	uint32_t host = 0;

	while (conf->hosts[host].cluster != cluster)
		host++;
	task_init(t, name, conf, host);
	task_put(&t->args, "vm", vm);
}

uint32_t
backup_verify(struct plan *p, uint32_t cluster, const char *vm,
    const struct conf *conf)
{
	struct task t;

	backup_task(&t, "verify", cluster, vm, conf);
	return task_add(p, &t, conf, "verify the backups of %s", vm);
}

uint32_t
backup_prune(struct plan *p, uint32_t cluster, const char *vm,
    const struct conf *conf)
{
	const struct conf_backup *c = conf_find_backup(conf, cluster, vm);
	struct conf_backup usual;
	struct task t;

	conf_section_defaults(CONF_BACKUP, &usual);
	c = c != NULL ? c : &usual;
	backup_task(&t, "prune", cluster, vm, conf);
	task_putf(&t.args, "keep",
	    "--keep-last=%d --keep-daily=%d --keep-weekly=%d --keep-monthly=%d",
	    c->keep_last, c->keep_daily, c->keep_weekly, c->keep_monthly);
	return task_add(p, &t, conf,
	    "prune the backups of %s to the last %d, %d daily, %d weekly and "
	    "%d monthly",
	    vm, c->keep_last, c->keep_daily, c->keep_weekly, c->keep_monthly);
}

int
backup_plan_scheduled(struct plan *p, const struct vm *vm,
    const struct model *m, struct err *err)
{
	const struct conf *conf = model_conf(m);
	const struct conf_backup *c =
	    conf_find_backup(conf, vm->cluster, vm->name);
	uint32_t last;

	if (backup_plan(p, &last, vm, c->stop, m, err) != 0)
		return -1;
	if (c->verify_ms > 0 &&
	    notice_age_ms(m, NOTICE_BACKUP_VERIFIED, vm) >= c->verify_ms) {
		plan_after(p, backup_verify(p, vm->cluster, vm->name, conf),
		    last);
		last = (uint32_t)p->n - 1;
	}
	plan_after(p, backup_prune(p, vm->cluster, vm->name, conf), last);
	return 0;
}
