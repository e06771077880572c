/* The answer file for a sysprepped Windows. Setup needs an interface's elements
 * in the order in which they are written here. */
#include "backends/guestedit/seed_windows.h"

#define IP_ADDRESS                                                             \
	"<IpAddress wcm:action=\"add\" wcm:keyValue=\"%d\">%s</IpAddress>\n"

static void
open_component(struct buf *out, const char *name)
{
	buf_printf(out,
	    "<component name=\"Microsoft-Windows-%s\" "
	    "processorArchitecture=\"amd64\" "
	    "publicKeyToken=\"31bf3856ad364e35\" language=\"neutral\" "
	    "versionScope=\"nonSxS\">\n",
	    name);
}

/* The MAC with hyphens, or else the name that Windows gives to NIC i. */
static void
put_identifier(struct buf *out, const struct netspec_nic *nic, int i)
{
	buf_puts(out, "<Identifier>");
	for (const char *c = nic->mac; *c != '\0'; c++)
		buf_add(out, *c == ':' ? "-" : c, 1);
	if (nic->mac[0] == '\0')
		buf_puts(out, "Ethernet");
	if (nic->mac[0] == '\0' && i > 0)
		buf_printf(out, " %d", i + 1);
	buf_puts(out, "</Identifier>\n");
}

static void
put_routes(struct buf *out, const struct netspec_nic *nic)
{
	int count = 0;

	for (int f = 0; f < NETSPEC_FAMILIES; f++) {
		if (nic->gateways[f][0] == '\0')
			continue;
		buf_printf(out,
		    "%s<Route wcm:action=\"add\"><Identifier>%d</Identifier>"
		    "<Prefix>%s</Prefix><NextHopAddress>%s</NextHopAddress>"
		    "</Route>\n",
		    count == 0 ? "<Routes>\n" : "", count,
		    f == NETSPEC_V4 ? "0.0.0.0/0" : "::/0", nic->gateways[f]);
		count++;
	}
	if (count > 0)
		buf_puts(out, "</Routes>\n");
}

static void
put_addresses(struct buf *out, const struct netspec *net)
{
	open_component(out, "TCPIP");
	buf_puts(out, "<Interfaces>\n");
	for (int i = 0; i < net->nnics; i++) {
		const struct netspec_nic *nic = &net->nics[i];

		buf_printf(out,
		    "<Interface wcm:action=\"add\">\n"
		    "<Ipv4Settings><DhcpEnabled>%s</DhcpEnabled></"
		    "Ipv4Settings>\n",
		    nic->dhcp ? "true" : "false");
		put_identifier(out, nic, i);
		for (int j = 0; j < nic->naddresses; j++)
			buf_printf(out, "%s" IP_ADDRESS "%s",
			    j == 0 ? "<UnicastIpAddresses>\n" : "", j + 1,
			    nic->addresses[j],
			    j + 1 == nic->naddresses ?
				"</UnicastIpAddresses>\n" :
				"");
		put_routes(out, nic);
		buf_puts(out, "</Interface>\n");
	}
	buf_puts(out, "</Interfaces>\n</component>\n");
}

static void
put_servers(struct buf *out, const struct netspec *net)
{
	open_component(out, "DNS-Client");
	buf_puts(out, "<Interfaces>\n");
	for (int i = 0; i < net->nnics; i++) {
		buf_puts(out, "<Interface wcm:action=\"add\">\n");
		put_identifier(out, &net->nics[i], i);
		buf_puts(out, "<DNSServerSearchOrder>\n");
		for (int j = 0; j < net->ndns; j++)
			buf_printf(out, IP_ADDRESS, j + 1, net->dns[j]);
		buf_puts(out, "</DNSServerSearchOrder>\n</Interface>\n");
	}
	buf_puts(out, "</Interfaces>\n</component>\n");
}

void
seed_windows_answers(struct buf *out, const char *name,
    const struct netspec *net)
{
	buf_puts(out,
	    "<unattend xmlns=\"urn:schemas-microsoft-com:unattend\" xmlns:wcm="
	    "\"http://schemas.microsoft.com/WMIConfig/2002/State\">\n"
	    "<settings pass=\"specialize\">\n");
	open_component(out, "Shell-Setup");
	buf_printf(out, "<ComputerName>%s</ComputerName>\n</component>\n",
	    name);
	if (net->addressed)
		put_addresses(out, net);
	if (net->ndns > 0)
		put_servers(out, net);
	buf_puts(out, "</settings>\n</unattend>\n");
}
