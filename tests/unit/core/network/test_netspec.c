/* A guest's IP settings as people type them. */
#include <string.h>

#include "core/commands/stepcodec.h"
#include "core/network/netspec.h"
#include "tests/lib/unit.h"

static void
expect_refusal(const char *address, const char *gateway, const char *dns,
    const char *why)
{
	struct netspec n;
	struct err err;

	assert_int_equal(netspec_read(&n, address, gateway, dns, &err), -1);
	if (strstr(err.msg, why) == NULL)
		fail_msg("expected '%s' in: %s", why, err.msg);
}

static void
spellings_of_an_address(void **state)
{
	static const char *const cases[][2] = {
		{ "192.0.2.30/24", "192.0.2.30/24" },
		{ "192.0.2.30/255.255.255.0", "192.0.2.30/24" },
		{ "192.0.2.30 255.255.254.0", "192.0.2.30/23" },
		{ "192.0.2.255/22", "192.0.2.255/22" },
		{ "192.0.2.0/31", "192.0.2.0/31" },
		{ "192.0.2.255/32", "192.0.2.255/32" },
		{ "2001:db8::30/64", "2001:db8::30/64" },
		{ "DHCP", "" },
	};
	struct netspec n;

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
		assert_int_equal(netspec_read(&n, cases[i][0], NULL, NULL,
				     NULL),
		    0);
		assert_string_equal(n.nics[0].addresses[0], cases[i][1]);
	}
}

static void
errors_name_option_and_cause(void **state)
{
	(void)state;
	expect_refusal("192.0.2.30", NULL, NULL, "such as 192.0.2.30/24");
	expect_refusal("192.0.2.300/24", NULL, NULL, "--address: expected");
	expect_refusal("192.0.2.30/33", NULL, NULL, "'33' is not a prefix");
	expect_refusal("192.0.2.30/255.0.255.0", NULL, NULL, "not a prefix");
	expect_refusal("192.0.2.64/26", NULL, NULL, "network address");
	expect_refusal("192.0.2.127/26", NULL, NULL, "broadcast address");
	expect_refusal("2001:db8::/64", NULL, NULL, "network address");
	expect_refusal("dhcp", "192.0.2.1", NULL, "--gateway: DHCP");
	expect_refusal("192.0.2.1/24", "192.0.2.1", NULL, "own address");
	expect_refusal("192.0.2.1/24", "fe80::1", NULL, "expected an IPv4");
	expect_refusal(NULL, NULL, "192.0.2.1, ns1", "--dns: 'ns1'");
	expect_refusal(NULL, NULL, "", "--dns");
}

static void
gateway_and_name_servers(void **state)
{
	char list[NETSPEC_LIST];
	struct netspec n;

	(void)state;
	assert_int_equal(netspec_read(&n, "192.0.2.30/25", "192.0.2.129",
			     "192.0.2.1, 192.0.2.2 ::1", NULL),
	    0);
	assert_true(netspec_is_far(&n.nics[0], NETSPEC_V4));
	assert_string_equal(netspec_dns(list, &n), "192.0.2.1,192.0.2.2,::1");
	assert_int_equal(netspec_read(&n, "192.0.2.30/24", "192.0.2.129", NULL,
			     NULL),
	    0);
	assert_false(netspec_is_far(&n.nics[0], NETSPEC_V4));
	assert_int_equal(netspec_read(&n, "2001:db8::30/64", "fe80::1", NULL,
			     NULL),
	    0);
	assert_false(netspec_is_far(&n.nics[0], NETSPEC_V6));
}

static void
numbering_stays_in_the_subnet(void **state)
{
	struct netspec n, out;

	(void)state;
	assert_int_equal(netspec_read(&n, "10.0.0.250/23", "10.0.1.9", NULL,
			     NULL),
	    0);
	assert_int_equal(netspec_nth(&out, &n, 10, NULL), 0);
	assert_string_equal(out.nics[0].addresses[0], "10.0.1.4/23");
	assert_int_equal(netspec_nth(&out, &n, 15, NULL), -1);
	assert_int_equal(netspec_read(&n, "10.0.0.5/29", NULL, NULL, NULL), 0);
	assert_int_equal(netspec_nth(&out, &n, 1, NULL), 0);
	assert_int_equal(netspec_nth(&out, &n, 2, NULL), -1);
	assert_int_equal(netspec_nth(&out, &n, 4, NULL), -1);
	assert_int_equal(netspec_read(&n,
			     "10.0.0.5/24,10.0.0.7/24,2=fd00::ff/64", NULL,
			     NULL, NULL),
	    0);
	assert_int_equal(netspec_nth(&out, &n, 1, NULL), 0);
	assert_string_equal(out.nics[1].addresses[0], "fd00::100/64");
	assert_int_equal(netspec_nth(&out, &n, 2, NULL), -1);
}

static void
several_nics_survive_as_task_arguments(void **state)
{
	static const char *const macs[] = { "00:16:3E:00:00:01",
		"00:16:3e:00:00:02", "00:16:3e:00:00:03", "00:16:3e:00:00:04",
		"00:16:3e:00:00:05" };
	struct arena mem = { NULL };
	struct netspec n, again;
	struct image_args a;
	struct buf args;

	(void)state;
	assert_int_equal(
	    netspec_read(&n,
		"10.0.0.5/24, 2001:db8::5/64,3=192.0.2.5/24,4=none",
		"192.0.2.1,fe80::1", "::1,10.0.0.1,0::1", NULL),
	    0);
	assert_int_equal(netspec_set_nics(&n, macs, 3, NULL), -1);
	assert_int_equal(netspec_set_nics(&n, macs, 5, NULL), 0);
	buf_init(&args, 4096);
	netspec_put(&args, &n);
	assert_string_equal(args.p,
	    "mac=00:16:3e:00:00:01\nmac=00:16:3e:00:00:02\n"
	    "mac=00:16:3e:00:00:03\nmac=00:16:3e:00:00:04\n"
	    "mac=00:16:3e:00:00:05\n"
	    "address=10.0.0.5/24,2001:db8::5/64,2=dhcp,3=192.0.2.5/24,4=none,"
	    "5=dhcp\ngateway=1=fe80::1,3=192.0.2.1\ndns=::1,10.0.0.1\n");
	a = stepcodec_read(&mem, args.p).image;
	assert_int_equal(netspec_get(&again, &a, NULL), 0);
	assert_memory_equal(again.nics, n.nics, sizeof n.nics);
	a = stepcodec_read(&mem, "mac=00:16:3e:00:00:0\"\n").image;
	assert_int_equal(netspec_get(&again, &a, NULL), -1);
	arena_free(&mem);
	buf_free(&args);
}

static void
contradictions_are_refused(void **state)
{
	(void)state;
	expect_refusal("fd00::5/64,2=fd00:0::5/48", NULL, NULL, "given twice");
	expect_refusal("dhcp,10.0.0.5/8", NULL, NULL, "both dhcp and an IPv4");
	expect_refusal("2=none,2=dhcp", NULL, NULL, "NIC 2 has both none");
	expect_refusal("17=dhcp", NULL, NULL, "from 1 to 16");
	expect_refusal("10.0.0.5/8,", NULL, NULL, "--address: expected");
	expect_refusal("10.0.0.5/8", "10.0.0.1,10.0.0.2", NULL, "one IPv4");
	expect_refusal("10.0.0.5/8", "2=10.0.0.1", NULL, "NIC 2 has no fixed");
}

static void
a_copy_inherits_only_what_it_can_reach(void **state)
{
	static const char *const cases[][3] = {
		/* address, its own gateway, the result */
		{ "192.0.2.31/24,fd00::2/64", NULL, "192.0.2.1,fe80::1" },
		{ "192.0.2.31/24", "192.0.2.9", "192.0.2.9" },
		{ "10.0.0.5/8,2=192.0.2.31/24", NULL, "2=192.0.2.1" },
		{ "203.0.113.7/32", NULL, "192.0.2.1" },
		{ "203.0.113.7/24", NULL, "" },
		{ NULL, NULL, "" },
	};
	char list[NETSPEC_LIST];
	struct netspec n;

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
		assert_int_equal(netspec_read(&n, cases[i][0], cases[i][1],
				     NULL, NULL),
		    0);
		netspec_inherit(&n, "junk,192.0.2.1,fe80::1", "x 192.0.2.53");
		assert_string_equal(netspec_gateways(list, &n), cases[i][2]);
		assert_string_equal(netspec_dns(list, &n), "192.0.2.53");
		assert_int_equal(netspec_unrouted(&n),
		    i == 4 ? NETSPEC_V4 : NETSPEC_FAMILIES);
	}
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(spellings_of_an_address),
		cmocka_unit_test(errors_name_option_and_cause),
		cmocka_unit_test(gateway_and_name_servers),
		cmocka_unit_test(numbering_stays_in_the_subnet),
		cmocka_unit_test(several_nics_survive_as_task_arguments),
		cmocka_unit_test(contradictions_are_refused),
		cmocka_unit_test(a_copy_inherits_only_what_it_can_reach),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
