/* Lookups in libvirt's facts. After xl has moved or destroyed one of its
 * domains, libvirt calls the VM shut off and releases its lease, so that its
 * autostart or `virsh start` makes a second copy. */
#include "core/model/libvirt.h"

#include <string.h>

#include "core/xen/hostsetup.h"

static const struct setup_fact *
next_fact(const struct model *m, uint32_t host, const char *name,
    const struct setup_fact *prev)
{
	return hostsetup_next(model_setup(m, host), "libvirt", name, prev);
}

bool
libvirt_has_vms(const struct model *m, uint32_t host)
{
	return next_fact(m, host, NULL, NULL) != NULL;
}

bool
libvirt_runs(const struct model *m, uint32_t host, const char *name)
{
	const struct setup_fact *f = NULL;

	while ((f = next_fact(m, host, name, f)) != NULL)
		if (strcmp(f->value, "running") == 0)
			return true;
	return false;
}

uint32_t
libvirt_host(const struct model *m, uint32_t cluster, const char *name)
{
	uint32_t found = MODEL_NONE;

	for (uint32_t i = 0; name != NULL && i < model_nhosts(m); i++) {
		if (model_host(m, i)->cluster != cluster ||
		    next_fact(m, i, name, NULL) == NULL)
			continue;
		if (libvirt_runs(m, i, name))
			return i;
		found = i;
	}
	return found;
}

bool
libvirt_manages(const struct model *m, const struct vm *vm)
{
	return libvirt_host(m, vm->cluster, vm->name) != MODEL_NONE;
}

static int
refuse(const struct model *m, uint32_t host, const char *name, struct err *err)
{
	if (libvirt_runs(m, host, name))
		return err_set(err, ERR_REFUSED,
		    "libvirt manages %.100s on %.100s; use virsh there", name,
		    model_host(m, host)->name);
	return err_set(err, ERR_REFUSED,
	    "libvirt autostarts %.100s on %.100s; use virsh there, or release "
	    "the VM with virsh autostart --disable",
	    name, model_host(m, host)->name);
}

int
libvirt_check(const struct model *m, uint32_t cluster, const char *name,
    struct err *err)
{
	uint32_t host = libvirt_host(m, cluster, name);

	return host != MODEL_NONE ? refuse(m, host, name, err) : 0;
}

int
libvirt_check_host(const struct model *m, uint32_t host, struct err *err)
{
	const struct setup_fact *f = NULL;

	while ((f = next_fact(m, host, NULL, f)) != NULL)
		if (libvirt_runs(m, host, f->key))
			return refuse(m, host, f->key, err);
	return 0;
}
