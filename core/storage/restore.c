/* A restore always fills new volumes, so a failure loses nothing. */
#include "core/storage/restore.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "core/storage/vmdisk.h"
#include "core/xen/defread.h"

const struct manifest *
restore_manifest(const struct model *m, const char *vm, struct err *err)
{
	const struct inventory *inv = inventory_of(m);

	if (inv->manifest.found == 0 || strcmp(inv->manifest.vm, vm) != 0)
		err_set(err, ERR_FAILED, "found no such backup of %s: %s", vm,
		    inv->error != NULL ? inv->error :
					 "see xendeck backup list");
	else if (inv->manifest.found > 1)
		err_set(err, ERR_USAGE,
		    "several clusters have backups of %s; add --cluster", vm);
	else if (!inv->manifest.readable || inv->manifest.ndisks == 0)
		err_set(err, ERR_FAILED, "this backup needs a newer xendeck");
	else
		return &inv->manifest;
	return NULL;
}

static void
put_source(struct task *t, const struct model *m)
{
	const struct manifest *x = &inventory_of(m)->manifest;

	task_put(&t->args, "cluster", model_conf(m)->clusters[x->cluster].name);
	task_put(&t->args, "vm", x->vm);
	task_put(&t->args, "backup", x->id);
}

static const struct obs_disk *
disk_of(const struct def *d, const char *vdev)
{
	for (size_t i = 0; i < d->ndisks; i++)
		if (strcmp(d->disks[i].vdev, vdev) == 0 &&
		    d->disks[i].target != NULL)
			return &d->disks[i];
	return NULL;
}

static int
add_disk(struct newvm *n, const struct def *def,
    const struct manifest_disk *saved, const struct model *m, struct err *err)
{
	const struct obs_disk *d = disk_of(def, saved->vdev);
	char name[DISK_PATH_MAX], path[DISK_PATH_MAX], source[DISK_PATH_MAX];

	newvm_disk_name(name, n, def->name, saved->path, saved->vdev);
	snprintf(source, sizeof source, "%s:%" PRId64, saved->vdev,
	    saved->bytes);
	if (newvm_disk(path, n, name, (saved->bytes + 1023) / 1024, "backup",
		source, m, err) != 0)
		return -1;
	return d != NULL ? newvm_retarget(n, d, path, err) : 0;
}

/* Otherwise the copy would write to a disk of the original. */
static int
check_complete(const struct def *d, const struct manifest *x, struct err *err)
{
	for (size_t i = 0; i < d->ndisks; i++) {
		size_t k = 0;

		while (k < x->ndisks &&
		    strcmp(x->disks[k].vdev, d->disks[i].vdev) != 0)
			k++;
		if (k == x->ndisks && vmdisk_is_own(&d->disks[i]))
			return err_set(err, ERR_FAILED,
			    "the backup lacks disk %s of its definition; use "
			    "backup extract",
			    d->disks[i].vdev);
	}
	return 0;
}

static int
prepare(struct newvm *n, const struct plan *p, const struct model *m,
    struct err *err)
{
	const struct manifest *x = &inventory_of(m)->manifest;
	struct arena a = { NULL };
	struct def d;
	int rc = -1;

	for (uint32_t i = 0; n->pool_name == NULL && i < model_nhosts(m); i++) {
		const struct pool *was = pool_of(m, i, x->disks[0].path);

		if (was != NULL && model_host(m, i)->cluster == n->cluster &&
		    (n->host == MODEL_NONE || n->host == i))
			n->pool_name = was->name;
	}
	if (!def_read(&d, &a, x->definition, strlen(x->definition))) {
		err_set(err, ERR_FAILED,
		    "the backup's definition is unreadable; use backup "
		    "extract");
	} else {
		n->mem_kb = d.mem_kb;
		if (check_complete(&d, x, err) == 0 &&
		    newvm_begin(n, p, m, err) == 0)
			rc = newvm_copy_text(n, &d, m, err);
	}
	for (size_t i = 0; rc == 0 && i < x->ndisks; i++)
		rc = add_disk(n, &d, &x->disks[i], m, err);
	if (rc == 0)
		put_source(&n->task, m);
	arena_free(&a);
	return rc;
}

int
restore_new(struct plan *p, struct newvm *n, const struct model *m,
    struct err *err)
{
	return prepare(n, p, m, err) != 0 ? -1 : newvm_finish(p, n, m, err);
}

int
restore_test(struct plan *p, struct newvm *n, int64_t seconds,
    const struct model *m, struct err *err)
{
	/* Of two settings of one name, xl takes the last. */
	static const char isolated[] =
	    "\nvif = []\npci = []\nusbdev = []\nusbdevice = []\np9 = []\nvfb = "
	    "[]\nvnc = 0\nspice = 0\n"
	    "on_crash = 'destroy'\non_reboot = 'destroy'\non_poweroff = "
	    "'destroy'\non_watchdog = 'destroy'\n";
	const struct manifest *x = &inventory_of(m)->manifest;
	struct buf text;

	if (prepare(n, p, m, err) != 0)
		return -1;
	buf_init(&text, n->text.max + sizeof isolated);
	def_redact(&text, n->text.p, n->text.len);
	buf_puts(&text, isolated);
	n->task.name = "test";
	task_put(&n->task.args, "text", text.p);
	task_putf(&n->task.args, "seconds", "%" PRId64, seconds);
	task_add(p, &n->task, model_conf(m), "test backup %s of %s", x->id,
	    x->vm);
	buf_free(&text);
	return 0;
}

static int
replace_disk(struct task *t, const struct vm *vm, const struct obs_disk *d,
    const struct manifest_disk *saved, const char *label, const struct model *m,
    struct err *err)
{
	char path[DISK_PATH_MAX], aside[DISK_PATH_MAX] = "-";
	int64_t kb = (saved->bytes + 1023) / 1024;
	const struct volume *v;
	const struct pool *pool;

	if (d == NULL)
		return err_set(err, ERR_FAILED,
		    "%s has no disk %s now; use --disk or --as", vm->name,
		    saved->vdev);
	if (vmdisk_path(path, d, err) != 0)
		return -1;
	if ((pool = pool_of(m, t->host, path)) == NULL)
		return err_set(err, ERR_FAILED,
		    "%s is in no storage pool; declare one, or use --as", path);
	if ((v = pool_volume(m, t->host, path)) != NULL) {
		if (vmdisk_user(m, v, vm) != NULL)
			return err_set(err, ERR_REFUSED,
			    "another VM uses %s too", path);
		pool_aside_path(aside, path, "replaced", label);
	}
	task_putf(&t->args, "item",
	    "%s\t%" PRId64 "\t%s\tbackup\t%s:%" PRId64 "\t%s", path, kb,
	    pool_thin(pool), saved->vdev, saved->bytes, aside);
	return pool_check_space(pool, kb, err) != 0 ?
	    -1 :
	    pool_permit(t, m, pool, POOL_ALTERS, err);
}

int
restore_over(struct plan *p, const struct vm *vm, const char *vdev,
    const char *label, const struct model *m, struct err *err)
{
	const struct manifest *x = &inventory_of(m)->manifest;
	uint32_t host;
	const struct def *d = vmdisk_definition(&host, vm, m, err);
	bool any = false;
	struct task t;
	int rc = 0;

	if (d == NULL || vmdisk_check_stopped(vm, m, err) != 0)
		return -1;
	task_init(&t, "provision", model_conf(m), host);
	t.vm = vm->name;
	put_source(&t, m);
	for (const struct manifest_disk *s = x->disks;
	     rc == 0 && s < x->disks + x->ndisks; s++)
		if (vdev == NULL || strcmp(vdev, s->vdev) == 0) {
			rc = replace_disk(&t, vm, disk_of(d, s->vdev), s, label,
			    m, err);
			any = true;
		}
	task_add(p, &t, model_conf(m), "restore %s from backup %s", vm->name,
	    x->id);
	return any ? rc :
		     err_set(err, ERR_FAILED, "the backup has no such disk");
}
