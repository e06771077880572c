#ifndef BACKENDS_TESTNET_H
#define BACKENDS_TESTNET_H

#include "backends/step/taskrun.h"

/* The addresses in the network of the step's `test_vm`. Its guest keeps its
 * own, so the host takes one beside each, and those of the gateways. */

enum { TESTNET_ADDRESSES = 64 };

struct testnet {
	struct taskrun *t;
	const char
	    *guest[TESTNET_ADDRESSES]; /* those of its definition first */
	size_t n;
	bool lacks_dhcp; /* after testnet_configure */
};

void testnet_init(struct testnet *net, struct taskrun *t);
/* Adds an address of the guest, or that of a host name. Returns it in numbers;
 * NULL if no guest could have it. */
const char *testnet_add(struct testnet *net, const char *text, bool resolve);
int testnet_configure(struct testnet *net, struct err *err);

/* The ssh option that leads into that network, to this address; or NULL and
 * why. */
const char *
testnet_proxy(struct testnet *net, const char *address, struct err *err);

#endif
