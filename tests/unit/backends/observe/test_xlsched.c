/* The domains' vCPUs, caps and memory, from xl and xenstore. */
#include <string.h>

#include "backends/observe/xlsched.h"
#include "core/xen/obs.h"
#include "tests/lib/fixture.h"
#include "tests/lib/unit.h"

enum { CPUS = 4 };

static struct xlsched before, now;

static int
teardown(void **state)
{
	(void)state;
	arena_free(&before.mem);
	arena_free(&now.mem);
	return 0;
}

static void
parse(struct xlsched *s, const char *text)
{
	xlsched_parse(s, text, strlen(text), CPUS);
}

/* Of Xen 4.17. */
static void
a_real_host_is_understood(void **state)
{
	struct buf first = fixture_load("load/sched-1.out");
	struct buf second = fixture_load("load/sched-2.out");
	const struct xlsched_dom *d;

	(void)state;
	parse(&before, first.p);
	parse(&now, second.p);
	d = xlsched_find(&now, 2);
	assert_int_equal(d->cap, 25);
	assert_int_equal(d->weight, 256);
	assert_null(d->pins);
	assert_int_equal(d->avail_kb, 41000);
	assert_int_equal(d->total_kb, 70000);
	assert_int_equal(xlsched_find(&now, 3)->nvcpus, 2);
	assert_int_equal(xlsched_find(&now, 3)->total_kb, OBS_UNKNOWN);
	assert_int_equal(xlsched_busiest_pm(&now, &before, 2), 204);
	assert_int_equal(xlsched_busiest_pm(&now, &before, 3), 27);
	buf_free(&first);
	buf_free(&second);
}

static void
pins_are_those_of_all_vcpus(void **state)
{
	(void)state;
	parse(&now,
	    "my web 1   5  0  1  r--  1.0  0-1 / all\n"
	    "my web 1   5  1  -  --p  0.0  3 / all\n"
	    "db         6  0  1  r--  1.0  0,2 / all\n"
	    "db         6  1  1  r--  1.0  1,3 / 1\n");
	assert_string_equal(xlsched_find(&now, 5)->pins, "0-1,3");
	assert_null(xlsched_find(&now, 6)->pins);
}

static void
an_old_vcpu_has_no_rate(void **state)
{
	(void)state;
	parse(&before, "db 6 0 1 r-- 40000000.0 all / all\nuptime 100.00\n");
	parse(&now, "db 6 0 1 r-- 40000016.0 all / all\nuptime 115.00\n");
	assert_int_equal(xlsched_busiest_pm(&now, &before, 6), OBS_UNKNOWN);
}

static void
a_guest_sets_no_cap(void **state)
{
	(void)state;
	parse(&now,
	    "db 6 0 1 r-- 1.0 all / all\n"
	    "/local/domain/7/data/x = \" 6 256 10\n");
	assert_int_equal(xlsched_find(&now, 6)->cap, OBS_UNKNOWN);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_real_host_is_understood),
		cmocka_unit_test(pins_are_those_of_all_vcpus),
		cmocka_unit_test(an_old_vcpu_has_no_rate),
		cmocka_unit_test(a_guest_sets_no_cap),
	};

	return cmocka_run_group_tests(tests, NULL, teardown);
}
