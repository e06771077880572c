/* Whether a host's list of domains lacks a VM that reboots. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "backends/os/monitors.h"

static const struct obs_dom doms[] = {
	{ .name = "Domain-0" }, { .name = NULL }, { .name = "web1" },
	{ .name = "a.log" },
};

static bool
is_whole(const struct monitors *m, const struct obs_dom *v, size_t n)
{
	struct arena a = { 0 };
	bool is = monitors_none(monitors_rebooting(m, v, n, &a));

	arena_free(&a);
	return is;
}

/* With one xl that writes there. */
static bool
whole(const char *output)
{
	struct monitors m;
	bool is;

	monitors_init(&m);
	monitors_add(&m, "/var/log/xen/xl-web1.log", 24);
	monitors_add(&m, output, strlen(output));
	assert_false(is_whole(&m, doms, 4)); /* nobody said: all */
	m.all = true;
	is = is_whole(&m, doms, 4);
	monitors_free(&m);
	return is;
}

static void
each_has_its_domain(void **state)
{
	(void)state;
	assert_true(whole("/var/log/xen/xl-a.log.log.1"));
	assert_true(whole("/var/log/xen/xl-a.log.log"));
	assert_true(whole("/var/log/xen/xldevd.log"));
	assert_false(whole("/var/log/xen/xl-web2--incoming.log"));
	assert_false(whole("/var/log/xen/xl-web.log"));
	assert_false(whole("/var/log/xen/xl-web11.log"));
}

static void
one_that_came_by_migration(void **state)
{
	struct monitors m;

	(void)state;
	monitors_init(&m);
	m.all = true;
	monitors_add(&m, "/var/log/xen/xl-web1--incoming.log", 34);
	assert_true(is_whole(&m, doms, 4));
	assert_false(is_whole(&m, doms, 2)); /* it reboots */
	monitors_free(&m);
}

/* One VM was renamed and its name given to another one: one of the two reboots, and
 * the other one's domain is not its. */
static void
a_name_that_was_used_again(void **state)
{
	static const struct obs_dom both[] = {
		{ .name = "web1" }, { .name = "web1" },
	};
	struct monitors m;

	(void)state;
	monitors_init(&m);
	m.all = true;
	monitors_add(&m, "/var/log/xen/xl-web1.log.1", 26);
	monitors_add(&m, "/var/log/xen/xl-web1.log", 24);
	assert_false(is_whole(&m, doms, 4));
	assert_true(is_whole(&m, both, 2));
	monitors_free(&m);
}

static void
what_is_not_understood_may_be_one(void **state)
{
	static const char *const outputs[] = { "", "/", "/dev/pts/0",
		"pipe:[123]", "/var/log/xen/xl-.log", "/var/log/xen/xl-web1",
		".log", "/var/log/xen/xl-web1.log/" };

	(void)state;
	for (size_t i = 0; i < sizeof outputs / sizeof outputs[0]; i++)
		assert_false(whole(outputs[i]));
}

static void
who_reboots(void **state)
{
	struct arena a = { 0 };
	struct monitors m;

	(void)state;
	monitors_init(&m);
	assert_null(monitors_rebooting(&m, doms, 4, &a));
	m.all = true;
	assert_string_equal(monitors_rebooting(&m, doms, 4, &a), "");
	m.other = true; /* it has no name */
	assert_null(monitors_rebooting(&m, doms, 4, &a));
	monitors_add(&m, "/var/log/xen/xl-db1.log", 23);
	monitors_add(&m, "/var/log/xen/xl-web1.log", 24);
	monitors_add(&m, "/var/log/xen/xl-my db.log.1", 27);
	assert_string_equal(monitors_rebooting(&m, doms, 4, &a),
	    "db1/my db/");
	arena_free(&a);
	monitors_free(&m);
}

/* For as long as it runs: its name is free for another one. */
static void
one_that_was_renamed(void **state)
{
	static const struct obs_dom renamed[] = {
		{ .name = "Domain-0", .stubdom_of = -1 },
		{ .domid = 1, .name = "web1", .stubdom_of = -1 },
		{ .domid = 2, .name = "new", .stubdom_of = -1 },
	};
	struct arena a = { 0 };
	struct monitors m;

	(void)state;
	monitors_init(&m);
	m.all = true;
	monitors_add(&m, "/var/log/xen/xl-web1.log", 24);
	monitors_add(&m, "/var/log/xen/xl-old.log", 23);
	assert_null(monitors_rebooting(&m, renamed, 3, &a));
	assert_string_equal(monitors_rebooting(&m, renamed, 2, &a), "old/");
	assert_string_equal(monitors_rebooting(&m, renamed, 1, &a),
	    "web1/old/");
	arena_free(&a);
	monitors_free(&m);
}

static void
no_guests(void **state)
{
	struct monitors m;

	(void)state;
	monitors_init(&m);
	m.all = true;
	assert_true(is_whole(&m, doms, 1));
	monitors_free(&m);
}

/* xendomains did when the host was shut down, and restores them. */
static void
what_was_saved(void **state)
{
	struct arena a = { 0 };
	struct monitors m;

	(void)state;
	monitors_init(&m);
	m.all = true;
	monitors_add_saved(&m, ".", 1);
	monitors_add_saved(&m, "web1", 4);
	monitors_add_saved(&m, "web2", 4);
	monitors_settle(&m, 30);
	assert_string_equal(monitors_rebooting(&m, doms, 4, &a), "web2/");
	m.starting = true;
	monitors_settle(&m, 3600);
	assert_string_equal(monitors_rebooting(&m, doms, 4, &a), "web2/");
	m.starting = false;
	m.saving = true; /* the host is on its way down */
	monitors_settle(&m, 3600);
	assert_string_equal(monitors_rebooting(&m, doms, 4, &a), "web2/");
	m.saving = false; /* it is of no concern to anybody any more */
	monitors_settle(&m, 3600);
	assert_string_equal(monitors_rebooting(&m, doms, 4, &a), "");
	arena_free(&a);
	monitors_free(&m);
}

static void
when_to_look_for_xendomains(void **state)
{
	struct mono now = { 1000 }, next;
	struct monitors m;

	(void)state;
	monitors_init(&m);
	next = monitors_due(&m, 20, now);
	assert_in_range(mono_diff_ms(next, now), 1000, 60000);
	/* From the third minute on its word alone counts: that must be fresh. */
	for (int up = 150; up < 180; up++)
		assert_in_range(mono_diff_ms(monitors_due(&m, up, now), now), 0,
		    (179 - up) * 1000);
	assert_int_equal(monitors_due(&m, 3600, now).ns, MONO_NEVER.ns);
	m.starting = true;
	assert_int_equal(monitors_due(&m, 3600, now).ns, next.ns);
	monitors_free(&m);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_has_its_domain),
		cmocka_unit_test(one_that_came_by_migration),
		cmocka_unit_test(a_name_that_was_used_again),
		cmocka_unit_test(what_is_not_understood_may_be_one),
		cmocka_unit_test(who_reboots),
		cmocka_unit_test(one_that_was_renamed),
		cmocka_unit_test(no_guests),
		cmocka_unit_test(what_was_saved),
		cmocka_unit_test(when_to_look_for_xendomains),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
