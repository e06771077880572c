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
		task_put(args, "mac", n->nics[i].mac);
	task_put(args, "address", unless_empty(netspec_addresses(list, n)));
	task_put(args, "gateway", unless_empty(netspec_gateways(list, n)));
	task_put(args, "dns", unless_empty(netspec_dns(list, n)));
}

static int
get_nics(struct netspec *out, const char *args, struct err *err)
{
	char texts[NETSPEC_NICS + 1][TASK_VALUE];
	const char *macs[NETSPEC_NICS + 1];
	int count = 0;

	while (count <= NETSPEC_NICS &&
	    (args = task_get(texts[count], args, "mac")) != NULL) {
		macs[count] = texts[count];
		count++;
	}
	return netspec_set_nics(out, macs, count, err);
}

int
netspec_get(struct netspec *out, const char *args, struct err *err)
{
	static const char *const keys[] = { "address", "gateway", "dns" };
	struct buf lists[3];
	int rc;

	for (size_t i = 0; i < 3; i++) {
		buf_init(&lists[i], TASK_MAX);
		task_read(&lists[i], args, keys[i]);
	}
	rc = netspec_read(out, unless_empty(lists[0].p),
	    unless_empty(lists[1].p), unless_empty(lists[2].p), err);
	for (size_t i = 0; i < 3; i++)
		buf_free(&lists[i]);
	return rc == 0 ? get_nics(out, args, err) : -1;
}
