/* A guest's IP settings as text. The task arguments have the form of the
 * options, so one parser checks both. */
#include <stdio.h>
#include <string.h>

#include "core/commands/task.h"
#include "core/network/netspec.h"

/* With the number of that NIC, unless the index is -1. */
static void
add_item(char out[NETSPEC_LIST], int nic, const char *item)
{
	size_t used = strlen(out);
	const char *comma = used > 0 ? "," : "";

	if (nic >= 0)
		snprintf(out + used, NETSPEC_LIST - used, "%s%d=%s", comma,
		    nic + 1, item);
	else
		snprintf(out + used, NETSPEC_LIST - used, "%s%s", comma, item);
}

const char *
netspec_addresses(char out[NETSPEC_LIST], const struct netspec *n)
{
	out[0] = '\0';
	for (int i = 0; n->addressed && i < n->nnics; i++) {
		const struct netspec_nic *nic = &n->nics[i];
		int index = i > 0 ? i : -1;

		if (nic->dhcp || nic->naddresses == 0)
			add_item(out, index, nic->dhcp ? "dhcp" : "none");
		for (int j = 0; j < nic->naddresses; j++)
			add_item(out, index, nic->addresses[j]);
	}
	return out;
}

const char *
netspec_gateways(char out[NETSPEC_LIST], const struct netspec *n)
{
	out[0] = '\0';
	for (int i = 0; i < n->nnics; i++)
		for (int f = 0; f < NETSPEC_FAMILIES; f++)
			if (n->nics[i].gateways[f][0] != '\0')
				add_item(out, n->nnics > 1 ? i : -1,
				    n->nics[i].gateways[f]);
	return out;
}

const char *
netspec_dns(char out[NETSPEC_LIST], const struct netspec *n)
{
	out[0] = '\0';
	for (int i = 0; i < n->ndns; i++)
		add_item(out, -1, n->dns[i]);
	return out;
}

static const char *
unless_empty(const char *text)
{
	return text != NULL && *text != '\0' ? text : NULL;
}

void
netspec_put(struct buf *args, const struct netspec *n)
{
	char list[NETSPEC_LIST];

	for (int i = 0; i < n->nnics; i++)
		STEP_PUT(args, .image.macs = ONE_TEXT(n->nics[i].mac));
	STEP_PUT(args,
	    .image.address = unless_empty(netspec_addresses(list, n)));
	STEP_PUT(args,
	    .image.gateway = unless_empty(netspec_gateways(list, n)));
	STEP_PUT(args, .image.dns = unless_empty(netspec_dns(list, n)));
}

int
netspec_get(struct netspec *out, const struct image_args *a, struct err *err)
{
	if (netspec_read(out, unless_empty(a->address),
		unless_empty(a->gateway), unless_empty(a->dns), err) != 0)
		return -1;
	return netspec_set_nics(out, a->macs.v, (int)a->macs.n, err);
}
