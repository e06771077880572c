/* h1 is dead, and the journal has its report, in which db may be migrating. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "core/model/lastreport.h"
#include "core/model/notice.h"
#include "tests/lib/world.h"

static struct world w;

static const struct host *
h1(void)
{
	return model_host(w.model, 1);
}

static int
set_up(void **state)
{
	(void)state;
	world_init(&w, 1, 2);
	notice_follow(w.model);
	world_def(&w, 0, "db");
	return 0;
}

static int
tear_down(void **state)
{
	(void)state;
	world_free(&w);
	return 0;
}

static void
recall(bool is_final)
{
	world_send(&w, 0);
	world_link(&w, 1, LINK_DOWN, "no route");
	lastreport_recall(w.model, 1,
	    &(struct lastreport){ { &w.obs[1], .wall_ms = 1 }, is_final });
	world_pass(&w, 1);
}

static void
add_dom(uint32_t host, const char *name, unsigned flags)
{
	struct obs_dom *d = world_dom(&w, host, 3, 1, name);

	d->flags = flags;
	d->reason = (flags & DOM_SHUTDOWN) != 0 ? REASON_SUSPEND : REASON_NONE;
	d->cpu_ns = 0;
}

static const struct vm_copy *
copy_on_h1(void)
{
	const struct uuid uuid = world_uuid(1);
	const struct vm *vm = model_find_vm(w.model, 0, &uuid, "db");

	return vm != NULL ? vm_copy_on(vm, 1) : NULL;
}

static void
a_fresh_report_is_not_complete_though_a_guard_once_ran(void **state)
{
	(void)state;
	notice_apply(w.model,
	    &(struct notice){
		NOTICE_GUARD_FILE, 0, "", "", NOTICE_LASTING_MS });
	recall(false);
	assert_false(lastreport_is_complete(w.model, h1()));
	assert_false(lastreport_is_final(w.model, h1()));
}

static void
a_final_report_is_complete(void **state)
{
	(void)state;
	recall(true);
	assert_true(lastreport_is_complete(w.model, h1()));
}

static void
a_report_is_final_only_while_another_host_answers(void **state)
{
	(void)state;
	world_send(&w, 0);
	world_send(&w, 1);
	assert_false(lastreport_is_final(w.model, h1()));
	world_link(&w, 1, LINK_DOWN, "no route");
	assert_true(lastreport_is_final(w.model, h1()));
	world_link(&w, 0, LINK_DOWN, "no route");
	assert_false(lastreport_is_final(w.model, h1()));
}

static void
a_vm_in_transit_that_no_other_host_has_ran_there(void **state)
{
	static const struct {
		const char *name;
		unsigned flags;
	} moments[] = { { "db--incoming", DOM_PAUSED }, { "db", DOM_PAUSED },
		{ "db", DOM_SHUTDOWN } };

	for (size_t i = 0; i < sizeof moments / sizeof *moments; i++) {
		add_dom(1, moments[i].name, moments[i].flags);
		recall(false);
		assert_non_null(copy_on_h1());
		assert_int_equal(copy_on_h1()->role, COPY_PLAIN);
		assert_int_equal(copy_on_h1()->flags, DOM_BLOCKED);
		tear_down(state);
		set_up(state);
	}
}

static void
a_vm_that_was_handed_over_has_left(void **state)
{
	(void)state;
	add_dom(1, "db--migratedaway", DOM_SHUTDOWN);
	recall(false);
	assert_null(copy_on_h1());
}

static void
a_vm_that_runs_on_the_source_has_stayed(void **state)
{
	(void)state;
	add_dom(0, "db", DOM_BLOCKED);
	add_dom(1, "db--incoming", DOM_PAUSED);
	recall(false);
	assert_null(copy_on_h1());
}

static void
a_migration_that_the_death_has_cut_stays_one(void **state)
{
	(void)state;
	add_dom(0, "db", DOM_SHUTDOWN);
	add_dom(1, "db--incoming", DOM_PAUSED);
	recall(false);
	assert_non_null(copy_on_h1());
	assert_int_equal(copy_on_h1()->role, COPY_INCOMING);
}

#define TEST(f) cmocka_unit_test_setup_teardown(f, set_up, tear_down)

int
main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(a_fresh_report_is_not_complete_though_a_guard_once_ran),
		TEST(a_final_report_is_complete),
		TEST(a_report_is_final_only_while_another_host_answers),
		TEST(a_vm_in_transit_that_no_other_host_has_ran_there),
		TEST(a_vm_that_was_handed_over_has_left),
		TEST(a_vm_that_runs_on_the_source_has_stayed),
		TEST(a_migration_that_the_death_has_cut_stays_one),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
