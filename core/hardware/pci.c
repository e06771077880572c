/* A host reserves a device for pciback, now and at each boot. Definitions do
 * not use xl's seize=1: on another host, that would take whatever has the
 * address. */
#include "core/hardware/pci.h"

#include <stdio.h>
#include <string.h>

#include "core/base/globs.h"

int
pci_read(struct pci_place *out, const char *text, const struct model *m,
    struct err *err)
{
	const char *slash = strchr(text, '/');
	const char *address = slash != NULL ? slash + 1 : text;
	char host[OBS_NAME_MAX + 1];

	out->host = MODEL_NONE;
	if (strpbrk(address, "*@,=") != NULL ||
	    !pcispec_read(out->address, address))
		return err_set(err, ERR_USAGE,
		    "expected a device such as 03:00.0 or HOST/03:00.0, not "
		    "'%.60s'",
		    text);
	if (slash == NULL)
		return 0;
	snprintf(host, sizeof host, "%.*s", (int)(slash - text), text);
	if ((out->host = conf_find_host(model_conf(m), host)) == CONF_NO_HOST)
		return err_set(err, ERR_USAGE, "no host is called '%.60s'",
		    host);
	return 0;
}

const struct pci_device *
pci_find(const struct pci_place *at, const struct model *m, struct err *err)
{
	const struct inventory *inv = inventory_of(m);

	for (size_t i = 0; i < inv->ndevices; i++)
		if (inv->devices[i].host == at->host &&
		    strcmp(inv->devices[i].address, at->address) == 0)
			return &inv->devices[i];
	if (at->host == MODEL_NONE)
		err_set(err, ERR_USAGE, "name its host too, as in HOST/%s",
		    at->address);
	else if (inv->host_error[at->host] != NULL)
		err_set(err, ERR_UNREACHABLE,
		    "cannot list the devices of %s: %s",
		    model_host(m, at->host)->name, inv->host_error[at->host]);
	else
		err_set(err, ERR_FAILED,
		    "%s has no device %s for VMs; see xendeck pci list",
		    model_host(m, at->host)->name, at->address);
	return NULL;
}

bool
pci_is_in(const struct def *d, const char *address)
{
	char pattern[PCISPEC_ADDRESS];

	for (size_t i = 0; i < d->npci; i++)
		if (pcispec_read(pattern, d->pci[i]) &&
		    globs_match(pattern, address))
			return true;
	return false;
}

const char *
pci_owner(const struct pci_device *d, const char *but, const struct model *m)
{
	const struct defs *defs = model_defs(m, d->host);

	if (d->domain[0] != '\0' && strcmp(d->domain, but) != 0)
		return d->domain;
	for (size_t i = 0; defs != NULL && i < defs->n; i++) {
		const struct def *def = defs->v[i];

		if (pci_is_in(def, d->address) && strcmp(def->name, but) != 0 &&
		    (def->pci_host == NULL ||
			strcmp(def->pci_host, model_host(m, d->host)->name) ==
			    0))
			return def->name;
	}
	return NULL;
}

uint32_t
pci_plan(struct plan *p, enum pci_change change, const struct pci_device *d,
    const struct vm *vm, const struct model *m)
{
	static const struct {
		const char *name, *rest;
	} changes[] = {
		[PCI_RESERVE] = { "reserve", "for VMs, now and at each boot" },
		[PCI_ATTACH] = { "attach", "to the running VM" },
		[PCI_DETACH] = { "detach", "from the running VM" },
		[PCI_RELEASE] = { "release", "to its driver on the host" },
	};
	struct task t;

	task_init(&t, p, model_conf(m), d->host);
	STEP_PUT(&t.args, .server.change = changes[change].name,
	    .server.device = d->address, .id = d->id,
	    .vm = vm != NULL ? vm->name : NULL);
	task_step(&t, TASK_FINISH, TASKSTEP_PCI, "%s %s %s",
	    changes[change].name, d->address, changes[change].rest);
	return task_add(p, &t, "%s the PCI device %s", changes[change].name,
	    d->address);
}
