/* Sets a VM aside, recovers it, or purges it. */
#include "core/storage/trash.h"

#include <fnmatch.h>
#include <stdio.h>
#include <string.h>

#include "core/actions/autostart.h"
#include "core/model/defdiff.h"
#include "core/model/pacemaker.h"
#include "core/storage/vmdisk.h"

/* Observers ignore a definition with this suffix. */
static const char disabled[] = ".disabled";

bool
trash_holds(const struct volume *v)
{
	return fnmatch("deleted.*..*", v->name, 0) == 0 ||
	    fnmatch("replaced.*..*", v->name, 0) == 0;
}

static int
put_rename(struct task *t, struct buf *listed, const struct host *h,
    const char *path, const char *new, const struct model *m, struct err *err)
{
	if (pool_volume(m, h->id, new) != NULL)
		return err_set(err, ERR_REFUSED,
		    "%s already exists; purge or rename it first", new);
	task_putf(&t->args, "item", "%s\trename\t%s\t%s", h->name, path, new);
	buf_printf(listed, "\n  %s on %s", path, h->name);
	return 0;
}

static int
delete_disk(struct task *t, struct buf *listed, const struct vm *vm,
    const struct obs_disk *d, const char *label, const struct model *m,
    struct err *err)
{
	const struct volume *v = vmdisk_volume(m, t->host, d, NULL);
	const struct vm *other = v != NULL ? vmdisk_user(m, v, vm) : NULL;
	char aside[DISK_PATH_MAX];

	if (v == NULL || other != NULL) {
		buf_printf(listed, "\n  not %s, which is %s%s", d->target,
		    v == NULL ? "in no pool" : "also used by ",
		    other != NULL ? other->name : "");
		return 0;
	}
	pool_aside_path(aside, v->path, "deleted", label);
	if (pool_permit(t, m, pool_of_volume(m, v), POOL_ALTERS, err) != 0)
		return -1;
	return put_rename(t, listed, model_host(m, t->host), v->path, aside, m,
	    err);
}

static int
set_aside(struct plan *p, struct buf *listed, const struct vm *vm,
    unsigned parts, const char *label, const struct model *m, struct err *err)
{
	char aside[DISK_PATH_MAX], path[DISK_PATH_MAX + sizeof disabled];
	bool disks = (parts & TRASH_DISKS) != 0,
	     definitions = (parts & TRASH_DEFINITIONS) != 0;
	uint32_t host;
	const struct def *d = vmdisk_definition(&host, vm, m, err);
	struct task t;
	int rc = 0;

	if (d == NULL)
		return -1;
	if (definitions)
		autostart_disable_others(p, m, vm, MODEL_NONE);
	task_init(&t, "change", model_conf(m), host);
	t.vm = definitions ? vm->name : NULL;
	for (size_t i = 0; disks && rc == 0 && i < d->ndisks; i++)
		if (vmdisk_is_own(&d->disks[i]))
			rc = delete_disk(&t, listed, vm, &d->disks[i], label, m,
			    err);
	for (uint32_t i = 0; definitions && rc == 0 && i < model_nhosts(m);
	     i++) {
		const struct host *h = model_host(m, i);

		if (h->cluster != vm->cluster || h->link != LINK_LIVE ||
		    (d = def_of_vm(m, vm, i)) == NULL)
			continue;
		pool_aside_path(aside, d->path, "deleted", label);
		snprintf(path, sizeof path, "%s%s", aside, disabled);
		rc = put_rename(&t, listed, h, d->path, path, m, err);
	}
	task_add(p, &t, model_conf(m), "%s %s",
	    !disks           ? "set aside the old definitions of" :
		!definitions ? "set aside the old disks of" :
			       "delete",
	    vm->name);
	return rc;
}

int
trash_delete(struct plan *p, struct buf *listed, const struct vm *vm,
    const struct model *m, struct err *err)
{
	if (vmdisk_check_stopped(vm, m, err) != 0 ||
	    pacemaker_check_unmanaged(m, vm->cluster, vm->name, err) != 0 ||
	    set_aside(p, listed, vm, TRASH_DISKS | TRASH_DEFINITIONS, vm->name,
		m, err) != 0)
		return -1;
	plan_chain(p, 0);
	return 0;
}

int
trash_moved(struct plan *p, const struct vm *vm, enum trash_part part,
    const struct model *m, struct err *err)
{
	char label[OBS_NAME_MAX + 8];
	struct buf unlisted;
	int rc;

	buf_init(&unlisted, TASK_MAX);
	snprintf(label, sizeof label, "%s-moved", vm->name);
	rc = set_aside(p, &unlisted, vm, part, label, m, err);
	buf_free(&unlisted);
	return rc;
}

/* The name that it had before; NULL if it was not deleted under that label. */
static const char *
name_before(const struct volume *v, const char *label)
{
	char prefix[DISK_PATH_MAX];

	pool_aside_path(prefix, "/", "deleted", label);
	return strncmp(v->name - 1, prefix, strlen(prefix)) == 0 ?
	    v->name - 1 + strlen(prefix) :
	    NULL;
}

static int
put_volume(struct task *t, struct buf *listed, const struct volume *v,
    const char *before, const struct model *m, struct err *err)
{
	const struct pool *pool = pool_of_volume(m, v);
	const struct host *h = model_host(m, v->host);
	char path[DISK_PATH_MAX];
	const struct vm *user;

	if (pool != NULL && !pool_is_first(m, pool))
		return 0;
	if (pool != NULL && pool_permit(t, m, pool, POOL_ALTERS, err) != 0)
		return -1;
	if ((user = vmdisk_user(m, v, NULL)) != NULL)
		return err_set(err, ERR_REFUSED, "%s uses %s", user->name,
		    v->path);
	if (before == NULL) {
		task_putf(&t->args, "item", "%s\tremove\t%s", h->name, v->path);
		buf_printf(listed, "\n  %s on %s", v->path, h->name);
		return 0;
	}
	snprintf(path, sizeof path, "%.*s%s", (int)(v->name - v->path), v->path,
	    before);
	if (fnmatch("*.disabled", path, 0) == 0)
		path[strlen(path) - strlen(disabled)] = '\0';
	return put_rename(t, listed, h, v->path, path, m, err);
}

/* One task per host. */
static int
plan_all(struct plan *p, struct buf *listed, const char *label, bool recover,
    const struct model *m, struct err *err)
{
	const struct inventory *inv = inventory_of(m);
	int rc = 0;

	for (uint32_t i = 0; rc == 0 && i < model_nhosts(m); i++) {
		char item[TASK_VALUE];
		struct task t;

		task_init(&t, "change", model_conf(m), i);
		for (const struct volume *v = inv->volumes;
		     rc == 0 && v < inv->volumes + inv->nvolumes; v++) {
			const char *before =
			    label != NULL ? name_before(v, label) : NULL;

			if (v->host == i && trash_holds(v) &&
			    (label == NULL || before != NULL ||
				(!recover && strcmp(v->name, label) == 0)))
				rc = put_volume(&t, listed, v,
				    recover ? before : NULL, m, err);
		}
		if (task_get(item, t.args.p, "item") != NULL)
			task_add(p, &t, model_conf(m), "%s %s",
			    recover ? "recover" : "purge",
			    label != NULL ? label : "all that was set aside");
		buf_free(&t.args);
	}
	if (rc == 0 && p->n == 0 && label != NULL)
		return err_set(err, ERR_FAILED,
		    "nothing called '%s' was set aside", label);
	plan_chain(p, 0);
	return rc;
}

int
trash_recover(struct plan *p, struct buf *listed, const char *label,
    const struct model *m, struct err *err)
{
	return plan_all(p, listed, label, true, m, err);
}

int
trash_purge(struct plan *p, struct buf *listed, const char *label,
    const struct model *m, struct err *err)
{
	return plan_all(p, listed, label, false, m, err);
}
