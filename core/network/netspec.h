#ifndef CORE_NETSPEC_H
#define CORE_NETSPEC_H

#include <stdbool.h>
#include <stdint.h>

#include "core/base/buf.h"
#include "core/base/err.h"
#include "core/commands/stepargs.h"

/* A new guest's IP settings, from the options as people type them. Every text
 * in them is a checked address, so it needs no escaping in any file. */

enum {
	NETSPEC_ADDRESS = 56,
	NETSPEC_MAC = 18,
	NETSPEC_NICS = 16,
	NETSPEC_PER_NIC = 8,
	NETSPEC_SERVERS = 12,
	NETSPEC_LIST = 8192, /* holds any list in the form of an option */
};

enum netspec_family { NETSPEC_V4, NETSPEC_V6, NETSPEC_FAMILIES };

struct netspec_nic {
	char mac[NETSPEC_MAC];
	bool dhcp; /* for IPv4. Without it and addresses, the NIC stays down */
	int naddresses;
	char addresses[NETSPEC_PER_NIC][NETSPEC_ADDRESS]; /* "192.0.2.30/24" */
	/* The default routes, or "". A VM has at most one of each family. */
	char gateways[NETSPEC_FAMILIES][NETSPEC_ADDRESS];
};

/* All zeros is valid: nothing was asked for. */
struct netspec {
	bool addressed; /* --address was given, if only as "dhcp" */
	unsigned named; /* a bit for each NIC that it names */
	int nnics;
	struct netspec_nic nics[NETSPEC_NICS];
	int ndns;
	char dns[NETSPEC_SERVERS][NETSPEC_ADDRESS];
};

/* Each text is a list with commas, or NULL. An address is "dhcp", "none", or
 * has a prefix length or netmask; "2=" in front of it selects the second NIC. A
 * gateway goes to the NIC in whose subnet it is, unless it has such a number.
 * The error names the option. */
int netspec_read(struct netspec *out, const char *address, const char *gateway,
    const char *dns, struct err *err);
/* These add to settings that were read. NIC i is counted from 0. */
int netspec_add_address(struct netspec *n, int i, const char *address,
    struct err *err);
int netspec_add_gateways(struct netspec *n, const char *list, struct err *err);

/* Gives the settings their VM's NICs; a MAC may be NULL. A NIC that no address
 * names uses DHCP. Fails if an address names a NIC that the VM lacks. */
int netspec_set_nics(struct netspec *n, const char *const *macs, int count,
    struct err *err);
/* The settings for clone i, from 0: each address is i places further on in its
 * subnet. */
int netspec_nth(struct netspec *out, const struct netspec *n, int i,
    struct err *err);
/* Takes from an original's lists the name servers if n has none, and each
 * gateway that n lacks and can reach. The lists may be NULL, or hold any text.
 */
void netspec_inherit(struct netspec *n, const char *gateways, const char *dns);
/* Whether it has a fixed address, and neither a name server nor DHCP. */
bool netspec_lacks_dns(const struct netspec *n);
/* Adds another machine's name server, if this guest can use it too. The text
 * may be anything. */
void netspec_borrow_dns(struct netspec *n, const char *address);

/* The lists as netspec_read takes them; "" if there is none. They return out.
 */
const char *netspec_addresses(char out[NETSPEC_LIST], const struct netspec *n);
const char *netspec_gateways(char out[NETSPEC_LIST], const struct netspec *n);
const char *netspec_dns(char out[NETSPEC_LIST], const struct netspec *n);

/* As the task arguments mac (one for each NIC), address, gateway and dns. */
void netspec_put(struct buf *args, const struct netspec *n);
int
netspec_get(struct netspec *out, const struct image_args *a, struct err *err);

/* In lower case; false and "" if the text is no MAC address. */
bool netspec_read_mac(char out[NETSPEC_MAC], const char *text);
enum netspec_family netspec_family(const char *address);
/* Whether the NIC has a fixed address of that family. */
bool netspec_has(const struct netspec_nic *nic, enum netspec_family f);
/* Whether it has that gateway, and outside all of its subnets. */
bool netspec_is_far(const struct netspec_nic *nic, enum netspec_family f);
/* The first family with fixed addresses but no default route, for a warning;
 * NETSPEC_FAMILIES if there is none. */
enum netspec_family netspec_unrouted(const struct netspec *n);

#endif
