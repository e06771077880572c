/* A plan's moves in another order: what follows is worked out anew, and what
 * cannot be is refused with its reason. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "core/planner/reorg_check.h"
#include "tests/lib/fleetcase.h"

static const struct {
	const char *fleet, *before; /* VMs in the order of the plan */
	size_t move;
	bool later;
	const char *after, *says;   /* or why not */
} cases[] = {
	{ "host a 16G: x 2G, y 3G, z 4G\nhost b 16G:\nplan evacuate a",
	    "x y z", 2, false, "x z y", NULL },
	{ "host a 16G: x 2G, y 3G, z 4G\nhost b 16G:\nplan evacuate a",
	    "x y z", 0, true, "y x z", NULL },
	{ "host a 16G: x 2G, y 3G\nhost b 16G:\nplan evacuate a",
	    "x y", 0, false, "x y", "x is already the first" },
	{ "host a 16G: x 2G, y 3G\nhost b 16G:\nplan evacuate a",
	    "x y", 1, true, "x y", "y is already the last" },
	/* x gets the room that y leaves. */
	{ "host a 8G: x 6G\nhost b 8G: y 4G\nhost c 5G:\nplan evacuate a",
	    "y x", 1, false, "y x", "x cannot be earlier: the plan's step 1 (x "
	    "to b) may begin when b lacks 2048 MiB of memory for it" },
	{ "host a 8G: x 1G, y 1G\nhost b 8G:\nhost c 8G:\norder 1: x\n"
	    "order 2: y\nplan down a",
	    "x y", 1, false, "x y", "y cannot be earlier: simultaneous steps "
	    "are ordered by start_order and priority" },
};

static void
check_order(const struct fleet *f, const struct reorg *r, const char *want)
{
	char is[64] = "";

	for (size_t i = 0; i < r->n; i++) {
		strcat(is, i > 0 ? " " : "");
		strcat(is, f->vms[r->v[i].vm].name);
	}
	assert_string_equal(is, want);
}

static void
order_can_be_changed(void **state)
{
	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
		struct err err = { .msg = "" };
		size_t move = cases[i].move;
		struct fleetcase c;
		struct reorg r;
		int rc;

		assert_int_equal(fleetcase_read(&c, cases[i].fleet, &err), 0);
		reorg_solve(&r, &c.f, &c.want);
		check_order(&c.f, &r, cases[i].before);
		rc = reorg_shift(&r, &c.f, &c.want, &move, cases[i].later,
		    &err);
		assert_string_equal(err.msg, cases[i].says != NULL ?
		    cases[i].says : "");
		assert_int_equal(rc, cases[i].says != NULL ? -1 : 0);
		check_order(&c.f, &r, cases[i].after);
		if (reorg_check(&c.f, &c.want, &r, &err) != 0)
			fail_msg("%s", err.msg);
		reorg_free(&r);
		fleetcase_free(&c);
	}
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(order_can_be_changed),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
