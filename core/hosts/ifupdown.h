#ifndef CORE_IFUPDOWN_H
#define CORE_IFUPDOWN_H

#include <stdint.h>

#include "core/base/buf.h"
#include "core/base/err.h"

enum { IFUPDOWN_MAX = 32 * 1024 };

struct ifupdown_bridge {
	const char *name;
	const char *port; /* a NIC, a bond or a VLAN */
	const char *mac;  /* or the port's name, if that is unknown */
	int64_t mtu;      /* the port's present one, or 0 */
};

/* Appends a file of interfaces(5) in which the bridge has the port's addresses.
 * doubts, unless NULL, gets the lines that may need an edit by hand. */
int ifupdown_add_bridge(struct buf *out, struct buf *doubts, const char *text,
    const struct ifupdown_bridge *bridge, struct err *err);

#endif
