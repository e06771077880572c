/* What ties a VM to some hosts, beside its disks. */
#include "core/model/hostbound.h"

#include <string.h>

#include "core/config/confnet.h"
#include "core/model/bridge.h"

int
hostbound_check(const struct model *m, const struct def *d, uint32_t host,
    struct err *err)
{
	const char *name = model_host(m, host)->name;

	if (d == NULL)
		return 0;
	if (d->pci_host != NULL && strcmp(d->pci_host, name) != 0)
		return err_set(err, ERR_REFUSED, "it has a PCI device of %.64s",
		    d->pci_host);
	for (size_t i = 0; i < d->nnics; i++) {
		const struct conf_network *n =
		    bridge_forwarded(m, host, &d->nics[i]);

		if (n != NULL && !confnet_works_on(n, name))
			return err_set(err, ERR_REFUSED,
			    "its address %.64s (network %s) does not work on "
			    "%.64s",
			    d->nics[i].ip, n->name, name);
	}
	return 0;
}
