#ifndef BACKENDS_RESTORETEST_NET_H
#define BACKENDS_RESTORETEST_NET_H

#include "backends/step/taskrun.h"

/* The addresses in the network of the step's `test_vm`. Its guest keeps its
 * own, so the host takes one beside each, and those of the gateways. */

enum { RESTORETEST_ADDRESSES = 64 };

struct restoretest_net {
	struct taskrun *t;
	const char
	    *guest[RESTORETEST_ADDRESSES]; /* those of its definition first */
	size_t n;
	bool lacks_dhcp; /* after restoretest_net_configure */
};

void restoretest_net_init(struct restoretest_net *net, struct taskrun *t);
/* Adds an address of the guest, or that of a host name. Returns it in numbers;
 * NULL if no guest could have it. */
const char *restoretest_net_add(struct restoretest_net *net, const char *text,
    bool resolve);
int restoretest_net_configure(struct restoretest_net *net, struct err *err);

/* The ssh option that leads into that network, to this address; or NULL and
 * why. */
const char *restoretest_net_proxy(struct restoretest_net *net,
    const char *address, struct err *err);

#endif
