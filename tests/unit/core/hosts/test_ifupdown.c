/* The rewriting of interfaces(5). */
#include <stdio.h>

#include "core/hosts/ifupdown.h"
#include "tests/lib/unit.h"

#define PORT_HOOKS                                                             \
	"\tup echo 1 >/proc/sys/net/ipv6/conf/$IFACE/disable_ipv6 || true\n"   \
	"\tup ip link set $IFACE master br 2>/dev/null || true\n"
#define OPTIONS(port)                                                          \
	"\tbridge_ports " port "\n\tbridge_hw MAC\n\tbridge_waitport 60\n"     \
	"\tbridge_maxwait 30\n\tbridge_stp off\n\tbridge_fd 0\n"

static void
check(const char *port, int mtu, const char *before, const char *after,
    const char *doubted)
{
	struct ifupdown_bridge bridge = { "br", port, "MAC", mtu };
	struct buf out = BUF_INIT(IFUPDOWN_MAX),
		   doubts = BUF_INIT(IFUPDOWN_MAX);

	assert_int_equal(ifupdown_add_bridge(&out, &doubts, before, &bridge,
			     NULL),
	    0);
	assert_string_equal(out.p, after);
	assert_string_equal(doubts.len > 0 ? doubts.p : "", doubted);
	buf_free(&out);
	buf_free(&doubts);
}

static void
test_a_hotplug_nic_joins_by_itself(void **state)
{
	(void)state;
	check("eth1", 1500,
	    "# eth1\nallow-hotplug eth1\niface eth1 inet dhcp\n"
	    "iface eth1 inet6 auto",
	    "# eth1\nallow-hotplug eth1\nauto br\n"
	    "iface eth1 inet manual\n" PORT_HOOKS
	    "\niface br inet dhcp\n" OPTIONS("eth1") "iface br inet6 auto\n",
	    "");
}

static void
test_aliases_move_and_neighbours_stay(void **state)
{
#define NEIGHBOURS                                                             \
	"iface eth10 inet manual\n mtu 9000\n"                                 \
	"iface eth1.5 inet dhcp\n vlan-raw-device eth1\n"
	(void)state;
	check("eth1", 1500,
	    "auto lo eth1 eth1:0 eth10\niface eth1 inet static\n address a\n"
	    "iface eth1:0 inet static\n" NEIGHBOURS,
	    "auto lo\nauto eth1\nauto br\nauto br:0\nauto eth10\n"
	    "iface eth1 inet manual\n" PORT_HOOKS
	    "\niface br inet static\n" OPTIONS(
		"eth1") " address a\niface br:0 inet static\n" NEIGHBOURS,
	    "");
}

static void
test_a_bond_or_vlan_keeps_its_options(void **state)
{
#define MEMBER "allow-bond0 eth0\niface eth0 inet manual\n bond-master bond0\n"
	(void)state;
	check("bond0", 9000,
	    MEMBER "iface bond0 inet static\n bond-mode 4\n mtu 9000\n"
		   "iface bond0 inet6 auto\n bond-mode 4\n slaves a  b\n",
	    MEMBER "auto bond0\nauto br\niface bond0 inet manual\n"
		   "\tmtu 9000\n\tbond-mode 4\n\tslaves a b\n" PORT_HOOKS
		   "\niface br inet static\n" OPTIONS(
		       "bond0") " mtu 9000\niface br inet6 auto\n",
	    "");
	check("eth0.5", 9000,
	    "auto eth0.5\niface eth0.5 inet dhcp\n vlan-raw-device eth0\n",
	    "auto eth0.5\nauto br\niface eth0.5 inet manual\n"
	    "\tmtu 9000\n\tvlan-raw-device eth0\n" PORT_HOOKS
	    "\niface br inet dhcp\n" OPTIONS("eth0.5"),
	    "");
}

static void
test_hooks_go_where_they_act(void **state)
{
	(void)state;
	check("eth1", 1500,
	    "iface eth1 inet dhcp\n"
	    " up /sbin/ethtool -K $IFACE tso off\n"
	    " up ip route add x dev eth1\n"
	    " up sysctl net.ipv4.conf.eth1.rp_filter=0\n"
	    " pre-up iptables-restore /etc/eth1.rules\n"
	    " pre-up ip addr flush dev eth1\n"
	    " up /opt/tune eth1\n",
	    "auto eth1\nauto br\niface eth1 inet manual\n"
	    "\tup /sbin/ethtool -K $IFACE tso off\n"
	    "\tpre-up ip addr flush dev eth1\n" PORT_HOOKS
	    "\niface br inet dhcp\n" OPTIONS(
		"eth1") " up ip route add x dev br\n"
			" up sysctl net.ipv4.conf.br.rp_filter=0\n"
			" pre-up iptables-restore /etc/eth1.rules\n"
			" up /opt/tune eth1\n",
	    "pre-up iptables-restore /etc/eth1.rules\n"
	    "pre-up ip addr flush dev eth1\n"
	    "up /opt/tune eth1\n");
}

static void
test_anything_else_is_refused(void **state)
{
	static const char *const more[] = { " wpa-conf x", " address a \\\n b",
		"auto eth1:far-too-long-a-label", "auto eth1=home",
		"iface eth1 inet ppp", "iface eth1 inet6 static inherits x",
		"iface bond0 inet dhcp\n bond-slaves eth1", "mapping eth1",
		"iface br inet manual", "allow-ovs eth1" };
	struct ifupdown_bridge bridge = { "br", "eth1", "MAC", 0 };
	struct buf out = BUF_INIT(IFUPDOWN_MAX);
	char text[200];

	(void)state;
	for (size_t i = 0; i < sizeof more / sizeof *more; i++) {
		snprintf(text, sizeof text, "iface eth1 inet static\n%s\n",
		    more[i]);
		if (ifupdown_add_bridge(&out, NULL, text, &bridge, NULL) == 0)
			fail_msg("accepted: %s", more[i]);
	}
	assert_int_equal(ifupdown_add_bridge(&out, NULL, "auto eth1\n", &bridge,
			     NULL),
	    -1);
	buf_free(&out);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_a_hotplug_nic_joins_by_itself),
		cmocka_unit_test(test_aliases_move_and_neighbours_stay),
		cmocka_unit_test(test_a_bond_or_vlan_keeps_its_options),
		cmocka_unit_test(test_hooks_go_where_they_act),
		cmocka_unit_test(test_anything_else_is_refused),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
