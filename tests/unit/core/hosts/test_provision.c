/* The rewriting of interfaces(5), and the sizes of a new thin pool. */
#include <inttypes.h>
#include <stdio.h>

#include "core/hosts/ifupdown.h"
#include "core/hosts/thinpool.h"
#include "tests/lib/unit.h"

#define PORT "iface eth1 inet manual\n\nauto br\n"
#define OPTIONS                                                                \
	"\tbridge_ports eth1\n\tbridge_hw eth1\n\tbridge_stp "                 \
	"off\n\tbridge_fd 0\n"

static void
test_plain_stanzas_move(void **state)
{
	static const char *const v[][2] = {
		{ "# eth1\nallow-hotplug eth1\niface eth1 inet dhcp\niface "
		  "eth1 inet6 auto",
		    "# eth1\n" PORT "iface br inet dhcp\n" OPTIONS
		    "iface br inet6 auto\n" },
		{ "auto lo eth1 eth10\niface eth1 inet static\n address a\n"
		  "iface eth10 inet manual\n mtu 9000\n",
		    "auto lo\nauto eth10\n" PORT
		    "iface br inet static\n" OPTIONS
		    " address a\niface eth10 inet manual\n mtu 9000\n" },
	};
	struct buf out;

	(void)state;
	for (size_t i = 0; i < sizeof v / sizeof *v; i++) {
		buf_init(&out, IFUPDOWN_MAX);
		assert_int_equal(ifupdown_add_bridge(&out, v[i][0], "eth1",
				     "br", NULL),
		    0);
		assert_string_equal(out.p, v[i][1]);
		buf_free(&out);
	}
}

static void
test_anything_else_is_refused(void **state)
{
	static const char *const more[] = { " up ip route add x", " mtu 9000",
		" address a \\\n b", "auto eth1:0", "iface eth1.5 inet dhcp",
		"iface eth1 inet6 manual", "iface eth1 inet6 static inherits x",
		"iface bond0 inet dhcp\n bond-slaves eth1", "mapping eth1",
		"iface br inet manual", "allow-ovs eth1" };
	char text[200];
	struct buf out;

	(void)state;
	buf_init(&out, IFUPDOWN_MAX);
	for (size_t i = 0; i < sizeof more / sizeof *more; i++) {
		snprintf(text, sizeof text, "iface eth1 inet static\n%s\n",
		    more[i]);
		if (ifupdown_add_bridge(&out, text, "eth1", "br", NULL) == 0)
			fail_msg("accepted: %s", more[i]);
	}
	assert_int_equal(ifupdown_add_bridge(&out, "auto eth1\n", "eth1", "br",
			     NULL),
	    -1);
	buf_free(&out);
}

/* From 1 GiB to 1 PiB. lvmthin(7) allows 15.8 GiB of metadata. */
static void
test_pool_fits_and_has_ample_metadata(void **state)
{
	struct server s = { .goal = { .group = "vg", .pool = "pool" } };
	struct arena mem = { NULL };
	struct thinpool p;
	char text[200];

	(void)state;
	for (int64_t kb = 1 << 20; kb <= INT64_C(1) << 40; kb += kb / 3) {
		snprintf(text, sizeof text,
		    "machine\tboot\tx\ngroup\tvg\tid\nfree\tvg\t%" PRId64
		    "\nsurveyed\n",
		    kb);
		assert_int_equal(server_read(&s, &mem, text, NULL), 0);
		assert_int_equal(thinpool_lay_out(&p, &s, NULL), 0);
		assert_in_range(p.data_kb + 2 * p.metadata_kb, kb / 10 * 8, kb);
		assert_in_range(p.metadata_kb,
		    3 * (p.data_kb / p.chunk_kb) * 64 / 1024, 15 << 20);
	}
	arena_free(&mem);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_plain_stanzas_move),
		cmocka_unit_test(test_anything_else_is_refused),
		cmocka_unit_test(test_pool_fits_and_has_ample_metadata),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
