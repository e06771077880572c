/* Any three lines as address, gateway and name servers: what is accepted has a
 * form that reads as itself. */
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/network/netspec.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

static const char *
given(const char *text)
{
	return text[0] != '\0' ? text : NULL;
}

static void
check(const struct netspec *a)
{
	char lists[3][NETSPEC_LIST];
	struct netspec b;

	if (netspec_read(&b, given(netspec_addresses(lists[0], a)),
		given(netspec_gateways(lists[1], a)),
		given(netspec_dns(lists[2], a)), NULL) != 0 ||
	    a->nnics != b.nnics || a->ndns != b.ndns)
		abort();
	for (int i = 0; i < a->nnics; i++) {
		const struct netspec_nic *x = &a->nics[i], *y = &b.nics[i];

		if (x->dhcp != y->dhcp || x->naddresses != y->naddresses)
			abort();
		for (int j = 0; j < x->naddresses; j++)
			if (strcmp(x->addresses[j], y->addresses[j]) != 0)
				abort();
		for (int f = 0; f < NETSPEC_FAMILIES; f++)
			if (strcmp(x->gateways[f], y->gateways[f]) != 0)
				abort();
	}
	for (int i = 0; i < a->ndns; i++)
		if (strcmp(a->dns[i], b.dns[i]) != 0)
			abort();
}

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	char *text = x_strndup(n > 0 ? (const char *)data : "", n), *rest;
	const char *address = strtok_r(text, "\n", &rest);
	const char *gateway = strtok_r(NULL, "\n", &rest);
	const char *dns = strtok_r(NULL, "\n", &rest);
	struct netspec a, next;

	if (netspec_read(&a, address, NULL, NULL, NULL) == 0) {
		netspec_inherit(&a, gateway, dns);
		check(&a);
	}
	if (netspec_read(&a, address, gateway, dns, NULL) == 0) {
		check(&a);
		if (netspec_nth(&next, &a, 7, NULL) == 0)
			check(&next);
	}
	x_free(text);
	return 0;
}
