/* A guest's network settings, on small ext4 images. */
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "backends/guestedit/guestnet.h"
#include "backends/step/files.h"
#include "backends/step/tool.h"
#include "tests/lib/unit.h"

#define MAC1  "00:16:3e:00:00:01"
#define MAC2  "00:16:3e:00:00:02"
#define WANTS "etc/systemd/system/multi-user.target.wants/"
#define RULES "etc/udev/rules.d/70-xendeck-net.rules"
#define NEW   "address=192.0.2.7/24,2001:db8::7/64,2=10.0.0.7/8\n"
#define FAR   "address=203.0.113.7/32\ngateway=192.0.2.1\ndns=192.0.2.2,::2\n"
/* Pairs of a path and its text. */
#define FILES(...) ((const char *const[]){ __VA_ARGS__, NULL })

static char directory[] = "/tmp/xendeck-guestnet-XXXXXX";
static const struct conf conf;
static struct taskrun run = { .conf = &conf, .state = directory };
static struct err err;

enum job { CREATE, IMPORT, RESET };

static const char *
shell(const char *command)
{
	const char *text;
	struct buf out;

	buf_init(&out, TOOL_OUTPUT_MAX);
	if (tool_run(TOOL_ARGV("sh", "-ec", command), NULL, &out, 0, &err) != 0)
		fail_msg("%s: %s", command, err.msg);
	text = arena_strdup(&run.mem, out.len > 0 ? out.p : "");
	buf_free(&out);
	return text;
}

static void
make_guest(const char *const *files)
{
	assert_int_equal(files_remove_tree("tree", &err), 0);
	for (; *files != NULL; files += 2) {
		const char *path = taskrun_text(&run, "tree/%s", files[0]);
		const char *parent = arena_strndup(&run.mem, path,
		    (size_t)(strrchr(path, '/') - path));

		assert_int_equal(files_make_directories(parent, &err), 0);
		assert_int_equal(files_write(path, files[1], strlen(files[1]),
				     &err),
		    0);
	}
	shell("mke2fs -qF -t ext4 -O ^has_journal -d tree disk 2M");
}

/* Afterwards "got" has the guest's /etc. */
static void
apply(enum job job, const char *args)
{
	struct guestfs g;
	int rc;

	run.args = stepcodec_read(&run.mem,
	    taskrun_text(&run, "token=1\nmac=" MAC1 "\nmac=" MAC2 "\n%s",
		args));
	rc = guestfs_open(&g, &run, "disk", 0, &err);
	if (rc == 0 && job == RESET)
		rc = guestnet_reset(&g, &err);
	else if (rc == 0)
		rc = guestnet_apply(&g,
		    job == CREATE ? GUESTNET_NEW : GUESTNET_IMPORT, &err);
	if (rc == 0)
		rc = guestfs_close(&g, &err);
	guestfs_free(&g);
	if (rc != 0)
		fail_msg("%s", err.msg);
	shell("rm -rf got; mkdir got; debugfs -R 'rdump /etc got' disk");
}

static const char *
guest(const char *path)
{
	const char *text = "";
	struct buf b;

	buf_init(&b, TOOL_OUTPUT_MAX);
	if (files_read(&b, taskrun_text(&run, "got/%s", path), NULL) == 0 &&
	    b.len > 0)
		text = arena_strdup(&run.mem, b.p);
	buf_free(&b);
	return text;
}

static void
has(const char *path, const char *part)
{
	if (strstr(guest(path), part) == NULL)
		fail_msg("expected \"%s\" in %s: \"%s\"", part, path,
		    guest(path));
}

/* Only the copies that were set aside have the text. */
static void
is_gone(const char *text)
{
	assert_string_equal(
	    shell(taskrun_text(&run,
		"grep -rlF %s got | sed 's/.*old-network.*/aside/' | sort -u",
		text)),
	    "aside\n");
}

static int
set_up(void **state)
{
	(void)state;
	if (mkdtemp(directory) == NULL || chdir(directory) != 0)
		return -1;
	tool_catch_signals();
	return setenv("PATH",
	    taskrun_text(&run, "%s:/usr/sbin:/sbin", getenv("PATH")), 1);
}

static int
tear_down(void **state)
{
	(void)state;
	arena_free(&run.mem);
	return files_remove_tree(directory, NULL);
}

static void
ifupdown(void **state)
{
	(void)state;
	make_guest(FILES("sbin/ifup", "", "etc/network/interfaces",
	    "source interfaces.d/*\nauto eno10 eno2.5\niface eno1 inet "
	    "manual\n",
	    "etc/network/interfaces.d/eno2",
	    "iface eno2.5 inet static\n address 192.0.2.5/24\n gateway "
	    "192.0.2.1\n hwaddress 00:50:56:00:00:01\n",
	    "etc/resolv.conf", "search example.org\nnameserver 192.0.2.53\n",
	    "etc/dhcpcd.conf", "duid\n",
	    "etc/dhcp/dhclient-enter-hooks.d/debug", ""));
	apply(IMPORT, "");
	has("etc/network/interfaces",
	    "auto eth1 eth0.5\niface eno1 inet manual\n");
	has("etc/network/interfaces.d/eth0",
	    "iface eth0.5 inet static\n address 192.0.2.5/24\n gateway "
	    "192.0.2.1\n#  hwaddress");
	has(RULES, MAC2 "\", NAME=\"eth1\"");
	apply(IMPORT, NEW);
	has("etc/network/interfaces",
	    "auto eth0\niface eth0 inet static\n\taddress "
	    "192.0.2.7/24\n\tgateway 192.0.2.1\n"
	    "iface eth0 inet6 static\n\taddress "
	    "2001:db8::7/64\n\tdns-nameservers 192.0.2.53\n\n"
	    "auto eth1\niface eth1 inet static\n\taddress 10.0.0.7/8\n");
	is_gone("192.0.2.5/24");
	apply(CREATE, "dns=192.0.2.2\n");
	has("etc/network/interfaces", "iface eth1 inet dhcp\n");
	assert_string_equal(guest("etc/resolv.conf"),
	    "search example.org\nnameserver 192.0.2.2\n");
	has("etc/dhcp/dhclient-enter-hooks.d/xendeck-dns", "make_resolv_conf");
	has("etc/dhcpcd.conf", "nohook resolv.conf\n");
	apply(CREATE, "");
	assert_string_equal(
	    guest("etc/dhcp/dhclient-enter-hooks.d/xendeck-dns"), "");
	assert_string_equal(guest("etc/dhcpcd.conf"), "duid\n");
}

static void
netplan(void **state)
{
	(void)state;
	make_guest(FILES("usr/sbin/netplan", "",
	    WANTS "systemd-resolved.service", "",
	    "etc/cloud/cloud-init.disabled", "yes",
	    "etc/cloud/cloud.cfg.d/05.cfg", "datasource_list: [None]\n",
	    "etc/network/interfaces", "auto eth0\n", /* left from an upgrade */
	    "etc/netplan/00.yaml",
	    "network:\n  ethernets:\n"
	    "    lan:\n      match: {macaddress: \"00:50:56:AA:00:01\"}\n      "
	    "set-name: wan0\n"
	    "      routes: [{to: 10.0.0.0/8, via: 192.0.2.9}]\n"
	    "    ens192:\n      addresses:\n      - 192.0.2.5/24\n      "
	    "routes:\n"
	    "      - to: 172.16.0.0/12\n        via: 192.0.2.8\n"
	    "      - via: 192.0.2.1 # uplink\n        to: default\n"
	    "      nameservers:\n        addresses: [192.0.2.53, "
	    "'2001:db8::53']\n"));
	apply(IMPORT, "");
	has(RULES, MAC1 "\", NAME=\"ens192\"");
	has(RULES, MAC2 "\", NAME=\"wan0\"");
	has("etc/netplan/00.yaml", "{macaddress: \"" MAC2 "\"}");
	has("etc/cloud/cloud.cfg.d/99-xendeck-network.cfg", "disabled");
	apply(CREATE, NEW);
	has("etc/netplan/50-xendeck.yaml",
	    "macaddress: \"" MAC1
	    "\"\n      set-name: \"ens192\"\n      addresses:\n"
	    "        - \"192.0.2.7/24\"\n        - \"2001:db8::7/64\"\n      "
	    "routes:\n"
	    "        - to: \"0.0.0.0/0\"\n          via: \"192.0.2.1\"\n      "
	    "nameservers:\n"
	    "        addresses: [ \"192.0.2.53\", \"2001:db8::53\" ]\n");
	is_gone("192.0.2.5/24");
	assert_string_equal(shell("readlink got/etc/resolv.conf"),
	    "../run/systemd/resolve/stub-resolv.conf\n");
	apply(RESET, "");
	is_gone(MAC1);
	assert_string_equal(shell("cat got/etc/cloud/cloud.cfg.d/*"),
	    "datasource_list_before_xendeck: [None]\n"
	    "network_before_xendeck: {config: disabled}\n");
	assert_string_equal(guest("etc/cloud/cloud-init.disabled"), "");
}

static void
networkd(void **state)
{
	(void)state;
	make_guest(FILES(WANTS "systemd-networkd.service", "", "sbin/ifup", "",
	    "etc/network/interfaces", "auto lo\n",
	    "etc/systemd/network/lan.network",
	    "[Match]\nName=en*\n[Network]\nAddress=192.0.2.5/24\n"
	    "[Route]\nGateway=192.0.2.9\nDestination=10.0.0.0/"
	    "8\n[Route]\nGateway=192.0.2.1\n"));
	apply(IMPORT, "dns=192.0.2.2\n");
	has(RULES, MAC1 "\", NAME=\"enX0\"");
	has("etc/systemd/network/lan.network", "192.0.2.5/24");
	has("etc/resolv.conf", "nameserver 192.0.2.2\n");
	apply(IMPORT, "address=203.0.113.7/32,2=none\n");
	assert_string_equal(shell("cat got/etc/systemd/network/*"),
	    "[Match]\nMACAddress=" MAC1 "\nType=ether\n\n[Network]\nAddress="
	    "203.0.113.7/32\nDNS=192.0.2.2\n\n"
	    "[Route]\nGateway=192.0.2.1\nGatewayOnLink=yes\n");
	assert_string_equal(guest("etc/network/interfaces"), "auto lo\n");

	make_guest(FILES("etc/hostname", "", "lib/systemd/systemd-networkd",
	    ""));
	apply(CREATE, "");
	has("etc/systemd/network/10-eth0.network", "DHCP=ipv4\n");
	assert_string_equal(shell("readlink got/" WANTS "*"),
	    "/lib/systemd/system/systemd-networkd.service\n");
}

static void
ifcfg_of_any_name(void **state)
{
	const char *first =
	    "etc/sysconfig/network-scripts/ifcfg-Wired_connection_1";
	const char *second =
	    "etc/sysconfig/network-scripts/ifcfg-eth0-with-a-fixed-address";

	(void)state;
	make_guest(FILES(WANTS "NetworkManager.service", "", first,
	    "HWADDR=00:50:56:AA:00:01\n", second,
	    "HWADDR=00:50:56:AA:00:02\n"));
	apply(IMPORT, "");
	has(first, "HWADDR=" MAC1);
	has(second, "HWADDR=00:16:3e:00:00:02");
}

/* The export's MACs outrank the order of the names. */
static void
network_manager(void **state)
{
	(void)state;
	make_guest(FILES(WANTS "NetworkManager.service", "",
	    "etc/sysconfig/network", "GATEWAY=192.0.2.254\n",
	    "etc/sysconfig/network-scripts/ifcfg-eth0",
	    "HWADDR=00:16:3E:00:00:02\nIPADDR=192.0.2.5\n",
	    "etc/sysconfig/network-scripts/ifcfg-eth1",
	    "DEVICE=\"eth1\"\nDNS1=192.0.2.53\n",
	    "etc/sysconfig/network-scripts/ifcfg-em1", "ONBOOT=no\n",
	    "etc/NetworkManager/system-connections/third",
	    "[connection]\ntype=ethernet\ninterface-name=p1p1\n[ipv6]"
	    "\naddress1=2001:db8::5/64,fe80::1\n"));
	apply(IMPORT, "");
	has("etc/sysconfig/network-scripts/ifcfg-eth1", "IPADDR=192.0.2.5\n");
	has("etc/sysconfig/network-scripts/ifcfg-eth0", "DEVICE=\"eth0\"\n");
	apply(IMPORT, "address=192.0.2.7/24,2001:db8::7/64\n");
	has("etc/NetworkManager/system-connections/eth0.nmconnection",
	    "mac-address=" MAC1 "\n\n[ipv4]\nmethod=manual\naddress1=192.0.2.7/"
	    "24\ngateway=192.0.2.254\ndns=192.0.2.53;\n\n"
	    "[ipv6]\nmethod=manual\naddress1=2001:db8::7/"
	    "64\ngateway=fe80::1\n");
	has("etc/NetworkManager/system-connections/eth1.nmconnection",
	    "method=auto\nnever-default=true\n");
	assert_string_equal(
	    shell("stat -c %a got/etc/NetworkManager/system-connections/*"),
	    "600\n600\n");
	has("etc/sysconfig/network", "# GATEWAY");
	is_gone("IPADDR");
}

static void
network_scripts_and_wicked(void **state)
{
	(void)state;
	make_guest(FILES("etc/sysconfig/network-scripts/ifup-eth", "",
	    "etc/sysconfig/network-scripts/ifcfg-lo", "DEVICE=lo\n"));
	apply(CREATE, FAR);
	has("etc/sysconfig/network-scripts/ifcfg-eth0",
	    "IPADDR0=203.0.113.7\nPREFIX0=32\n");
	has("etc/sysconfig/network-scripts/route-eth0",
	    "192.0.2.1/32 dev eth0\ndefault via 192.0.2.1 dev eth0\n");
	has("etc/sysconfig/network-scripts/ifcfg-lo", "lo");
	has("etc/resolv.conf", "nameserver 192.0.2.2\nnameserver ::2\n");

	make_guest(FILES("usr/sbin/wicked", "", "etc/sysconfig/network/config",
	    "NETCONFIG_DNS_STATIC_SERVERS=\"192.0.2.53\"\n",
	    "etc/sysconfig/network/ifcfg-eth2", "IPADDR='192.0.2.5/24'\n",
	    "etc/sysconfig/network/ifroute-eth2",
	    "default 192.0.2.254 - eth2\n"));
	apply(IMPORT, "");
	has("etc/sysconfig/network/ifroute-eth0",
	    "default 192.0.2.254 - eth0\n");
	apply(IMPORT, FAR);
	has("etc/sysconfig/network/ifcfg-eth0", "IPADDR_0=203.0.113.7/32\n");
	has("etc/sysconfig/network/routes",
	    "192.0.2.1/32 - - eth0\ndefault 192.0.2.1 - eth0\n");
	has("etc/sysconfig/network/config", "=\"192.0.2.2 ::2\"\n");
	is_gone("192.0.2.254");
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(ifupdown),
		cmocka_unit_test(netplan),
		cmocka_unit_test(networkd),
		cmocka_unit_test(ifcfg_of_any_name),
		cmocka_unit_test(network_manager),
		cmocka_unit_test(network_scripts_and_wicked),
	};

	return cmocka_run_group_tests(tests, set_up, tear_down);
}
