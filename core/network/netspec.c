/* Reads addresses, and refuses those that no guest can have. */
#include "core/network/netspec.h"

#include <arpa/inet.h>
#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

enum { ITEM_MAX = 128 };

struct ip {
	int bits; /* 32 or 128 */
	uint8_t bytes[16];
	char text[INET6_ADDRSTRLEN];
};

static bool
read_ip(struct ip *ip, const char *text, size_t n)
{
	*ip = (struct ip){ .bits = 0 };
	if (n >= sizeof ip->text)
		return false;
	memcpy(ip->text, text, n);
	if (inet_pton(AF_INET, ip->text, ip->bytes) == 1)
		ip->bits = 32;
	else if (inet_pton(AF_INET6, ip->text, ip->bytes) == 1)
		ip->bits = 128;
	return ip->bits > 0;
}

static int
bit(const struct ip *ip, int i)
{
	return ip->bytes[i / 8] >> (7 - i % 8) & 1;
}

static bool
is_rest(const struct ip *ip, int from, int value)
{
	while (from < ip->bits && bit(ip, from) == value)
		from++;
	return from == ip->bits;
}

static bool
share_subnet(const struct ip *a, const struct ip *b, int prefix)
{
	for (int i = 0; i < prefix; i++)
		if (bit(a, i) != bit(b, i))
			return false;
	return true;
}

/* "24" or "255.255.255.0"; 0 if it is neither. */
static int
read_prefix(const char *text, int bits)
{
	size_t digits = strspn(text, "0123456789");
	struct ip mask;
	int n = 0;

	if (text[digits] == '\0') {
		n = digits <= 3 ? (int)strtol(text, NULL, 10) : 0;
		return n <= bits ? n : 0;
	}
	if (bits != 32 || !read_ip(&mask, text, strlen(text)) ||
	    mask.bits != 32)
		return 0;
	while (n < 32 && bit(&mask, n) == 1)
		n++;
	return is_rest(&mask, n, 0) ? n : 0;
}

/* Subnets of one or two addresses reserve none (RFC 3021, RFC 6164). */
static const char *
reserved_as(const struct ip *ip, int prefix)
{
	if (prefix >= ip->bits - 1)
		return NULL;
	if (is_rest(ip, prefix, 0))
		return "network";
	return ip->bits == 32 && is_rest(ip, prefix, 1) ? "broadcast" : NULL;
}

static int
read_address(struct ip *ip, int *prefix, const char *text, struct err *err)
{
	size_t n = strcspn(text, "/ ");
	const char *rest = text + n + strspn(text + n, "/ ");

	*prefix = 0;
	if (!read_ip(ip, text, n))
		return err_set(err, ERR_USAGE,
		    "--address: expected dhcp or an address such as "
		    "192.0.2.30/24, not '%.60s'",
		    text);
	if (*rest == '\0')
		return err_set(err, ERR_USAGE,
		    "--address: add a prefix length or netmask, such as %s/%d",
		    ip->text, ip->bits == 32 ? 24 : 64);
	if ((*prefix = read_prefix(rest, ip->bits)) == 0)
		return err_set(err, ERR_USAGE,
		    "--address: '%.60s' is not a prefix length or netmask",
		    rest);
	if (reserved_as(ip, *prefix) != NULL)
		return err_set(err, ERR_USAGE,
		    "--address: %s is the %s address of its /%d subnet",
		    ip->text, reserved_as(ip, *prefix), *prefix);
	return 0;
}

static bool
is_link_local(const struct ip *ip)
{
	return ip->bits == 128 && ip->bytes[0] == 0xfe &&
	    (ip->bytes[1] & 0xc0) == 0x80;
}

enum netspec_family
netspec_family(const char *address)
{
	return strchr(address, ':') != NULL ? NETSPEC_V6 : NETSPEC_V4;
}

bool
netspec_has(const struct netspec_nic *nic, enum netspec_family f)
{
	for (int i = 0; i < nic->naddresses; i++)
		if (netspec_family(nic->addresses[i]) == f)
			return true;
	return false;
}

/* Whether the address is in a subnet of the NIC. */
static bool
is_near(const struct netspec_nic *nic, const struct ip *ip)
{
	struct ip own;
	int prefix;

	for (int i = 0; i < nic->naddresses; i++)
		if (read_address(&own, &prefix, nic->addresses[i], NULL) == 0 &&
		    own.bits == ip->bits &&
		    (is_link_local(ip) || share_subnet(ip, &own, prefix)))
			return true;
	return false;
}

bool
netspec_is_far(const struct netspec_nic *nic, enum netspec_family f)
{
	struct ip ip;

	return read_ip(&ip, nic->gateways[f], strlen(nic->gateways[f])) &&
	    !is_near(nic, &ip);
}

static bool
is_same(const struct ip *ip, const char *text)
{
	struct ip other;

	return read_ip(&other, text, strcspn(text, "/")) &&
	    other.bits == ip->bits && share_subnet(ip, &other, ip->bits);
}

static bool
is_own(const struct netspec *n, const struct ip *ip)
{
	for (int i = 0; i < n->nnics; i++)
		for (int j = 0; j < n->nics[i].naddresses; j++)
			if (is_same(ip, n->nics[i].addresses[j]))
				return true;
	return false;
}

/* The VM's gateway of that family; NULL if it has none. */
static const char *
gateway_of(const struct netspec *n, enum netspec_family f)
{
	for (int i = 0; i < n->nnics; i++)
		if (n->nics[i].gateways[f][0] != '\0')
			return n->nics[i].gateways[f];
	return NULL;
}

enum netspec_family
netspec_unrouted(const struct netspec *n)
{
	bool dhcp = false;

	for (int i = 0; i < n->nnics; i++)
		dhcp |= n->nics[i].dhcp;
	for (enum netspec_family f = dhcp ? NETSPEC_V6 : NETSPEC_V4;
	     f < NETSPEC_FAMILIES; f++)
		for (int i = 0; i < n->nnics; i++)
			if (netspec_has(&n->nics[i], f) &&
			    gateway_of(n, f) == NULL)
				return f;
	return NETSPEC_FAMILIES;
}

/* Takes the next item off a list, and the NIC's number off the item: *nic is
 * its index, or -1. *list is NULL after the last item. */
static int
next_item(char item[ITEM_MAX], int *nic, const char **list, const char *option,
    struct err *err)
{
	const char *at = *list + strspn(*list, " ");
	size_t n = strcspn(at, ","), digits = strspn(at, "0123456789");

	*list = at[n] == ',' ? at + n + 1 : NULL;
	*nic = -1;
	while (n > 0 && at[n - 1] == ' ')
		n--;
	if (at[digits] == '=') {
		*nic = digits <= 2 ? (int)strtol(at, NULL, 10) - 1 : -1;
		if (*nic < 0 || *nic >= NETSPEC_NICS)
			return err_set(err, ERR_USAGE,
			    "%s: expected a NIC's number from 1 to %d before "
			    "'='",
			    option, NETSPEC_NICS);
		at += digits + 1;
		n -= digits + 1;
	}
	if (n >= ITEM_MAX)
		return err_set(err, ERR_USAGE, "%s: '%.60s...' is too long",
		    option, at);
	snprintf(item, ITEM_MAX, "%.*s", (int)n, at);
	return 0;
}

static int
add_address(struct netspec *n, struct netspec_nic *nic, const char *text,
    struct err *err)
{
	struct ip ip;
	int prefix;

	if (read_address(&ip, &prefix, text, err) != 0)
		return -1;
	if (is_own(n, &ip))
		return err_set(err, ERR_USAGE, "--address: %s is given twice",
		    ip.text);
	if (nic->naddresses == NETSPEC_PER_NIC)
		return err_set(err, ERR_USAGE,
		    "--address: a NIC takes at most %d addresses",
		    NETSPEC_PER_NIC);
	snprintf(nic->addresses[nic->naddresses++], NETSPEC_ADDRESS, "%s/%u",
	    ip.text, (uint8_t)prefix);
	return 0;
}

static int
read_addresses(struct netspec *n, const char *list, struct err *err)
{
	bool none[NETSPEC_NICS] = { false };
	char item[ITEM_MAX];
	int i;

	while (list != NULL) {
		if (next_item(item, &i, &list, "--address", err) != 0)
			return -1;
		if (i < 0)
			i = 0;
		if (i >= n->nnics)
			n->nnics = i + 1;
		n->named |= 1U << i;
		if (strcasecmp(item, "dhcp") == 0)
			n->nics[i].dhcp = true;
		else if (strcasecmp(item, "none") == 0)
			none[i] = true;
		else if (add_address(n, &n->nics[i], item, err) != 0)
			return -1;
	}
	for (i = 0; i < n->nnics; i++) {
		struct netspec_nic *nic = &n->nics[i];

		if (none[i] && (nic->dhcp || nic->naddresses > 0))
			return err_set(err, ERR_USAGE,
			    "--address: NIC %d has both none and an address",
			    i + 1);
		if (nic->dhcp && netspec_has(nic, NETSPEC_V4))
			return err_set(err, ERR_USAGE,
			    "--address: NIC %d has both dhcp and an IPv4 "
			    "address; select another NIC as in 2=dhcp",
			    i + 1);
		nic->dhcp |= !none[i] && nic->naddresses == 0;
	}
	return 0;
}

/* The NIC in whose subnet the gateway is, else the first with its family; -1 if
 * there is none. */
static int
nic_for(const struct netspec *n, const struct ip *gateway)
{
	for (int i = 0; i < n->nnics; i++)
		if (is_near(&n->nics[i], gateway))
			return i;
	for (int i = 0; i < n->nnics; i++)
		if (netspec_has(&n->nics[i], netspec_family(gateway->text)))
			return i;
	return -1;
}

/* To NIC i, or with -1 to the one that fits. */
static int
add_gateway(struct netspec *n, int i, const char *text, struct err *err)
{
	enum netspec_family f = netspec_family(text);
	int version = f == NETSPEC_V4 ? 4 : 6;
	struct ip ip;

	if (!read_ip(&ip, text, strlen(text)) || is_rest(&ip, 0, 0))
		return err_set(err, ERR_USAGE,
		    "--gateway: '%.60s' is not an IP address", text);
	if (i < 0)
		i = nic_for(n, &ip);
	if (i < 0 && !netspec_has(&n->nics[0], NETSPEC_V4) &&
	    !netspec_has(&n->nics[0], NETSPEC_V6))
		return err_set(err, ERR_USAGE,
		    "--gateway: DHCP supplies the gateway; add --address");
	if (i < 0)
		return err_set(err, ERR_USAGE,
		    "--gateway: expected an IPv%d address, like --address",
		    version == 4 ? 6 : 4);
	if (!netspec_has(&n->nics[i], f))
		return err_set(err, ERR_USAGE,
		    "--gateway: NIC %d has no fixed IPv%d address", i + 1,
		    version);
	if (is_own(n, &ip))
		return err_set(err, ERR_USAGE,
		    "--gateway: %s is the VM's own address", ip.text);
	if (gateway_of(n, f) != NULL)
		return err_set(err, ERR_USAGE,
		    "--gateway: expected one IPv%d gateway, not %s and %s",
		    version, gateway_of(n, f), ip.text);
	snprintf(n->nics[i].gateways[f], NETSPEC_ADDRESS, "%s", ip.text);
	return 0;
}

static int
add_server(struct netspec *n, const char *text, size_t length, struct err *err)
{
	struct ip ip;

	if (!read_ip(&ip, text, length))
		return err_set(err, ERR_USAGE,
		    "--dns: '%.*s' is not an IP address",
		    length < 60 ? (int)length : 60, text);
	for (int i = 0; i < n->ndns; i++)
		if (is_same(&ip, n->dns[i]))
			return 0;
	if (n->ndns == NETSPEC_SERVERS)
		return err_set(err, ERR_USAGE, "--dns: too many name servers");
	snprintf(n->dns[n->ndns++], NETSPEC_ADDRESS, "%s", ip.text);
	return 0;
}

/* Takes every server that it can, even if it fails. */
static int
read_dns(struct netspec *n, const char *list, struct err *err)
{
	int rc = 0;

	list += strspn(list, ", ");
	do {
		size_t length = strcspn(list, ", ");

		if (add_server(n, list, length, rc == 0 ? err : NULL) != 0)
			rc = -1;
		list += length + strspn(list + length, ", ");
	} while (*list != '\0');
	return rc;
}

int
netspec_add_address(struct netspec *n, int i, const char *address,
    struct err *err)
{
	while (n->nnics <= i)
		n->nics[n->nnics++].dhcp = true;
	n->nics[i].dhcp = false;
	n->addressed = true;
	return add_address(n, &n->nics[i], address, err);
}

int
netspec_add_gateways(struct netspec *n, const char *list, struct err *err)
{
	char item[ITEM_MAX];
	int nic;

	while (list != NULL)
		if (next_item(item, &nic, &list, "--gateway", err) != 0 ||
		    add_gateway(n, nic, item, err) != 0)
			return -1;
	return 0;
}

int
netspec_read(struct netspec *out, const char *address, const char *gateway,
    const char *dns, struct err *err)
{
	*out = (struct netspec){ .addressed = address != NULL };
	if (read_addresses(out, address, err) != 0 ||
	    netspec_add_gateways(out, gateway, err) != 0)
		return -1;
	return dns != NULL ? read_dns(out, dns, err) : 0;
}

/* An address that is alone in its subnet has its gateway outside it. */
static bool
can_reach(const struct netspec_nic *nic, const struct ip *gateway)
{
	struct ip ip;
	int prefix;

	for (int i = 0; i < nic->naddresses; i++)
		if (read_address(&ip, &prefix, nic->addresses[i], NULL) == 0 &&
		    prefix == ip.bits && ip.bits == gateway->bits)
			return true;
	return is_near(nic, gateway);
}

void
netspec_inherit(struct netspec *n, const char *gateways, const char *dns)
{
	char item[ITEM_MAX];
	struct ip ip;
	int i;

	while (gateways != NULL) {
		if (next_item(item, &i, &gateways, "", NULL) != 0 ||
		    !read_ip(&ip, item, strlen(item)))
			continue;
		if (i < 0 || !can_reach(&n->nics[i], &ip))
			i = nic_for(n, &ip);
		if (i >= 0 && can_reach(&n->nics[i], &ip))
			add_gateway(n, i, item, NULL);
	}
	if (n->ndns == 0 && dns != NULL)
		read_dns(n, dns, NULL);
}

bool
netspec_lacks_dns(const struct netspec *n)
{
	bool fixed = false;

	for (int i = 0; i < n->nnics; i++) {
		if (n->nics[i].dhcp)
			return false;
		fixed |= n->nics[i].naddresses > 0;
	}
	return fixed && n->ndns == 0;
}

/* Loopback, unspecified, or IPv6's link-local: it means another machine in a
 * guest. */
static bool
is_only_local(const struct ip *ip)
{
	return ip->bytes[0] == 0 ||
	    ip->bytes[0] == (ip->bits == 32 ? 127 : 0xfe);
}

void
netspec_borrow_dns(struct netspec *n, const char *address)
{
	struct ip ip;

	if (!read_ip(&ip, address, strlen(address)) || is_only_local(&ip))
		return;
	for (int i = 0; i < n->nnics; i++)
		if (netspec_has(&n->nics[i], netspec_family(address)))
			add_server(n, address, strlen(address), NULL);
}

bool
netspec_read_mac(char out[NETSPEC_MAC], const char *text)
{
	out[0] = '\0';
	for (int i = 0; i < NETSPEC_MAC - 1; i++)
		if (i % 3 == 2 ? text[i] != ':' :
				 !isxdigit((unsigned char)text[i]))
			return false;
	if (text[NETSPEC_MAC - 1] != '\0')
		return false;
	for (int i = 0; i < NETSPEC_MAC; i++)
		out[i] = (char)tolower((unsigned char)text[i]);
	return true;
}

int
netspec_set_nics(struct netspec *n, const char *const *macs, int count,
    struct err *err)
{
	if (count > NETSPEC_NICS)
		return err_set(err, ERR_USAGE,
		    "cannot set up more than %d NICs", NETSPEC_NICS);
	if (count < n->nnics)
		return err_set(err, ERR_USAGE,
		    "--address: the VM has no NIC %d", n->nnics);
	for (int i = 0; i < count; i++) {
		const char *mac = macs[i] != NULL ? macs[i] : "";

		if (!netspec_read_mac(n->nics[i].mac, mac) && *mac != '\0')
			return err_set(err, ERR_USAGE,
			    "'%.60s' is not a MAC address", mac);
		n->nics[i].dhcp |= i >= n->nnics;
	}
	n->nnics = count;
	return 0;
}

static int
advance(char address[NETSPEC_ADDRESS], const struct netspec *n, int places,
    struct err *err)
{
	unsigned carry = (unsigned)places;
	const char *gateway = gateway_of(n, netspec_family(address));
	struct ip first, ip;
	int prefix;

	if (read_address(&first, &prefix, address, err) != 0)
		return -1;
	ip = first;
	for (int i = ip.bits / 8; i-- > 0; carry >>= 8) {
		carry += ip.bytes[i];
		ip.bytes[i] = (uint8_t)carry;
	}
	inet_ntop(ip.bits == 32 ? AF_INET : AF_INET6, ip.bytes, ip.text,
	    sizeof ip.text);
	if ((prefix < ip.bits && !share_subnet(&ip, &first, prefix)) ||
	    reserved_as(&ip, prefix) != NULL)
		return err_set(err, ERR_USAGE,
		    "--count: the subnet has only %d addresses from %s on",
		    places, first.text);
	if (gateway != NULL && is_same(&ip, gateway))
		return err_set(err, ERR_USAGE,
		    "--count: clone %d would get the gateway's address",
		    places + 1);
	if (is_own(n, &ip))
		return err_set(err, ERR_USAGE,
		    "--count: clones 1 and %d would both get %s", places + 1,
		    ip.text);
	snprintf(address, NETSPEC_ADDRESS, "%s/%u", ip.text, (uint8_t)prefix);
	return 0;
}

int
netspec_nth(struct netspec *out, const struct netspec *n, int i,
    struct err *err)
{
	struct netspec next = *n;

	for (int nic = 0; i > 0 && nic < next.nnics; nic++)
		for (int j = 0; j < next.nics[nic].naddresses; j++)
			if (advance(next.nics[nic].addresses[j], n, i, err) !=
			    0)
				return -1;
	*out = next;
	return 0;
}
