/* Finds ISOs, and plans their copies. */
#include "core/storage/iso.h"

#include <stdio.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/model/defdiff.h"
#include "core/xen/needs.h"

enum { NAME_LONGEST = 120 };

int
iso_check_name(const char *name, struct err *err)
{
	if (strlen(name) <= NAME_LONGEST &&
	    globs_match("[A-Za-z0-9]*.[Ii][Ss][Oo]", name) &&
	    !globs_match("*[!A-Za-z0-9_.+-]*", name))
		return 0;
	return err_set(err, ERR_USAGE,
	    "'%.60s' is not an ISO's name: use letters, digits and . _ + -, "
	    "and end with .iso",
	    name);
}

const char *
iso_path(char out[DISK_PATH_MAX], const struct conf *conf, const char *name)
{
	if (name[0] == '/')
		snprintf(out, DISK_PATH_MAX, "%s", name);
	else
		snprintf(out, DISK_PATH_MAX, "%s/%s", conf_iso_directory(conf),
		    name);
	return out;
}

const struct iso *
iso_find(const struct model *m, uint32_t host, const char *name,
    struct err *err)
{
	const struct inventory *inv = inventory_of(m);

	for (size_t i = 0; i < inv->nisos; i++)
		if ((host == MODEL_NONE || inv->isos[i].host == host) &&
		    strcmp(inv->isos[i].name, name) == 0)
			return &inv->isos[i];
	err_set(err, ERR_USAGE,
	    "no reachable host has the ISO '%.120s'; see xendeck iso list and "
	    "iso add",
	    name);
	err_because(err, BECAUSE_ABSENT);
	return NULL;
}

int
iso_check_disc(const struct model *m, const char *name, struct err *err)
{
	if (firmware_is_name(name))
		return err_set(err, ERR_USAGE,
		    "%s is not a disc; give it as --firmware", name);
	return iso_find(m, MODEL_NONE, name, err) != NULL ? 0 : -1;
}

bool
iso_belongs_on(const struct model *m, uint32_t host, uint32_t cluster)
{
	const struct conf *conf = model_conf(m);
	uint32_t own = conf->hosts[host].cluster;

	return (cluster == CONF_NO_CLUSTER || cluster == own) &&
	    !conf_is_server(conf, host) && !conf->clusters[own].read_only;
}

const char *
iso_spread(struct task *t, const char *name, uint32_t cluster,
    const struct model *m)
{
	const struct iso *from = iso_find(m, MODEL_NONE, name, NULL);
	const char *skipped = NULL;
	char path[DISK_PATH_MAX];

	for (uint32_t i = 0; i < model_nhosts(m); i++) {
		struct task_step *s;

		if (!iso_belongs_on(m, i, cluster) ||
		    iso_find(m, i, name, NULL) != NULL)
			continue;
		if (inventory_of(m)->host_error[i] != NULL) {
			skipped = model_host(m, i)->name;
			continue;
		}
		s = task_step(t, TASK_PREPARE, TASKSTEP_ISO_COPY,
		    "store a copy of %s", name);
		s->host = i;
		STEP_PUT(&s->args, .path = iso_path(path, t->conf, name));
		if (from != NULL)
			STEP_PUT(&s->args,
			    .image.iso_host = model_host(m, from->host)->name);
	}
	return skipped;
}

int
iso_spread_firmware(struct task *t, struct buf *told, const struct firmware *f,
    uint32_t cluster, const struct model *m, struct err *err)
{
	size_t first = t->n;
	const char *skipped;

	if (f->file == NULL && iso_find(m, MODEL_NONE, f->name, NULL) == NULL)
		return err_set(err, ERR_USAGE,
		    "--firmware: no reachable host has %s; give the path of a "
		    "file",
		    f->name);
	if ((skipped = iso_spread(t, f->name, cluster, m)) != NULL)
		buf_printf(told, ISO_SKIPPED "\n", skipped, f->name);
	for (size_t i = first; i < t->n; i++)
		STEP_PUT(&t->steps[i].args, .source = f->file);
	if (!firmware_has_drivers(f->name))
		buf_puts(told,
		    "Warning: this firmware lacks Xen's drivers, so the guest "
		    "gets no ACPI and only one CPU. Use Debian 11's OVMF.fd; "
		    "see the guide vmware.md.\n");
	buf_puts(told, "This UEFI has no Secure Boot, TPM or NVRAM.\n");
	return 0;
}

static bool
boots_with(const struct def *d, const char *path)
{
	for (size_t i = 0; i < d->nneeds; i++)
		if (d->needs[i].kind == NEED_FIRMWARE &&
		    strcmp(d->needs[i].path, path) == 0)
			return true;
	return false;
}

static bool
has_target(const struct obs_disk *v, size_t n, const char *path)
{
	for (size_t i = 0; i < n; i++)
		if (v[i].target != NULL && strcmp(v[i].target, path) == 0)
			return true;
	return false;
}

const struct vm *
iso_user(const struct model *m, const char *name)
{
	char path[DISK_PATH_MAX];

	iso_path(path, model_conf(m), name);
	FOR_EACH_VM (vm, m) {
		const struct def *d = def_of_vm(m, vm, MODEL_NONE);

		if ((d != NULL && has_target(d->disks, d->ndisks, path)) ||
		    (d != NULL && boots_with(d, path)) ||
		    (vm->ncopies > 0 &&
			has_target(vm->detail.disks, vm->detail.ndisks, path)))
			return vm;
	}
	return NULL;
}
