#ifndef CORE_CONFNET_H
#define CORE_CONFNET_H

#include "core/base/err.h"
#include "core/config/conf.h"

/* Named networks. Addresses are IPv4, in the host's byte order. */

enum {
	CONFNET_TEXT = 16,
	CONFNET_SUMMARY = 160,
	/* vif-nat adds this to a guest's last byte, for its own end. */
	CONFNET_NAT_ROUTER = 127,
};

struct confnet_span {
	uint32_t first, last;
	int prefix; /* of the subnet */
};

/* NULL and why. */
const struct conf_network *
confnet_find(const struct conf *c, const char *name, struct err *err);

/* Reads the address with which the text begins. Returns the rest, or NULL. */
const char *confnet_read(uint32_t *address, const char *text);
const char *confnet_text(char out[CONFNET_TEXT], uint32_t address);

/* The whole subnet, and its part for new VMs. False: it is absent or invalid.
 */
bool confnet_subnet(struct confnet_span *out, const struct conf_network *n);
bool confnet_range(struct confnet_span *out, const struct conf_network *n);

/* Whether the text, which may be NULL, begins with an address of its subnet. */
bool confnet_has(const struct conf_network *n, const char *text);
bool confnet_works_on(const struct conf_network *n, const char *host);

/* Xen's hotplug script for that type. */
const char *confnet_script(enum network_type type);

/* "192.0.2.8/29, routed on adler". Returns out. */
const char *
confnet_summary(char out[CONFNET_SUMMARY], const struct conf_network *n);

#endif
