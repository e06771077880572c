/* Plans the restore of a backup into the VM that it was made of. New volumes
 * are filled while the VM still runs, so a failure loses nothing.
 *
 * Overwriting removes the old volumes first, once the backup has been read in
 * full. The new ones still get their names last, so not even plain xl can start
 * the VM on half a disk. A device that no pool lists is written in place. */
#include <string.h>

#include "core/actions/defplan.h"
#include "core/base/str.h"
#include "core/base/utc.h"
#include "core/commands/unfinished.h"
#include "core/model/mirror.h"
#include "core/pools/asidelabel.h"
#include "core/pools/copies.h"
#include "core/pools/dependants.h"
#include "core/pools/marks.h"
#include "core/pools/snapaway.h"
#include "core/pools/vmdisk.h"
#include "core/restore/base.h"
#include "core/restore/boot_files.h"
#include "core/restore/restore_priv.h"
#include "core/storage/aside_boot.h"
#include "core/storage/backup.h"
#include "core/storage/trash.h"
#include "core/xen/defread.h"

struct replacement {
	char path[DISK_PATH_MAX];
	const struct volume *old; /* NULL: it is gone */
	struct new_volume fresh;  /* without a pool: the device is written */
};

/* A DRBD pool lists only the resources that xendeck has made. */
static bool
is_foreign_device(const struct model *m, uint32_t host, const char *path)
{
	struct mirror_side s;

	if (!str_begins(path, "/dev/") || pool_volume(m, host, path) != NULL)
		return false;
	return pool_of(m, host, path) == NULL ||
	    (mirror_side(&s, m, host, path) && !s.ours);
}

/* As vmdisk_device, but an LV that has vanished is known by the backup. */
static int
find_device(char out[DISK_PATH_MAX], const struct task *t,
    const struct obs_disk *d, const struct manifest_disk *saved,
    const struct model *m, struct err *err)
{
	if (vmdisk_path(out, d, NULL) == 0 && strcmp(out, saved->path) == 0)
		return 0;
	return vmdisk_device(out, m, t->host, d, err);
}

/* The definition stays as it is, so the new volume needs its format. */
static int
find_replacement(struct replacement *r, struct task *t, const struct def *now,
    const struct def *then, const struct manifest_disk *saved,
    const struct model *m, struct err *err)
{
	const struct obs_disk *d = restore_disk_of(now, saved->vdev);
	const struct obs_disk *was = restore_disk_of(then, saved->vdev);
	bool verbatim = was != NULL && restore_is_verbatim(saved, was->format);

	if (d == NULL)
		return err_set(err, ERR_FAILED,
		    "%s has no disk %s now; use --as", t->vm, saved->vdev);
	if (find_device(r->path, t, d, saved, m, err) != 0)
		return -1;
	r->old = pool_volume(m, t->host, r->path);
	r->fresh = restore_volume_for(saved,
	    verbatim ? "raw" : vmdisk_copy_format(r->path, d->format));
	r->fresh.path = r->path;
	r->fresh.replaces = r->old;
	r->fresh.pool = restore_home_of(m, t->host, r->path, saved);
	if (strcmp(verbatim ? was->format : r->fresh.format, d->format) != 0)
		return err_set(err, ERR_FAILED,
		    "disk %s of %s has another format than in the backup; use "
		    "--as",
		    saved->vdev, t->vm);
	if (is_foreign_device(m, t->host, r->path)) {
		r->fresh.pool = NULL;
		return 0;
	}
	if (r->fresh.pool == NULL) {
		err_set(err, ERR_FAILED,
		    "%s is in no storage pool; declare one, or use --as",
		    r->path);
		return -1;
	}
	return pool_permit(t, m, r->fresh.pool, POOL_ALTERS, err);
}

/* Whether a volume that stays may hold the same blocks. */
static bool
shares_blocks(const struct volume *v, const struct model *m)
{
	const struct inventory *inv = inventory_of(m);

	for (size_t i = 0; i < inv->ndependencies; i++) {
		const struct dependency *d = &inv->dependencies[i];
		const struct volume *clone = pool_volume(m, d->host, d->path);

		if (clone == v ||
		    (clone != NULL && d->host == v->host &&
			strcmp(d->base, v->path) == 0 &&
			!marks_is_kept(clone->name) &&
			!dependants_is_snapshot(clone)))
			return true;
	}
	return false;
}

/* Whether an earlier state of the disk is set aside in its pool. They may share
 * blocks by way of a base that is gone, which no listing shows. */
static bool
has_earlier_state(const struct replacement *r, const struct model *m)
{
	if (r->old == NULL || !r->fresh.pool->kind->keeps_marks)
		return false;
	FOR_EACH_KIN (v, inventory_of(m), r->old->host, r->old->name)
		if (marks_is_kind(v->name, "deleted") &&
		    pool_of_volume(m, v) == r->fresh.pool)
			return true;
	return false;
}

static int64_t
freed_kb(const struct replacement *r, const struct model *m)
{
	if (r->old == NULL || shares_blocks(r->old, m) ||
	    has_earlier_state(r, m))
		return 0;
	return r->fresh.pool->kind->sparse ? r->old->used_kb : r->old->kb;
}

/* With its snapshots. trash_remove would refuse the disk of a VM. */
static int
destroy(struct task *t, struct buf *listed, const struct volume *v,
    const struct model *m, struct err *err)
{
	const struct dependency *foreign = dependants_next_foreign(m, v, NULL);

	if (foreign != NULL)
		return err_set(err, ERR_REFUSED,
		    "--overwrite: %s has ZFS snapshots of another tool, such "
		    "as "
		    "%s. Remove those with zfs destroy, or restore without "
		    "--overwrite",
		    v->path, str_after(foreign->path, "/dev/zvol/"));
	if (dependants_check(m, v, DEPENDANTS_BY_DATA, err) != 0 ||
	    unfinished_check_path(m, v->path, err) != 0)
		return -1;
	for (const struct volume *s = NULL;
	     (s = dependants_next_snapshot(m, v, s)) != NULL;)
		if (!snapaway_is(m, s) &&
		    trash_remove(t, listed, s, m, err) != 0)
			return -1;
	marks_drop(t, v, m);
	volplan_change(t, v, TASKSTEP_REMOVE, "remove");
	buf_printf(listed, "\n  %s on %s", v->path,
	    model_host(m, v->host)->name);
	return 0;
}

static int
clear_place(struct task *t, const struct replacement *r,
    const struct restore_over *how, const struct model *m, struct err *err)
{
	char aside[DISK_PATH_MAX];
	const struct vm *other;

	if (r->old == NULL)
		return 0;
	if ((other = vmdisk_user(m, r->old, how->vm)) != NULL)
		return vmdisk_refuse_twin(other, r->path, err);
	if (how->destroyed == NULL) {
		const struct asidelabel label =
		    asidelabel_of(how->vm, ASIDE_RESTORE, m);

		pool_aside_path(aside, r->path, "deleted", label.timed);
		return volplan_rename(t, NULL, r->old, aside, m, err);
	}
	if (pool_access(r->fresh.pool) != POOL_DIRECT)
		return err_set(err, ERR_REFUSED,
		    "--overwrite: not on %s. Verify the backup, delete and "
		    "purge %s, and then restore it",
		    r->fresh.pool->kind->driver->title, t->vm);
	return destroy(t, how->destroyed, r->old, m, err);
}

static int
replace_disks(struct task *t, const struct replacement *v, size_t n,
    const struct restore_over *how, const struct model *m, struct err *err)
{
	for (size_t i = 0; i < n; i++)
		if (clear_place(t, &v[i], how, m, err) != 0)
			return -1;
	for (size_t i = 0; i < n; i++) {
		struct new_volume fresh = v[i].fresh;
		struct pool afterwards = *fresh.pool;
		struct err full;

		for (size_t k = 0; how->destroyed != NULL && k < n; k++)
			if (v[k].fresh.pool == fresh.pool)
				afterwards.free_kb += freed_kb(&v[k], m);
		if (how->destroyed == NULL && !how->is_whole)
			restore_base_use(&fresh, v[i].path, m);
		fresh.watches_pool =
		    how->destroyed != NULL && fresh.pool->kind->keeps_marks;
		fresh.pool = &afterwards;
		if (volplan_make(t, &fresh, m, &full) == 0)
			continue;
		if (has_earlier_state(&v[i], m))
			return err_set(err, full.kind,
			    "%s. Earlier disks of %s are set aside there; to "
			    "see "
			    "them, run: xendeck purge --all --dry-run",
			    full.msg, t->vm);
		if (how->destroyed != NULL || freed_kb(&v[i], m) == 0)
			return err_set(err, full.kind, "%s", full.msg);
		return err_set(err, full.kind,
		    "--overwrite: %s. With --overwrite, the backup is "
		    "verified, and then takes the space of the present disks",
		    full.msg);
	}
	return 0;
}

static void
add_device_step(struct task *t, enum task_phase phase, enum taskstep_id id,
    const char *text, const struct replacement *r)
{
	const struct manifest_disk *saved = r->fresh.saved;
	struct buf *args =
	    &task_step(t, phase, id, "%s %s", text, r->path)->args;

	STEP_PUT(args, .path = r->path, .backup.vdev = saved->vdev,
	    .backup.bytes = saved->bytes, .backup.sum = saved->sum,
	    .backup.sector = saved->sector);
}

/* A VM other than `vm` that has the device, under any spelling; or NULL. */
static const struct vm *
other_user(uint32_t host, const char *path, const struct vm *vm,
    const struct model *m)
{
	char name[DISK_PATH_MAX];

	diskspec_canonical(name, path);
	return vmdisk_user(m,
	    &(struct volume){ host, name, str_base_name(name), .thin = "",
		.origin = "", .id = "", .block = "" },
	    vm);
}

static int
overwrite_device(struct task *t, const struct replacement *r,
    const struct restore_over *how, const struct model *m, struct err *err)
{
	const struct vm *other = other_user(t->host, r->path, how->vm, m);
	const char *error = inventory_of(m)->host_error[t->host];
	char advice[VMDISK_ADVICE];

	if (error != NULL)
		return err_set(err, ERR_UNREACHABLE,
		    "cannot list the storage of %s: %s",
		    model_host(m, t->host)->name, error);
	if (how->destroyed == NULL)
		return err_set(err, ERR_FAILED,
		    "--overwrite: %s is in no storage pool, so its content "
		    "cannot be set aside. --overwrite writes the backup over "
		    "it%s",
		    r->path, vmdisk_pool_advice(advice, r->path));
	if (other != NULL)
		return vmdisk_refuse_twin(other, r->path, err);
	add_device_step(t, TASK_PREPARE, TASKSTEP_DEVICE_CHECK,
	    "check the size of", r);
	add_device_step(t, TASK_MOVE, TASKSTEP_OVERWRITE,
	    "write the backup over", r);
	buf_printf(how->destroyed, "\n  the content of %s on %s", r->path,
	    model_host(m, t->host)->name);
	return 0;
}

/* Once the old volume is gone, nothing else shows that this is still the VM's
 * current copy. Without an overwrite, that holds only if the old one was. */
static void
record_volume(struct task *t, const struct restore_over *how,
    const struct replacement *r, const struct model *m)
{
	const struct hostcopy *c = copyindex_on(m, how->vm, t->host);
	const char *path = r->path;
	const char *id =
	    c != NULL ? copyrecord_value(&c->r.volumes, path) : NULL;
	struct task_step *s;

	if (c == NULL ||
	    (how->destroyed == NULL &&
		(r->old == NULL || !str_same(id, r->old->id))))
		return;
	s = task_step(t, TASK_FINISH, TASKSTEP_COPY_VOLUME, "record the new %s",
	    path);
	STEP_PUT(&s->args, .path = path, .id = id);
	copies_put_uuid(&s->args, m, how->vm);
}

static int
add_disks(struct task *t, const struct def *d, const struct restore_over *how,
    const struct model *m, struct err *err)
{
	const struct manifest *x = &inventory_of(m)->manifest;
	struct arena a = { NULL };
	struct replacement *v = arena_array(&a, x->ndisks, sizeof *v);
	struct def was = { .ndisks = 0 };
	bool any = false;
	size_t n = 0;
	int rc = 0;

	def_read(&was, &a, x->definition, strlen(x->definition));
	for (size_t i = 0; rc == 0 && i < x->ndisks; i++) {
		if (how->vdev != NULL ?
			strcmp(how->vdev, x->disks[i].vdev) != 0 :
			restore_disk_of(d, x->disks[i].vdev) == NULL)
			continue;
		any = true;
		rc = find_replacement(&v[n], t, d, &was, &x->disks[i], m, err);
		if (rc == 0 && v[n].fresh.pool == NULL)
			rc = overwrite_device(t, &v[n], how, m, err);
		else
			n++;
	}
	if (!any && how->vdev != NULL)
		rc = err_set(err, ERR_FAILED, "the backup has no such disk");
	else if (!any)
		rc = err_set(err, ERR_FAILED,
		    "%s has none of the backup's disks now; use --as", t->vm);
	if (rc == 0)
		rc = replace_disks(t, v, n, how, m, err);
	for (size_t i = 0; rc == 0 && i < n; i++)
		record_volume(t, how, &v[i], m);
	arena_free(&a);
	return rc;
}

/* A disk that the backup lacks stays as it is, unless its volume is gone. */
static int
supply_omitted(struct task *t, const struct obs_disk *d,
    const struct manifest_disk *omitted, const struct model *m, struct err *err)
{
	char path[DISK_PATH_MAX];
	struct new_volume v;

	if (d == NULL || find_device(path, t, d, omitted, m, NULL) != 0 ||
	    pool_volume(m, t->host, path) != NULL ||
	    is_foreign_device(m, t->host, path))
		return 0;
	v = restore_empty_volume(omitted, vmdisk_copy_format(path, d->format));
	v.path = path;
	if ((v.pool = restore_home_of(m, t->host, path, omitted)) == NULL)
		return 0;
	if (pool_permit(t, m, v.pool, POOL_ADDS, err) != 0)
		return -1;
	return volplan_make(t, &v, m, err);
}

/* Puts off the steps so far until the VM is down. Each copy is rehearsed
 * before. A zvol can take a key only while the old one exists. */
static void
verify_first(struct task *t)
{
	char vdev[TASK_VALUE];

	for (size_t i = 0, n = t->n; i < n; i++) {
		struct task_step *s = &t->steps[i];
		const char *args = s->args.p;

		if (s->id != TASKSTEP_DEVICE_CHECK &&
		    (s->id != TASKSTEP_CREATE ||
			!STEP_HAS(args, volume.like)) &&
		    (s->phase == TASK_PREPARE || s->id == TASKSTEP_REMOVE))
			s->phase = TASK_MOVE;
		if ((s->id != TASKSTEP_COPY && s->id != TASKSTEP_OVERWRITE) ||
		    STEP_NAME(vdev, args, backup.vdev)[0] == '\0')
			continue;
		s = task_step(t, TASK_PREPARE, TASKSTEP_VERIFY_DISK,
		    "verify %s of the backup", vdev);
		buf_puts(&s->args, args);
	}
}

/* The shutdown, the plan's last step, becomes one of the task. */
static void
join_shutdown(struct task *t, struct plan *p)
{
	struct request shutdown;

	request_copy(&shutdown, &p->steps[p->n - 1].req);
	plan_cut(p, p->n - 1);
	task_join(t, &shutdown);
}

/* The VM may be the router, or the server of the store. */
static void
check_store_again(struct task *t)
{
	struct task_step *s = task_step(t, TASK_MOVE, TASKSTEP_VERIFY_DISK,
	    "check that the store answers without %s", t->vm);

	STEP_PUT(&s->args, .backup.vdev = "manifest");
}

int
restore_over(struct plan *p, const struct restore_over *how,
    const struct model *m, struct err *err)
{
	const struct manifest *x = &inventory_of(m)->manifest;
	const struct vm *vm = how->vm;
	uint32_t host, last;
	const struct def *d = vmdisk_definition(&host, vm, m, err);
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	char source[BACKUP_LABEL], time[UTC_TEXT];
	bool stops = p->n > 0;
	struct task t;
	int rc = 0;

	if (d == NULL || (!stops && vmdisk_check_stopped(vm, m, err) != 0))
		return -1;
	task_init(&t, p, model_conf(m), host);
	t.vm = vm->name;
	restore_put_source(&t, x);
	STEP_PUT(&t.args, .rewinds = "restore");
	if (how->vdev == NULL)
		STEP_PUT(&t.args,
		    .rewinds_to = utc_text(time, backup_id_ms(x->id)));
	if (stops)
		join_shutdown(&t, p);
	if (stops && how->destroyed != NULL)
		check_store_again(&t);
	for (size_t i = 0; rc == 0 && how->vdev == NULL && i < x->nomitted; i++)
		rc = supply_omitted(&t, restore_disk_of(d, x->omitted[i].vdev),
		    &x->omitted[i], m, err);
	if (rc == 0)
		rc = add_disks(&t, d, how, m, err);
	/* On DRBD and iSCSI, a new volume involves further machines. */
	if (how->destroyed != NULL ||
	    (stops && STEP_HAS(t.args.p, volume.layers)))
		verify_first(&t);
	buf_puts(&text, d->text);
	if (rc == 0 && how->vdev == NULL)
		rc = restore_boot_supply(&t, &text, d, x, m, err);
	if (rc == 0 && how->destroyed == NULL)
		rc = aside_boot_keep(&text, d, vm, host, ASIDE_RESTORE, m, err);
	last = task_add(p, &t, "restore %s from backup %s", vm->name,
	    restore_label(source, x, m));
	if (rc == 0 && strcmp(text.p, d->text) != 0) {
		rc = defplan_write(p, m, vm, host, d->path, d, text.p, err);
		plan_chain(p, last);
	}
	buf_free(&text);
	return rc;
}
