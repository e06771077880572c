/* Adds, grows and removes a VM's disks. */
#include <fnmatch.h>
#include <stdio.h>
#include <string.h>

#include "core/actions/connect.h"
#include "core/base/mem.h"
#include "core/base/nextcommand.h"
#include "core/base/units.h"
#include "core/config/confrename.h"
#include "core/create/newvm.h"
#include "core/hardware/hardware_priv.h"
#include "core/model/backupstate.h"
#include "core/model/defdiff.h"
#include "core/pools/marks.h"
#include "core/pools/snapaway.h"
#include "core/pools/vmdisk.h"
#include "core/storage/backup.h"
#include "core/xen/vdev.h"
#include "core/xen/windows.h"
#include "core/xen/xlpatch.h"

int
hardware_probe(struct hardware *h, enum probe_ask ask, const char *arg,
    const char *why, struct err *err)
{
	struct request r;
	struct buf line = BUF_INIT(PROBE_ARG_MAX);
	int rc;

	rc = probe_line(&line, ask, arg, err);
	if (rc == 0) {
		request_init(&r, REQ_PROBE);
		r.host = h->host;
		r.arg = x_strdup(line.p);
		plan_add(&h->checks, &r, why);
	}
	buf_free(&line);
	return rc;
}

/* Xen must confirm it before a definition changes. */
int
hardware_detach(struct hardware *h, enum action_kind kind, const char *device,
    struct err *err)
{
	struct action a;

	action_init(&a, kind, h->vm->id);
	a.arg = device;
	h->out->takes_away = true;
	return action_plan(&h->commit, &a, h->m, err);
}

/* --- Disks ---------------------------------------------------------------- */

/* By its device, its path or its volume's name. */
static bool
is_disk_called(const struct obs_disk *d, const char *name)
{
	const char *target = d->target != NULL ? d->target : d->vdev;
	const char *slash = strrchr(target, '/');

	return vdev_same(name, d->vdev) || strcmp(name, target) == 0 ||
	    (slash != NULL && strcmp(name, slash + 1) == 0);
}

static bool
has_disk(const struct hardware *h, const char *name)
{
	for (size_t i = 0; i < h->d->ndisks; i++)
		if (is_disk_called(&h->d->disks[i], name))
			return true;
	return false;
}

static bool
removes_disk(const struct hardware *h)
{
	const char *name = h->c->remove_disk;

	return name != NULL && (!h->c->if_needed || has_disk(h, name));
}

/* "" means the only one. */
static const struct obs_disk *
find_disk(const struct hardware *h, const char *name, struct err *err)
{
	const struct obs_disk *found = NULL;
	char all[200] = "";
	size_t n = 0;

	for (size_t i = 0; i < h->d->ndisks; i++) {
		const struct obs_disk *d = &h->d->disks[i];

		snprintf(all + strlen(all), sizeof all - strlen(all), "%s%s",
		    i > 0 ? ", " : "", d->vdev);
		if (*name == '\0' ? !d->readonly && d->target != NULL :
				    is_disk_called(d, name)) {
			found = d;
			n++;
		}
	}
	if (n == 1)
		return found;
	if (n == 0)
		err_set(err, ERR_USAGE, "%s has no disk '%.100s' (it has: %s)",
		    h->vm->name, name, *all != '\0' ? all : "none");
	else
		err_set(err, ERR_USAGE, "%s has several disks; name one (%s)",
		    h->vm->name, all);
	return NULL;
}

/* xvda2, hda, sda and 51712 all take the letter a. */
static void
mark_letters(bool used[26], const struct obs_disk *v, size_t n)
{
	for (size_t i = 0; i < n; i++) {
		int disk = vdev_disk(v[i].vdev);

		if (disk >= 0 && disk < 26)
			used[disk] = true;
	}
}

/* An exclusion by that device or its volume's name was meant for another disk.
 */
static bool
is_excluded_name(const struct hardware *h, const char *vdev)
{
	const char *exclude = backupstate_rule(h->m, h->vm).exclude;
	char volume[OBS_NAME_MAX + 8];

	snprintf(volume, sizeof volume, "%s-%s", h->vm->name, vdev);
	return confrename_is_named(exclude, vdev) ||
	    confrename_is_named(exclude, volume);
}

static void
warn_excluded(struct hardware *h, const char *spec)
{
	const char *exclude = backupstate_rule(h->m, h->vm).exclude;
	struct obs_disk disk;

	diskspec_read(&disk, &h->mem, spec);
	if (!backup_excludes(exclude, &disk))
		return;
	buf_printf(&h->out->told,
	    "Warning: the new disk is in no backup, as the rule excludes %s. "
	    "Change that with xendeck protect %s --exclude.\n",
	    exclude, h->vm->name);
	h->out->doubtful = true;
}

static int
take_device(char out[5], const bool used[26], const struct hardware *h,
    struct err *err)
{
	const char *name = h->c->add_as;

	if (fnmatch("xvd[a-z]", name, 0) != 0)
		return err_set(err, ERR_USAGE,
		    "--add-disk: expected a device from xvda to xvdz, not "
		    "'%.60s'",
		    name);
	if (used[vdev_disk(name)])
		return err_set(err, ERR_REFUSED, "%s already has a disk %s",
		    h->vm->name, name);
	memcpy(out, name, 5);
	return 0;
}

static int
free_device(char out[5], const struct hardware *h, struct err *err)
{
	bool used[26] = { false };

	mark_letters(used, h->d->disks, h->d->ndisks);
	if (h->vm->ncopies > 0)
		mark_letters(used, h->vm->detail.disks, h->vm->detail.ndisks);
	for (uint32_t i = 0; i < model_nhosts(h->m); i++) {
		const struct def *d = def_of_vm(h->m, h->vm, i);

		if (d != NULL && model_host(h->m, i)->cluster == h->vm->cluster)
			mark_letters(used, d->disks, d->ndisks);
	}
	if (h->c->add_as != NULL)
		return take_device(out, used, h, err);
	for (int i = 0; i < 26; i++)
		if (!used[i]) {
			memcpy(out,
			    (char[]){ 'x', 'v', 'd', (char)('a' + i), 0 }, 5);
			if (!is_excluded_name(h, out))
				return 0;
		}
	return err_set(err, ERR_FAILED, "%s has all disks from xvda to xvdz",
	    h->vm->name);
}

const struct pool *
hardware_pool(const struct model *m, const struct def *d, uint32_t host)
{
	for (size_t i = 0; i < d->ndisks; i++) {
		const struct volume *v = vmdisk_is_own(&d->disks[i]) ?
		    vmdisk_volume(m, host, &d->disks[i], NULL) :
		    NULL;

		if (v != NULL)
			return pool_of_volume(m, v);
	}
	return pool_choose(m, host, NULL);
}

static void
warn_unshared(struct hardware *h, const struct pool *pool)
{
	FOR_EACH_HOST (other, h->m) {
		if (other->cluster != h->vm->cluster ||
		    other->health != HOST_LIVE ||
		    def_of_vm(h->m, h->vm, other->id) == NULL ||
		    pool_on(h->m, pool, other->id) != NULL)
			continue;
		buf_printf(&h->out->told,
		    "Warning: %s lacks the pool %s, so %s cannot run there.\n",
		    other->name, pool->name, h->vm->name);
		h->out->doubtful = true;
	}
}

/* After a failure, its task removes it again. */
static int
make_volume(struct hardware *h, const struct pool *pool, const char *vdev,
    struct err *err)
{
	const struct new_volume v = { .pool = pool,
		.path = h->new_path,
		.format = pool_format(pool),
		.kb = h->c->add_kb };
	char name[OBS_NAME_MAX + 8], scratch[DISK_PATH_MAX];
	struct task *task = &h->volume;
	struct buf *args;

	snprintf(name, sizeof name, "%s-%s", h->vm->name, vdev);
	if (pool_check_name(name, err) != 0)
		return err_prefix(err, "cannot call the volume %s", name);
	if (pool_new_path(h->new_path, h->m, pool, name, v.format, err) != 0 ||
	    snapaway_check_orphans(h->m, pool->host, h->new_path, err) != 0 ||
	    marks_check_path(h->m, pool->host, h->new_path, NULL, err) != 0)
		return -1;
	task_init(task, h->p, model_conf(h->m), pool->host);
	if (pool_permit(task, h->m, pool, POOL_ADDS, err) != 0 ||
	    volplan_make(task, &v, h->m, err) != 0)
		return -1;
	volplan_scratch_name(scratch, task, v.path);
	args = &task_step(task, TASK_THEN_RESUME, TASKSTEP_DISCARD_NEW,
	    "remove the new volume")
		    ->args;
	STEP_PUT(args, .path = v.path, .recovery.scratch_path = scratch,
	    .recovery.defined_on = model_host(h->m, h->host)->name,
	    .recovery.definition = def_of_vm(h->m, h->vm, h->host)->path);
	return 0;
}

/* A DRBD or iSCSI disk must be connected first. */
static const char *
attach_disk(struct hardware *h, const char *spec)
{
	const struct request about = { .host = h->vm->host,
		.cluster = h->vm->cluster,
		.uuid = h->vm->uuid,
		.name = h->vm->name };
	size_t first = h->then.n, connected;
	struct obs_disk disk;
	struct action a;
	const char *when;

	diskspec_read(&disk, &h->mem, spec);
	connect_for_start(&h->then, &about,
	    &(struct def){ .disks = &disk, .ndisks = 1 }, h->m);
	connected = h->then.n;
	action_init(&a, ACTION_DISK_ATTACH, h->vm->id);
	a.arg = spec;
	when = hardware_live(h, &a);
	if (h->then.n == connected)
		plan_cut(&h->then, first);
	plan_chain(&h->then, first);
	return when;
}

static int
add_disk(struct hardware *h, struct err *err)
{
	const char *name = h->c->pool;
	const struct pool *pool = name != NULL ?
	    pool_find(h->m, h->vm->cluster, h->host, name, err) :
	    hardware_pool(h->m, h->d, h->host);
	const char *path = h->new_path;
	char vdev[5], size[UNITS_TEXT];
	struct buf spec = BUF_INIT(BUF_UNLIMITED);

	if (h->c->if_needed && h->c->add_as != NULL &&
	    has_disk(h, h->c->add_as))
		return 0;
	if (pool == NULL && name == NULL)
		err_set(err, ERR_FAILED,
		    "%s has no storage pool; see xendeck volume list",
		    model_host(h->m, h->host)->name);
	if (pool == NULL)
		return -1;
	if (free_device(vdev, h, err) != 0 ||
	    make_volume(h, pool, vdev, err) != 0)
		return -1;
	vmdisk_put_target(&spec, pool, path, pool_format(pool));
	buf_printf(&spec, ",%s,rw", vdev);
	xlpatch_put(&h->patch, "disk", spec.p);
	buf_printf(&h->out->told, "disk %s: add %s (%s)%s\n", vdev, path,
	    units_text_kb(size, h->c->add_kb), attach_disk(h, spec.p));
	warn_excluded(h, spec.p);
	buf_free(&spec);
	warn_unshared(h, pool);
	if (vdev_disk(vdev) >= WINDOWS_DISKS && windows_is_guest(h->d->text) &&
	    (h->vm->ncopies == 0 || !vm_main(h->vm)->pv_reboot))
		buf_puts(&h->out->told, WINDOWS_LACKS_DISKS "\n");
	return 0;
}

static int
grow_disk(struct hardware *h, struct err *err)
{
	const struct obs_disk *d = find_disk(h, h->c->grow, err);
	const struct volume *v =
	    d != NULL ? vmdisk_volume(h->m, h->host, d, err) : NULL;
	char was[UNITS_TEXT], now[UNITS_TEXT];
	const struct pool *pool;
	struct task task;
	int64_t kb;
	int rc;

	if (v == NULL)
		return -1;
	pool = pool_of_volume(h->m, v);
	kb = h->c->grow_kb + (h->c->grow_by ? v->kb : 0);
	units_text_kb(was, v->kb);
	if (kb == v->kb)
		return 0;
	if (kb < v->kb)
		return err_set(err, ERR_USAGE,
		    "%s has %s already; to add to that, write +%s", d->vdev,
		    was, units_text_kb(now, kb));
	if (pool_has_files(pool) && h->vm->ncopies > 0) {
		err_set(err, ERR_REFUSED,
		    "%s is a file, which cannot grow while %s runs; shut it "
		    "down first",
		    v->path, h->vm->name);
		return nextcommand_add(err, "stop", h->vm->name);
	}
	task_init(&task, h->p, model_conf(h->m), h->host);
	task.vm = h->vm->ncopies == 0 ? h->vm->name : NULL;
	rc = pool_permit(&task, h->m, pool, POOL_ALTERS, err);
	if (rc == 0)
		rc = volplan_resize(&task, v, kb, h->m, err);
	task_add(h->p, &task, "grow %s", v->path);
	buf_printf(&h->out->told,
	    "disk %s: %s -> %s; then grow its partition and file system in "
	    "the guest\n",
	    d->vdev, was, units_text_kb(now, kb));
	return rc;
}

static int
remove_disk(struct hardware *h, struct err *err)
{
	const struct obs_disk *d = find_disk(h, h->c->remove_disk, err);
	const struct obs_dom *running = &h->vm->detail;
	bool attached;

	if (d == NULL)
		return -1;
	/* A domain is listed before its devices are. */
	attached = running->ndisks == 0;
	for (size_t i = 0; i < running->ndisks; i++)
		attached |= vdev_same(running->disks[i].vdev, d->vdev);
	/* An emulated drive cannot be unplugged. */
	if (d->readonly && h->d->type == VM_TYPE_HVM && !vmdisk_is_own(d))
		attached = false;
	if (h->vm->ncopies > 0 && attached &&
	    hardware_detach(h, ACTION_DISK_DETACH, d->vdev, err) != 0)
		return -1;
	xlpatch_drop(&h->patch, "disk", d->vdev);
	buf_printf(&h->out->told, "disk %s: remove%s\n", d->vdev,
	    h->vm->ncopies > 0 && attached ? ", now" : hardware_later(h));
	h->out->removes_disk = true;
	if (d == h->d->disks)
		buf_printf(&h->out->told,
		    "Warning: that is the first disk; %s may not boot without "
		    "it.\n",
		    h->vm->name);
	return 0;
}

int
hardware_set_aside(struct hardware *h, struct err *err)
{
	const struct obs_disk *d =
	    removes_disk(h) ? find_disk(h, h->c->remove_disk, err) : NULL;
	const struct volume *v;
	char aside[DISK_PATH_MAX], label[DISK_PATH_MAX];
	struct task task;
	int rc;

	if (d == NULL || d->target == NULL)
		return 0;
	v = vmdisk_is_own(d) ? vmdisk_volume(h->m, h->host, d, NULL) : NULL;
	if (v == NULL || vmdisk_user(h->m, v, h->vm) != NULL) {
		buf_printf(&h->out->told, "%s stays as it is.\n", d->target);
		return 0;
	}
	if (h->vm->ncopies == 0 && vmdisk_check_stopped(h->vm, h->m, err) != 0)
		return -1;
	/* An earlier disk of that name may still be set aside. */
	snprintf(label, sizeof label, "%s", v->name);
	pool_aside_path(aside, v->path, "deleted", label);
	for (int n = 2; n < 100 && pool_volume(h->m, h->host, aside) != NULL;
	     n++) {
		snprintf(label, sizeof label, "%.59s-%d", v->name, n);
		pool_aside_path(aside, v->path, "deleted", label);
	}
	task_init(&task, h->p, model_conf(h->m), h->host);
	task.vm = h->vm->ncopies == 0 ? h->vm->name : NULL;
	rc =
	    pool_permit(&task, h->m, pool_of_volume(h->m, v), POOL_ALTERS, err);
	if (rc == 0)
		rc = volplan_rename(&task, NULL, v, aside, h->m, err);
	task_add(h->p, &task, "set %s aside", v->path);
	buf_printf(&h->out->told,
	    "%s is set aside until you purge or undelete %s.\n", v->path,
	    label);
	return rc;
}

/* What takes something from the guest comes last, but a NIC's removal may set
 * the whole list. */
int
hardware_devices(struct hardware *h, struct err *err)
{
	const struct hardware_change *c = h->c;

	if (h->d->error != NULL)
		return err_set(err, ERR_FAILED,
		    "%.200s on %s has an error (%s); correct it with xendeck "
		    "edit",
		    h->d->path, model_host(h->m, h->host)->name, h->d->error);
	if ((c->grow != NULL && grow_disk(h, err) != 0) ||
	    (c->add_kb > 0 && add_disk(h, err) != 0) ||
	    (c->cd != NULL && hardware_change_cd(h, err) != 0) ||
	    hardware_filter_nics(h, err) != 0 ||
	    (c->remove_nic != NULL && hardware_remove_nic(h, err) != 0) ||
	    (c->add_nic != NULL && hardware_add_nic(h, err) != 0))
		return -1;
	return removes_disk(h) ? remove_disk(h, err) : 0;
}
