/* Deaths of hosts before they happen; small clusters that everybody can check by
 * hand. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "core/planner/outlook.h"
#include "core/planner/survive.h"
#include "tests/lib/fleetcase.h"

static void
given(struct fleetcase *c, const char *text)
{
	struct err err = { .msg = "" };

	if (fleetcase_read(c, text, &err) != 0)
		fail_msg("%s", err.msg);
}

static void
each_says_who_is_lost(void **state)
{
	struct outlook v[3];
	struct fleetcase c;
	uint32_t worst;

	(void)state;
	given(&c, "host cs1 16G: db 10G, dns 1G\n"
	    "host cs2 16G: web 8G\n"
	    "host cs3 7G: test 1G\n"
	    "priority 1: db\nplan balance\n");
	worst = outlook_each(&c.f, v, false);
	assert_int_equal(worst, 0);
	assert_int_equal(v[0].restart, 1);
	assert_int_equal(v[0].lost, 1);
	assert_string_equal(c.f.vms[v[0].first].name, "db");
	assert_int_equal(v[1].lost, 1);
	assert_int_equal(v[2].restart, 1);
	assert_int_equal(v[2].lost, 0);
	assert_int_equal(v[2].first, FLEET_NONE);
	fleetcase_free(&c);
}

static void
room_is_made(void **state)
{
	struct outlook v[3];
	struct fleetcase c;

	(void)state;
	/* db needs 8: cs2 and cs3 have 5 each, until one takes the other's. */
	given(&c, "host cs1 16G: db 8G\n"
	    "host cs2 8G: a 3G\n"
	    "host cs3 8G: b 3G\n"
	    "plan balance\n");
	outlook_each(&c.f, v, false);
	assert_int_equal(v[0].restart, 0);
	assert_int_equal(v[0].wait, 1);
	assert_int_equal(v[0].stopped, 0);
	fleetcase_free(&c);
	given(&c, "host cs1 16G: db 8G\n"
	    "host cs2 8G: test 3G\n"
	    "priority 1: db\npriority 9: test\nexpendable: test\n"
	    "plan balance\n");
	outlook_each(&c.f, v, false);
	assert_int_equal(v[0].wait, 1);
	assert_int_equal(v[0].stopped, 1);
	fleetcase_free(&c);
}

/* One after the other is not enough, and not all of them may be stopped. */
static void
several_make_room(void **state)
{
	static const char *const clusters[] = {
		"host cs1 16G: db 4G 4cpu\n"
		"host cs2 16G vcpus=6: web 1G 2cpu, test 1G 2cpu, demo 1G 2cpu\n",
		"host cs1 16G: db 10G\n"
		"host cs2 18G: test 2G, web 4G, mail 4G, demo 8G\n",
	};

	(void)state;
	for (size_t i = 0; i < sizeof clusters / sizeof *clusters; i++) {
		struct outlook v[2];
		struct fleetcase c;
		char text[400];

		snprintf(text, sizeof text, "%spriority 1: db\n"
		    "priority 9: test, demo\nexpendable: test, demo\n"
		    "plan balance\n", clusters[i]);
		given(&c, text);
		outlook_each(&c.f, v, false);
		assert_int_equal(v[0].lost, 0);
		assert_int_equal(v[0].wait, 1);
		assert_int_equal(v[0].stopped, 2);
		fleetcase_free(&c);
	}
}

static void
any(const char *text, unsigned failures, enum survive_verdict verdict,
    const char *first, const char *second)
{
	struct survival s;
	struct fleetcase c;

	given(&c, text);
	survive_any(&s, &c.f, failures);
	assert_int_equal(s.verdict, verdict);
	if (first != NULL)
		assert_string_equal(c.f.hosts[s.hosts[0]].name, first);
	if (second != NULL)
		assert_string_equal(c.f.hosts[s.hosts[1]].name, second);
	fleetcase_free(&c);
}

static void
packing_is_exact(void **state)
{
	(void)state;
	/* 4+3 and 5+2 fill both; the largest first, each where most is free,
	 * would put 5 and 4 apart and end with 3 and 2 the wrong way round. */
	any("host a 20G: v5 5G, v4 4G, v3 3G, v2 2G\n"
	    "host b 7G:\nhost c 7G:\nplan balance\n", 1, SURVIVE_YES, NULL,
	    NULL);
	any("host a 20G: v5 5G, v4 4G, v3 4G\n"
	    "host b 7G:\nhost c 7G:\nplan balance\n", 1, SURVIVE_NO, "a",
	    NULL);
	any("host a 8G: x 4G\nhost b 8G: y 4G\nhost c 8G: z 4G\n"
	    "plan balance\n", 1, SURVIVE_YES, NULL, NULL);
	any("host a 8G: x 4G\nhost b 8G: y 4G\nhost c 8G: z 4G\n"
	    "plan balance\n", 2, SURVIVE_NO, "a", "b");
	/* What had its memory reduced starts with all of it. */
	any("host a 8G: x 2G/4G\nhost b 8G: y 5G\nplan balance\n", 1,
	    SURVIVE_NO, "a", NULL);
	/* What is expendable need not survive. */
	any("host a 8G: x 8G\nhost b 8G: y 8G\nexpendable: x, y\n"
	    "plan balance\n", 1, SURVIVE_YES, NULL, NULL);
}

/* Who has died already needs a place, too. */
static void
the_dead_count(void **state)
{
	(void)state;
	any("host a 8G: x 4G\nhost b 8G:\nhost c 8G down: z 4G\n"
	    "plan balance\n", 1, SURVIVE_YES, NULL, NULL);
	any("host a 8G: x 4G\nhost b 8G:\nhost c 8G down: z 5G\n"
	    "plan balance\n", 1, SURVIVE_NO, "a", NULL);
	any("host a 8G: x 4G\nhost b 8G:\nhost c 8G down: z 5G\n"
	    "expendable: z\nplan balance\n", 1, SURVIVE_YES, NULL, NULL);
}

static void
expendable_ones_are_named(void **state)
{
	static const struct {
		const char *fleet;
		unsigned failures;
		const char *says;
	} v[] = {
		{ "host a 8G: x 4G\nhost b 8G:\nplan balance\n", 1,
		    "Any host can fail: all of its VMs fit elsewhere." },
		{ "host a 8G: x 4G, y 8G\nhost b 8G:\nexpendable: y\n"
		    "plan balance\n", 1, "Any host can fail: all of its VMs "
		    "that are not expendable fit elsewhere." },
		{ "host a 8G: x 4G\nhost b 8G:\noff: y 8G\nexpendable: y\n"
		    "plan balance\n", 1,
		    "Any host can fail: all of its VMs fit elsewhere." },
		{ "host a 8G: x 1G\nhost b 8G: y 1G\nhost c 8G:\n"
		    "expendable: y\nplan balance\n", 2, "Any 2 hosts can fail "
		    "at once: all of their VMs that are not expendable fit "
		    "elsewhere." },
	};

	(void)state;
	for (size_t i = 0; i < sizeof v / sizeof v[0]; i++) {
		struct survival s;
		struct fleetcase c;
		char text[200];

		given(&c, v[i].fleet);
		survive_any(&s, &c.f, v[i].failures);
		survive_text(text, sizeof text, &s, v[i].failures);
		assert_string_equal(text, v[i].says);
		fleetcase_free(&c);
	}
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_says_who_is_lost),
		cmocka_unit_test(room_is_made),
		cmocka_unit_test(several_make_room),
		cmocka_unit_test(packing_is_exact),
		cmocka_unit_test(the_dead_count),
		cmocka_unit_test(expendable_ones_are_named),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
