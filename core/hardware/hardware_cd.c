/* Changes the disc in an HVM guest's CD drive. */
#include <stdio.h>
#include <string.h>

#include "core/hardware/hardware_priv.h"
#include "core/pools/vmdisk.h"
#include "core/storage/iso.h"
#include "core/xen/vdev.h"
#include "core/xen/xlcfg.h"
#include "core/xen/xlpatch.h"

/* The device of its first drive, but that of a seed; or NULL. */
static const char *
find_drive(struct hardware *h)
{
	const struct xlcfg_setting *specs;
	struct obs_disk d;
	struct xlcfg c;

	xlcfg_read(&c, &h->mem, h->d->text, h->d->len);
	specs = xlcfg_find(&c, "disk");
	for (size_t i = 0; specs != NULL && i < specs->n; i++)
		if (strstr(specs->v[i], "cdrom") != NULL &&
		    diskspec_read(&d, &h->mem, specs->v[i]) && d.readonly &&
		    !vmdisk_is_own(&d))
			return d.vdev;
	return NULL;
}

static bool
has_device(const struct obs_disk *v, size_t n, const char *vdev)
{
	for (size_t i = 0; i < n; i++)
		if (vdev_disk(v[i].vdev) == vdev_disk(vdev))
			return true;
	return false;
}

/* A new disk takes the first free letter, so this begins with the last. */
static const char *
new_drive(const struct hardware *h)
{
	static const char *const devices[] = { "hdd", "hdc", "hdb" };

	for (size_t i = 0; i < sizeof devices / sizeof *devices; i++)
		if (!has_device(h->d->disks, h->d->ndisks, devices[i]))
			return devices[i];
	return NULL;
}

static int
supply(struct hardware *h, const char *name, struct err *err)
{
	const char *skipped;
	struct task t;

	if (name[0] == '/')
		return hardware_probe(h, PROBE_FILE, name, "the ISO must exist",
		    err);
	if (iso_check_disc(h->m, name, err) != 0)
		return err_prefix(err, "--cd");
	task_init(&t, h->p, model_conf(h->m), h->host);
	if ((skipped = iso_spread(&t, name, h->vm->cluster, h->m)) != NULL)
		buf_printf(&h->out->told, ISO_SKIPPED "\n", skipped, name);
	task_add(h->p, &t, "copy %s", name);
	return 0;
}

int
hardware_change_cd(struct hardware *h, struct err *err)
{
	const struct obs_dom *running = &h->vm->detail;
	bool ejects = strcmp(h->c->cd, "none") == 0;
	char path[DISK_PATH_MAX] = "", spec[2 * DISK_PATH_MAX];
	const char *drive = find_drive(h);
	bool is_live = drive != NULL &&
	    (running->ndisks == 0 ||
		has_device(running->disks, running->ndisks, drive));
	struct action a;

	if (h->d->type != VM_TYPE_HVM)
		return err_set(err, ERR_USAGE,
		    "--cd: only an HVM guest has a CD drive");
	if (drive == NULL && ejects)
		return 0;
	if (drive == NULL && h->c->add_kb > 0)
		return err_set(err, ERR_USAGE,
		    "--cd: add the disk and the drive one after the other");
	if (drive == NULL && (drive = new_drive(h)) == NULL)
		return err_set(err, ERR_REFUSED,
		    "--cd: its disks leave no IDE device for a drive");
	if (!ejects && supply(h, h->c->cd, err) != 0)
		return -1;
	action_init(&a, ejects ? ACTION_CD_EJECT : ACTION_CD_INSERT, h->vm->id);
	a.arg = drive;
	if (!ejects)
		a.arg2 = iso_path(path, model_conf(h->m), h->c->cd);
	snprintf(spec, sizeof spec, "vdev=%s,devtype=cdrom%s%s", drive,
	    ejects ? "" : ",target=", path);
	xlpatch_put(&h->patch, "disk", spec);
	buf_printf(&h->out->told, "CD %s: %s%s%s\n", drive,
	    ejects ? "eject" : "insert ", path,
	    is_live ? hardware_live(h, &a) : hardware_later(h));
	return 0;
}
