/* Gives a VM a PCI device, or takes it back. */
#include <string.h>

#include "core/hardware/hardware_priv.h"
#include "core/hardware/pci.h"
#include "core/model/defdiff.h"
#include "core/model/devreach.h"
#include "core/xen/xlpatch.h"

/* MODEL_NONE if it is stopped, and several hosts could be meant. */
static uint32_t
own_host(const struct hardware *h)
{
	if (h->vm->ncopies > 0)
		return h->vm->host;
	if (h->d->pci_host != NULL)
		return conf_find_host(model_conf(h->m), h->d->pci_host);
	for (uint32_t i = 0; i < model_nhosts(h->m); i++)
		if (i != h->host &&
		    model_host(h->m, i)->cluster == h->vm->cluster &&
		    def_of_vm(h->m, h->vm, i) != NULL)
			return MODEL_NONE;
	return h->host;
}

static int
read_place(struct pci_place *at, const struct hardware *h, const char *text,
    struct err *err)
{
	uint32_t own = own_host(h);

	if (pci_read(at, text, h->m, err) != 0)
		return -1;
	if (at->host == MODEL_NONE)
		at->host = own;
	if (own != MODEL_NONE && at->host != own)
		return err_set(err, ERR_REFUSED, "%s is on %s", h->vm->name,
		    model_host(h->m, own)->name);
	return 0;
}

static int
check_new(const struct hardware *h, const struct pci_device *d, struct err *err)
{
	const struct host *host = model_host(h->m, d->host);
	const char *owner = pci_owner(d, h->vm->name, h->m);

	if (h->d->type == VM_TYPE_PVH)
		return err_set(err, ERR_REFUSED,
		    "Xen gives devices only to PV and HVM guests, and %s is "
		    "PVH",
		    h->vm->name);
	if (d->obstacle[0] != '\0')
		return err_set(err, ERR_REFUSED,
		    "%s of %s cannot be assigned: %s", d->address, host->name,
		    d->obstacle);
	if (owner != NULL)
		return err_set(err, ERR_REFUSED, "%s has %s", owner,
		    d->address);
	if (host->cluster != h->vm->cluster ||
	    def_of_vm(h->m, h->vm, d->host) == NULL)
		return err_set(err, ERR_REFUSED, "%s is not defined on %s",
		    h->vm->name, host->name);
	return devreach_of(h->m, h->vm, d->host, err) == DEVREACH_SAME ? 0 : -1;
}

/* A domain gets its IOMMU when it is created: xl.cfg(5), passthrough. */
static bool
has_iommu(const struct hardware *h, const struct xlcfg *cfg)
{
	const struct inventory *inv = inventory_of(h->m);
	const char *mode = xlcfg_string(cfg, "passthrough");

	for (size_t i = 0; i < inv->ndevices; i++)
		if (inv->devices[i].host == h->vm->host &&
		    strcmp(inv->devices[i].domain, h->vm->name) == 0)
			return true;
	return mode != NULL && strcmp(mode, "default") != 0;
}

static int
add_device(struct hardware *h, const struct xlcfg *cfg, struct err *err)
{
	const char *mode = xlcfg_string(cfg, "passthrough"), *host;
	const struct pci_device *d;
	struct pci_place at;

	if (mode != NULL && strcmp(mode, "disabled") == 0)
		return err_set(err, ERR_REFUSED,
		    "its definition has passthrough = \"disabled\"");
	if (read_place(&at, h, h->c->add_pci, err) != 0 ||
	    (d = pci_find(&at, h->m, err)) == NULL || check_new(h, d, err) != 0)
		return -1;
	host = model_host(h->m, d->host)->name;
	pci_plan(h->p, PCI_RESERVE, d, h->vm, h->m);
	if (!pci_is_in(h->d, d->address))
		xlpatch_put(&h->patch, "pci", d->address);
	xlpatch_text(&h->patch, DEF_PCI_HOST, host);
	if (h->vm->ncopies > 0 && has_iommu(h, cfg))
		h->attached = d;
	buf_printf(&h->out->told, "PCI: add %s (%s)%s\n", d->address, d->name,
	    h->attached != NULL ? ", now" : hardware_later(h));
	buf_printf(&h->out->told,
	    "Warning: %s is then tied to %s, and cannot migrate or fail "
	    "over.\n",
	    h->vm->name, host);
	if (d->is_console)
		buf_printf(&h->out->told,
		    "Warning: %s shows its console on this device. Its screen "
		    "goes dark, perhaps in its BMC too.\n",
		    host);
	h->out->doubtful = true;
	return 0;
}

static bool
names_alone(const struct def *d, const char *address)
{
	char own[PCISPEC_ADDRESS];

	for (size_t i = 0; i < d->npci; i++)
		if (pcispec_read(own, d->pci[i]) && strcmp(own, address) == 0)
			return true;
	return false;
}

/* It works without the device or its host, so that the VM can start elsewhere.
 */
static int
remove_device(struct hardware *h, struct err *err)
{
	const struct pci_device *d;
	struct pci_place at;
	bool attached;

	if (read_place(&at, h, h->c->remove_pci, err) != 0)
		return -1;
	if (h->c->if_needed && !pci_is_in(h->d, at.address))
		return 0;
	if (!names_alone(h->d, at.address))
		return err_set(err, ERR_USAGE,
		    "the definition of %s does not list %s", h->vm->name,
		    at.address);
	d = pci_find(&at, h->m, err);
	if (d == NULL && err->kind == ERR_UNREACHABLE && h->vm->ncopies > 0 &&
	    !model_vm_stale(h->m, h->vm))
		return -1;
	attached = d != NULL && strcmp(d->domain, h->vm->name) == 0;
	if (attached)
		pci_plan(h->p, PCI_DETACH, d, h->vm, h->m);
	if (d != NULL && pci_owner(d, h->vm->name, h->m) == NULL)
		h->released = d;
	xlpatch_drop(&h->patch, "pci", at.address);
	if (h->d->npci == 1)
		xlpatch_text(&h->patch, DEF_PCI_HOST, NULL);
	buf_printf(&h->out->told, "PCI: remove %s%s\n", at.address,
	    attached ? ", now" : "");
	if (h->released == NULL)
		buf_puts(&h->out->told,
		    "It stays reserved; see xendeck pci list.\n");
	h->out->takes_away |= attached;
	h->out->doubtful = true;
	return 0;
}

int
hardware_change_pci(struct hardware *h, const struct xlcfg *cfg,
    struct err *err)
{
	const struct hardware_change *c = h->c;
	struct err why = { 0 };

	if (c->add_pci != NULL && c->remove_pci != NULL)
		return err_set(err, ERR_USAGE,
		    "--add-pci: remove the other device first, on its own");
	if (c->add_pci != NULL && add_device(h, cfg, &why) != 0)
		return err_set(err, why.kind, "--add-pci: %s", why.msg);
	if (c->remove_pci != NULL && remove_device(h, &why) != 0)
		return err_set(err, why.kind, "--remove-pci: %s", why.msg);
	return 0;
}
