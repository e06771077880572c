/* A guest's network settings in the format of each system. Every NIC that is up
 * gets all name servers, since systemd-resolved asks a server only through the
 * NICs that list it. */
#include <stdio.h>
#include <string.h>

#include "backends/guestedit/guestnet_priv.h"

static const char *const default_route[] = { "0.0.0.0/0", "::/0" };
static const int version[] = { 4, 6 }, host_bits[] = { 32, 128 };

void
guestnet_default_names(struct guestnet_new *n)
{
	for (int i = 0; i < NETSPEC_NICS; i++)
		snprintf(n->names[i], GUESTNET_NAME, "eth%d", i);
}

static bool
is_up(const struct netspec_nic *nic)
{
	return nic->dhcp || nic->naddresses > 0;
}

static bool
has_gateway(const struct netspec_nic *nic, enum netspec_family f)
{
	return nic->gateways[f][0] != '\0';
}

/* Then a default route from DHCP must not compete with it. */
static bool
has_fixed_route(const struct netspec *net)
{
	for (int i = 0; i < net->nnics; i++)
		if (has_gateway(&net->nics[i], NETSPEC_V4))
			return true;
	return false;
}

/* The gateway, if address i is the last of its family: only then is every
 * subnet there. Otherwise NULL. */
static const char *
gateway_after(const struct netspec_nic *nic, int i)
{
	enum netspec_family f = netspec_family(nic->addresses[i]);

	while (++i < nic->naddresses)
		if (netspec_family(nic->addresses[i]) == f)
			return NULL;
	return has_gateway(nic, f) ? nic->gateways[f] : NULL;
}

static void
put_servers(struct buf *out, const struct netspec *net, const char *before,
    const char *between, const char *after)
{
	for (int i = 0; i < net->ndns; i++)
		buf_printf(out, "%s%s%s", i == 0 ? before : between,
		    net->dns[i], i + 1 == net->ndns ? after : "");
}

static void
put_netplan_nic(struct buf *out, const struct guestnet_new *n, int i)
{
	const struct netspec_nic *nic = &n->net.nics[i];

	buf_printf(out, "    \"%s\":\n", n->names[i]);
	if (nic->mac[0] != '\0')
		buf_printf(out,
		    "      match:\n"
		    "        macaddress: \"%s\"\n"
		    "      set-name: \"%s\"\n",
		    nic->mac, n->names[i]);
	if (nic->dhcp)
		buf_puts(out,
		    "      dhcp4: true\n      dhcp-identifier: mac\n");
	if (nic->dhcp && n->net.ndns > 0)
		buf_puts(out,
		    "      dhcp4-overrides:\n        use-dns: false\n");
	if (i > 0 && nic->naddresses == 0)
		buf_puts(out, "      optional: true\n");
	for (int j = 0; j < nic->naddresses; j++)
		buf_printf(out, "%s        - \"%s\"\n",
		    j == 0 ? "      addresses:\n" : "", nic->addresses[j]);
	if (has_gateway(nic, NETSPEC_V4) || has_gateway(nic, NETSPEC_V6))
		buf_puts(out, "      routes:\n");
	for (enum netspec_family f = 0; f < NETSPEC_FAMILIES; f++) {
		if (has_gateway(nic, f))
			buf_printf(out,
			    "        - to: \"%s\"\n          via: \"%s\"\n",
			    default_route[f], nic->gateways[f]);
		if (netspec_is_far(nic, f))
			buf_puts(out, "          on-link: true\n");
	}
	put_servers(out, &n->net, "      nameservers:\n        addresses: [ \"",
	    "\", \"", "\" ]\n");
}

static void
put_netplan_body(struct buf *out, const struct guestnet_new *n)
{
	bool any = false;

	buf_puts(out, "  version: 2\n");
	if (n->via_network_manager)
		buf_puts(out, "  renderer: NetworkManager\n");
	for (int i = 0; i < n->net.nnics; i++)
		any |= is_up(&n->net.nics[i]);
	buf_puts(out, any ? "  ethernets:\n" : "  ethernets: {}\n");
	for (int i = 0; i < n->net.nnics; i++)
		if (is_up(&n->net.nics[i]))
			put_netplan_nic(out, n, i);
}

static void
write_netplan(struct buf *out, const struct guestnet_new *n, int nic)
{
	(void)nic;
	buf_puts(out, "network:\n");
	put_netplan_body(out, n);
}

static void
put_cloud_init_nic(struct buf *out, const struct guestnet_new *n, int i)
{
	const struct netspec_nic *nic = &n->net.nics[i];

	buf_printf(out, "- type: physical\n  name: %s\n", n->names[i]);
	if (nic->mac[0] != '\0')
		buf_printf(out, "  mac_address: '%s'\n", nic->mac);
	buf_printf(out, "  subnets:\n%s", nic->dhcp ? "  - type: dhcp\n" : "");
	for (int j = 0; j < nic->naddresses; j++) {
		const char *gateway = gateway_after(nic, j);
		bool six = netspec_family(nic->addresses[j]) == NETSPEC_V6;

		buf_printf(out, "  - type: %s\n    address: '%s'\n",
		    six ? "static6" : "static", nic->addresses[j]);
		if (gateway != NULL)
			buf_printf(out, "    gateway: '%s'\n", gateway);
		if (j == 0)
			put_servers(out, &n->net, "    dns_nameservers: [ \"",
			    "\", \"", "\" ]\n");
	}
}

/* Version 2 reaches netplan unchanged, with on-link routes and a DHCP client
 * identifier. But for ifupdown, cloud-init 22.4 turns its routes into calls of
 * route(8), which guests lack. So ordinary gateways get version 1. */
bool
guestnet_write_cloud_init(struct buf *out, const struct guestnet_new *n)
{
	bool routed = false, far = false;

	for (int i = 0; i < n->net.nnics; i++)
		for (enum netspec_family f = 0; f < NETSPEC_FAMILIES; f++) {
			routed |= has_gateway(&n->net.nics[i], f);
			far |= netspec_is_far(&n->net.nics[i], f);
		}
	if (far || !routed) {
		put_netplan_body(out, n);
		return far;
	}
	buf_puts(out, "version: 1\nconfig:\n");
	for (int i = 0; i < n->net.nnics; i++)
		if (is_up(&n->net.nics[i]))
			put_cloud_init_nic(out, n, i);
	return false;
}

/* ifupdown adds every gateway as on-link. */
static void
put_ifupdown_nic(struct buf *out, const struct guestnet_new *n, int i)
{
	const struct netspec_nic *nic = &n->net.nics[i];

	buf_printf(out, "\nauto %s\n", n->names[i]);
	if (nic->dhcp)
		buf_printf(out, "iface %s inet dhcp\n%s", n->names[i],
		    has_fixed_route(&n->net) ? "\tmetric 100\n" : "");
	for (int j = 0; j < nic->naddresses; j++) {
		const char *gateway = gateway_after(nic, j);
		bool six = netspec_family(nic->addresses[j]) == NETSPEC_V6;

		buf_printf(out, "iface %s %s static\n\taddress %s\n",
		    n->names[i], six ? "inet6" : "inet", nic->addresses[j]);
		if (gateway != NULL)
			buf_printf(out, "\tgateway %s\n", gateway);
	}
	put_servers(out, &n->net, "\tdns-nameservers ", " ", "\n");
}

static void
write_ifupdown(struct buf *out, const struct guestnet_new *n, int nic)
{
	(void)nic;
	if (n->interfaces_d)
		buf_puts(out, "source /etc/network/interfaces.d/*\n\n");
	buf_puts(out, "auto lo\niface lo inet loopback\n");
	for (int i = 0; i < n->net.nnics; i++)
		if (is_up(&n->net.nics[i]))
			put_ifupdown_nic(out, n, i);
}

static void
write_networkd(struct buf *out, const struct guestnet_new *n, int i)
{
	const struct netspec_nic *nic = &n->net.nics[i];

	if (!is_up(nic))
		return;
	if (nic->mac[0] != '\0')
		buf_printf(out, "[Match]\nMACAddress=%s\nType=ether\n",
		    nic->mac);
	else
		buf_printf(out, "[Match]\nName=%s\n", n->names[i]);
	if (i > 0 && nic->naddresses == 0)
		buf_puts(out, "\n[Link]\nRequiredForOnline=no\n");
	buf_printf(out, "\n[Network]\n%s", nic->dhcp ? "DHCP=ipv4\n" : "");
	for (int j = 0; j < nic->naddresses; j++)
		buf_printf(out, "Address=%s\n", nic->addresses[j]);
	put_servers(out, &n->net, "DNS=", "\nDNS=", "\n");
	if (nic->dhcp && n->net.ndns > 0)
		buf_puts(out, "\n[DHCP]\nUseDNS=no\n");
	for (enum netspec_family f = 0; f < NETSPEC_FAMILIES; f++)
		if (has_gateway(nic, f))
			buf_printf(out, "\n[Route]\nGateway=%s\n%s",
			    nic->gateways[f],
			    netspec_is_far(nic, f) ? "GatewayOnLink=yes\n" :
						     "");
}

static const char *
keyfile_method(const struct netspec_nic *nic, enum netspec_family f)
{
	if (netspec_has(nic, f))
		return "manual";
	if (f == NETSPEC_V4)
		return nic->dhcp ? "auto" : "disabled";
	return is_up(nic) ? "auto" : "ignore";
}

/* NetworkManager adds a route to a gateway outside the subnet. It rejects name
 * servers for a family that is off. */
static void
put_keyfile_family(struct buf *out, const struct netspec *net,
    const struct netspec_nic *nic, enum netspec_family f)
{
	const char *method = keyfile_method(nic, f);
	bool automatic = strcmp(method, "auto") == 0;
	int count = 0;

	buf_printf(out, "\n[ipv%d]\nmethod=%s\n", version[f], method);
	if (!automatic && !netspec_has(nic, f))
		return;
	for (int j = 0; j < nic->naddresses; j++)
		if (netspec_family(nic->addresses[j]) == f)
			buf_printf(out, "address%d=%s\n", ++count,
			    nic->addresses[j]);
	if (has_gateway(nic, f))
		buf_printf(out, "gateway=%s\n", nic->gateways[f]);
	if (automatic && f == NETSPEC_V4 && has_fixed_route(net))
		buf_puts(out, "never-default=true\n");
	if (automatic && net->ndns > 0)
		buf_puts(out, "ignore-auto-dns=true\n");
	count = 0;
	for (int j = 0; j < net->ndns; j++)
		if (netspec_family(net->dns[j]) == f)
			buf_printf(out, "%s%s;", count++ == 0 ? "dns=" : "",
			    net->dns[j]);
	if (count > 0)
		buf_puts(out, "\n");
}

/* A NIC without a profile would get DHCP, so one that stays down has one too.
 */
static void
write_keyfile(struct buf *out, const struct guestnet_new *n, int i)
{
	const struct netspec_nic *nic = &n->net.nics[i];

	buf_printf(out, "[connection]\nid=%s\ntype=ethernet\n", n->names[i]);
	if (nic->mac[0] != '\0')
		buf_printf(out, "\n[ethernet]\nmac-address=%s\n", nic->mac);
	else
		buf_printf(out, "interface-name=%s\n", n->names[i]);
	for (enum netspec_family f = 0; f < NETSPEC_FAMILIES; f++)
		put_keyfile_family(out, &n->net, nic, f);
}

static void
write_wicked(struct buf *out, const struct guestnet_new *n, int i)
{
	const struct netspec_nic *nic = &n->net.nics[i];

	if (!is_up(nic))
		return;
	buf_printf(out, "STARTMODE=auto\nBOOTPROTO=%s\n",
	    nic->dhcp ? "dhcp4" : "static");
	if (nic->dhcp && has_fixed_route(&n->net))
		buf_puts(out, "DHCLIENT_SET_DEFAULT_ROUTE=no\n");
	for (int j = 0; j < nic->naddresses; j++)
		buf_printf(out, "IPADDR_%d=%s\n", j, nic->addresses[j]);
}

static void
write_wicked_routes(struct buf *out, const struct guestnet_new *n, int nic)
{
	(void)nic;
	for (int i = 0; i < n->net.nnics; i++)
		for (enum netspec_family f = 0; f < NETSPEC_FAMILIES; f++) {
			const char *gateway = n->net.nics[i].gateways[f];

			if (netspec_is_far(&n->net.nics[i], f))
				buf_printf(out, "%s/%d - - %s\n", gateway,
				    host_bits[f], n->names[i]);
			if (*gateway != '\0')
				buf_printf(out, "default %s - %s\n", gateway,
				    n->names[i]);
		}
}

static void
put_ifcfg_addresses(struct buf *out, const struct netspec_nic *nic)
{
	int fours = 0, sixes = 0;

	for (int j = 0; j < nic->naddresses; j++) {
		const char *address = nic->addresses[j];
		int length = (int)strcspn(address, "/");

		if (netspec_family(address) != NETSPEC_V4)
			continue;
		buf_printf(out, "IPADDR%d=%.*s\nPREFIX%d=%s\n", fours, length,
		    address, fours, address + length + 1);
		fours++;
	}
	for (int j = 0; j < nic->naddresses; j++) {
		if (netspec_family(nic->addresses[j]) != NETSPEC_V6)
			continue;
		if (sixes++ == 0)
			buf_printf(out,
			    "IPV6INIT=yes\nIPV6ADDR=%s\nIPV6ADDR_SECONDARIES="
			    "\"",
			    nic->addresses[j]);
		else
			buf_printf(out, "%s%s", sixes > 2 ? " " : "",
			    nic->addresses[j]);
	}
	if (sixes > 0)
		buf_puts(out, "\"\n");
}

static void
write_ifcfg(struct buf *out, const struct guestnet_new *n, int i)
{
	const struct netspec_nic *nic = &n->net.nics[i];

	buf_printf(out, "DEVICE=%s\nTYPE=Ethernet\nONBOOT=%s\nBOOTPROTO=%s\n",
	    n->names[i], is_up(nic) ? "yes" : "no",
	    nic->dhcp ? "dhcp" : "none");
	if (nic->mac[0] != '\0')
		buf_printf(out, "HWADDR=%s\n", nic->mac);
	if (nic->dhcp && has_fixed_route(&n->net))
		buf_puts(out, "DEFROUTE=no\n");
	if (n->net.ndns > 0)
		buf_puts(out, "PEERDNS=no\n");
	put_ifcfg_addresses(out, nic);
}

static void
put_ifcfg_routes(struct buf *out, const struct guestnet_new *n, int i,
    enum netspec_family f)
{
	const struct netspec_nic *nic = &n->net.nics[i];

	if (netspec_is_far(nic, f))
		buf_printf(out, "%s/%d dev %s\n", nic->gateways[f],
		    host_bits[f], n->names[i]);
	if (has_gateway(nic, f))
		buf_printf(out, "default via %s dev %s\n", nic->gateways[f],
		    n->names[i]);
}

static void
write_ifcfg_routes4(struct buf *out, const struct guestnet_new *n, int i)
{
	put_ifcfg_routes(out, n, i, NETSPEC_V4);
}

static void
write_ifcfg_routes6(struct buf *out, const struct guestnet_new *n, int i)
{
	put_ifcfg_routes(out, n, i, NETSPEC_V6);
}

/* Bridges, bonds and VLANs share a NIC's MAC, but have no driver. */
static void
write_udev(struct buf *out, const struct guestnet_new *n, int nic)
{
	(void)nic;
	for (int i = 0; i < n->net.nnics; i++)
		if (n->net.nics[i].mac[0] != '\0')
			buf_printf(out,
			    "SUBSYSTEM==\"net\", ACTION==\"add\", "
			    "DRIVERS==\"?*\", ATTR{address}==\"%s\", "
			    "NAME=\"%s\"\n",
			    n->net.nics[i].mac, n->names[i]);
}

const struct guestnet_writer guestnet_writers[] = {
	{ GUESTNET_NETPLAN, 0600, "/etc/netplan/50-xendeck.yaml", NULL,
	    write_netplan },
	{ GUESTNET_KEYFILE, 0600, "/etc/NetworkManager/system-connections/",
	    ".nmconnection", write_keyfile },
	{ GUESTNET_IFCFG, 0644, "/etc/sysconfig/network-scripts/ifcfg-", "",
	    write_ifcfg },
	{ GUESTNET_IFCFG, 0644, "/etc/sysconfig/network-scripts/route-", "",
	    write_ifcfg_routes4 },
	{ GUESTNET_IFCFG, 0644, "/etc/sysconfig/network-scripts/route6-", "",
	    write_ifcfg_routes6 },
	{ GUESTNET_WICKED, 0644, "/etc/sysconfig/network/ifcfg-", "",
	    write_wicked },
	{ GUESTNET_WICKED, 0644, "/etc/sysconfig/network/routes", NULL,
	    write_wicked_routes },
	{ GUESTNET_NETWORKD, 0644, "/etc/systemd/network/10-", ".network",
	    write_networkd },
	{ GUESTNET_IFUPDOWN, 0644, "/etc/network/interfaces", NULL,
	    write_ifupdown },
	{ GUESTNET_UDEV, 0644, "/etc/udev/rules.d/70-xendeck-net.rules", NULL,
	    write_udev },
	{ .path = NULL },
};
