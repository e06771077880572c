/* Tells two VMs of one name apart. */
#include "core/xen/defidentity.h"

#include <strings.h>

static bool
has_mac(const struct def *d, const char *mac)
{
	for (size_t i = 0; i < d->nnics; i++)
		if (d->nics[i].mac != NULL && d->nics[i].mac[0] != '\0' &&
		    (mac == NULL || strcasecmp(d->nics[i].mac, mac) == 0))
			return true;
	return false;
}

bool
def_is_other_vm(const struct def *a, const struct def *b)
{
	if ((!uuid_is_nil(&a->uuid) && !uuid_is_nil(&b->uuid)) ||
	    !has_mac(a, NULL) || !has_mac(b, NULL))
		return uuid_cmp(&a->uuid, &b->uuid) != 0;
	for (size_t i = 0; i < a->nnics; i++)
		if (a->nics[i].mac != NULL && has_mac(b, a->nics[i].mac))
			return false;
	return true;
}
