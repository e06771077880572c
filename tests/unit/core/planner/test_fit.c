/* How many more VMs there is room for, and what is otherwise when something is
 * supposed. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "core/planner/fit.h"
#include "core/planner/outlook.h"
#include "core/model/room.h"
#include "core/planner/suppose.h"
#include "core/planner/survive.h"
#include "tests/lib/fleetcase.h"

#define GIB (INT64_C(1) << 20)

static void
given(struct fleetcase *c, const char *text)
{
	struct err err = { .msg = "" };

	if (fleetcase_read(c, text, &err) != 0)
		fail_msg("%s", err.msg);
}

static void
supposing(struct fleetcase *c, const char *what)
{
	struct err err = { .msg = "" };

	if (suppose(&c->f, what, &err) != 0)
		fail_msg("%s: %s", what, err.msg);
}

static struct fleet_vm *
vm(struct fleetcase *c, const char *name)
{
	return &c->f.vms[fleet_find_vm(&c->f, name)];
}

static struct fleet_host *
host(struct fleetcase *c, const char *name)
{
	return &c->f.hosts[fleet_find_host(&c->f, name)];
}

static uint32_t
fitting(const struct fleetcase *c, int64_t kb)
{
	struct fit fit;

	fit_count(&fit, &c->f, kb, 1, 0);
	return fit.n;
}

static void
xen_needs_some_for_itself(void **state)
{
	struct fleetcase c;

	(void)state;
	given(&c, "host a 8G:\nplan balance\n");
	assert_int_equal(fitting(&c, 4 * GIB), 1);
	assert_int_equal(fitting(&c, 4 * GIB - GIB / 16), 2);
	fleetcase_free(&c);
}

static void
what_is_started_takes_room(void **state)
{
	struct outlook v[2];
	struct fleetcase c;
	struct err err;

	(void)state;
	given(&c, "host a 8G: x 5G\nhost b 8G:\noff: y 5G, z 9G\n"
	    "unwanted: y\nplan balance\n");
	assert_int_equal(fitting(&c, 6 * GIB), 1);
	outlook_each(&c.f, v, false);
	assert_int_equal(v[0].restart, 1);
	supposing(&c, "start y");
	assert_int_equal(fitting(&c, 6 * GIB), 0);
	outlook_each(&c.f, v, false);
	assert_int_equal(v[0].lost, 1);
	assert_int_equal(v[1].lost, 1);
	/* It runs already. */
	supposing(&c, "start x");
	assert_int_equal(vm(&c, "x")->at, 0);
	assert_int_equal(suppose(&c.f, "start z", &err), -1);
	assert_string_equal(err.msg, "no host has capacity for z");
	fleetcase_free(&c);
}

/* But one for which a rule says it stays so. */
static void
priority_makes_expendable(void **state)
{
	struct fleetcase c;

	(void)state;
	given(&c, "host a 8G: x 1G, y 1G\nplan balance\n");
	vm(&c, "x")->by_priority = true;
	supposing(&c, "priority x 7");
	supposing(&c, "priority y 7");
	assert_true(vm(&c, "x")->expendable);
	assert_false(vm(&c, "y")->expendable);
	supposing(&c, "priority x 6");
	assert_false(vm(&c, "x")->expendable);
	fleetcase_free(&c);
}

static void
rules_are_otherwise(void **state)
{
	struct survival s;
	struct fleetcase c;
	struct err err;

	(void)state;
	given(&c, "host a 8G: x 1G, y 1G\nhost b 8G:\nhost c 8G:\n"
	    "prefer b: x\nplan balance\n");
	supposing(&c, "home x c");
	assert_int_equal(fleet_home(vm(&c, "x")), 2);
	assert_int_equal(vm(&c, "x")->prefer[1], 1);
	supposing(&c, "home y b");
	assert_int_equal(fleet_home(vm(&c, "y")), 1);
	supposing(&c, "forbid x b");
	supposing(&c, "forbid x c");
	survive_any(&s, &c.f, 1);
	assert_int_equal(s.verdict, SURVIVE_NO);
	supposing(&c, "expendable x yes");
	survive_any(&s, &c.f, 1);
	assert_int_equal(s.verdict, SURVIVE_YES);
	supposing(&c, "expendable x no");
	supposing(&c, "allow x b");
	survive_any(&s, &c.f, 1);
	assert_int_equal(s.verdict, SURVIVE_YES);
	supposing(&c, "add d 8GiB 4");
	assert_int_equal(fleet_home(vm(&c, "x")), 2);
	supposing(&c, "tolerate_failures 2");
	assert_int_equal(c.f.failures, 2);
	assert_int_equal(suppose(&c.f, "home x nowhere", &err), -1);
	assert_int_equal(suppose(&c.f, "expendable x perhaps", &err), -1);
	assert_int_equal(suppose(&c.f, "tolerate_failures 9", &err), -1);
	fleetcase_free(&c);
}

static void
sizes_are_those_that_people_know(void **state)
{
	struct fleetcase c;

	(void)state;
	given(&c, "host a 6G vcpus=16: x 1G/2G\nhost b 7G:\nplan balance\n");
	host(&c, "a")->own_kb = 2 * GIB;
	host(&c, "b")->own_kb = GIB;
	supposing(&c, "add c 9GiB 4");
	supposing(&c, "memory a 32GiB");
	supposing(&c, "memory x 4GiB");
	assert_true(host(&c, "a")->mem_kb == 30 * GIB);
	assert_true(host(&c, "c")->mem_kb == 7 * GIB);
	assert_int_equal(host(&c, "c")->vcpus_max, 8);
	assert_true(vm(&c, "x")->mem_kb ==
	    room_needed_kb(VM_TYPE_UNKNOWN, 4 * GIB, 0, 1));
	assert_true(vm(&c, "x")->start_kb == vm(&c, "x")->mem_kb);
	fleetcase_free(&c);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(xen_needs_some_for_itself),
		cmocka_unit_test(what_is_started_takes_room),
		cmocka_unit_test(priority_makes_expendable),
		cmocka_unit_test(rules_are_otherwise),
		cmocka_unit_test(sizes_are_those_that_people_know),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
