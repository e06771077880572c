#ifndef CORE_PCI_H
#define CORE_PCI_H

#include "core/base/err.h"
#include "core/commands/task.h"
#include "core/model/inventory.h"
#include "core/model/model.h"
#include "core/xen/pcispec.h"

/* The hosts' PCI devices. This needs the inventory with WANT_PCI. */

struct pci_place {
	uint32_t host; /* MODEL_NONE: it was not named */
	char address[PCISPEC_ADDRESS];
};

/* "03:00.0" or "adler/0000:03:00.0". */
int pci_read(struct pci_place *out, const char *text, const struct model *m,
    struct err *err);
/* NULL and why. */
const struct pci_device *
pci_find(const struct pci_place *at, const struct model *m, struct err *err);

bool pci_is_in(const struct def *d, const char *address);
/* The VM that has it, now or at its next start, unless that is `but`; else
 * NULL. */
const char *
pci_owner(const struct pci_device *d, const char *but, const struct model *m);

enum pci_change { PCI_RESERVE, PCI_ATTACH, PCI_DETACH, PCI_RELEASE };

/* Adds the step, and returns it. Only attaching and detaching need the VM. */
uint32_t pci_plan(struct plan *p, enum pci_change change,
    const struct pci_device *d, const struct vm *vm, const struct model *m);

#endif
