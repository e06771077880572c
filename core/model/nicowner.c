/* Finds the VM that has a network address, on a domain or in its definition. */
#include "core/model/nicowner.h"

#include <string.h>
#include <strings.h>

#include "core/model/defdiff.h"
#include "core/xen/defread.h"

/* A vif's ip= is a list, whose addresses may have a prefix length. */
static bool
has_address(const char *list, const char *address)
{
	while (list != NULL && *list != '\0') {
		size_t n = strcspn(list, " /");

		if (n == strlen(address) && strncasecmp(list, address, n) == 0)
			return true;
		list += strcspn(list, " ");
		list += strspn(list, " ");
	}
	return false;
}

static bool
has_nic(const struct obs_nic *v, size_t n, const char *address)
{
	for (size_t i = 0; i < n; i++)
		if (has_address(v[i].mac, address) ||
		    has_address(v[i].ip, address))
			return true;
	return false;
}

const struct vm *
nicowner_of(const struct model *m, uint32_t cluster, const char *address)
{
	FOR_EACH_VM (vm, m) {
		const struct def *d = def_of_vm(m, vm, MODEL_NONE);

		if (cluster != CONF_NO_CLUSTER && vm->cluster != cluster)
			continue;
		if ((vm->ncopies > 0 &&
			has_nic(vm->detail.nics, vm->detail.nnics, address)) ||
		    (d != NULL && has_nic(d->nics, d->nnics, address)))
			return vm;
	}
	return NULL;
}
