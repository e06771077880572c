/* Jobs on a VM with much memory, which Xen takes minutes to free. */
#include <string.h>

#include "tests/lib/jobrig.h"
#include "tests/lib/unit.h"

enum { MINUTE = 60000, GIB_KB = 1024 * 1024 };
enum { MIGRATE, UNPAUSE, NEXT };

static struct jobrig g;
static struct obs_dom *old;
static uint64_t id;

static int
begin(void **state)
{
	(void)state;
	jobrig_init(&g);
	old = world_dom(&g.w, 0, 7, 1, "web1");
	old->mem_kb = 256 * GIB_KB;
	jobrig_pass(&g, 2000);
	return 0;
}

static int
end(void **state)
{
	(void)state;
	jobrig_free(&g);
	return 0;
}

static enum step_state
state_of(size_t step)
{
	return jobrig_job(&g, id)->steps[step].state;
}

/* Until the target has the guest. The last step needs the source's memory. */
static struct obs_dom *
send_guest(void)
{
	struct obs_dom *new;
	struct request r;
	struct plan p;

	plan_init(&p);
	jobrig_request(&r, REQ_MIGRATE, 0, 1, 7);
	r.flags = REQUEST_PAUSED;
	plan_add(&p, &r, NULL);
	jobrig_request(&r, REQ_UNPAUSE, 1, 1, REQUEST_LATER_DOMID);
	plan_after(&p, plan_add(&p, &r, NULL), MIGRATE);
	jobrig_request(&r, REQ_START, 0, 2, REQUEST_NO_DOMID);
	plan_after(&p, plan_add(&p, &r, NULL), UNPAUSE);
	id = jobs_add(g.jobs, &p, "alice", g.w.now, g.wall_ms);
	plan_free(&p);
	jobrig_turn(&g);
	jobrig_news(&g, RUN_STARTED, 0, NULL);
	old->name = "web1--migratedaway";
	old->flags = DOM_SHUTDOWN;
	old->reason = REASON_SUSPEND;
	new = world_dom(&g.w, 1, 3, 1, "web1");
	new->flags = DOM_PAUSED;
	jobrig_pass(&g, 5000);
	return new;
}

static void
destroy_old(void)
{
	old->name = NULL;
	old->flags |= DOM_PAUSED;
}

static void
the_guest_runs_while_its_old_memory_is_freed(void **state)
{
	struct obs_dom *new = send_guest();
	char migration[sizeof g.run];

	(void)state;
	memcpy(migration, g.run, sizeof migration);
	assert_int_equal(state_of(UNPAUSE), STEP_WAITING);
	destroy_old();
	jobrig_pass(&g, 1000);
	assert_string_equal(g.argv, "xl unpause 3");
	new->flags = DOM_BLOCKED;
	jobrig_news(&g, RUN_STARTED, 0, NULL);
	jobrig_news(&g, RUN_ENDED, 0, NULL);
	jobrig_pass(&g, MINUTE);
	assert_int_equal(state_of(MIGRATE), STEP_RUNNING);
	assert_int_equal(state_of(UNPAUSE), STEP_DONE);
	assert_int_equal(state_of(NEXT), STEP_WAITING);

	world_undom(&g.w, 0, 7);
	memcpy(g.run, migration, sizeof migration);
	g.run_host = 0;
	jobrig_news(&g, RUN_ENDED, 0, NULL);
	jobrig_pass(&g, 3000);
	assert_string_equal(jobrig_job(&g, id)->steps[MIGRATE].outcome,
	    "web1 has left h0");
	assert_int_equal(state_of(NEXT), STEP_RUNNING);
}

static void
stays_paused(void)
{
	jobrig_pass(&g, 10000);
	assert_int_equal(state_of(UNPAUSE), STEP_WAITING);
}

static void
a_source_that_is_not_suspended_proves_nothing(void **state)
{
	(void)state;
	send_guest();
	destroy_old();
	old->flags = DOM_PAUSED;
	old->reason = REASON_NONE;
	stays_paused();
}

static void
an_unreachable_source_proves_nothing(void **state)
{
	(void)state;
	send_guest();
	destroy_old();
	world_send(&g.w, 0);
	world_link(&g.w, 0, LINK_DOWN, "cut");
	stays_paused();
}

static void
an_incoming_domain_is_not_unpaused(void **state)
{
	(void)state;
	send_guest()->name = "web1--incoming";
	world_send(&g.w, 1);
	destroy_old();
	stays_paused();
}

static void
a_third_copy_prevents_it(void **state)
{
	(void)state;
	send_guest();
	destroy_old();
	world_dom(&g.w, 0, 9, 1, "web1");
	stays_paused();
}

static void
a_kill_gets_time_for_its_memory_and_no_more(void **state)
{
	(void)state;
	id = jobrig_add(&g, REQ_DESTROY, 0, 1, 7);
	jobrig_turn(&g);
	jobrig_news(&g, RUN_STARTED, 0, NULL);
	old->mem_kb = GIB_KB;
	jobrig_pass(&g, 5 * MINUTE);
	assert_int_equal(state_of(0), STEP_RUNNING);
	jobrig_pass(&g, MINUTE);
	assert_int_equal(state_of(0), STEP_UNKNOWN);
}

#define TEST(f) cmocka_unit_test_setup_teardown(f, begin, end)

int
main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(the_guest_runs_while_its_old_memory_is_freed),
		TEST(a_source_that_is_not_suspended_proves_nothing),
		TEST(an_unreachable_source_proves_nothing),
		TEST(an_incoming_domain_is_not_unpaused),
		TEST(a_third_copy_prevents_it),
		TEST(a_kill_gets_time_for_its_memory_and_no_more),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
