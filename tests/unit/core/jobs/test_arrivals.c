/* VMs that come to a host while it is being emptied. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "core/base/mem.h"
#include "core/planner/replan.h"
#include "tests/lib/jobrig.h"

static int
setup(void **state)
{
	static struct jobrig g;

	jobrig_init_hosts(&g, 3);
	*state = &g;
	return 0;
}

static void
evacuate_h1(struct goal *goal)
{
	static const char *const words[] = { "evacuate", "h1" };

	assert_int_equal(goal_parse(goal, words, 2, NULL), 0);
}

static void
begin_migration(struct jobrig *g)
{
	world_dom(&g->w, 0, 7, 1, "web1");
	world_dom(&g->w, 1, 8, 1, "web1--incoming")->flags = DOM_PAUSED;
	jobrig_pass(g, 1000);
}

static void
test_plan_names_incoming_vm(void **state)
{
	struct jobrig *g = *state;
	struct replan r = { .cluster = 0 };
	struct goal goal;
	struct plan p;

	begin_migration(g);
	evacuate_h1(&goal);
	assert_int_equal(replan_begin(&r, &goal, NULL, g->w.model, NULL), 0);
	replan_solve(&r);
	plan_init(&p);
	goal_entitle(&p, &r.goal, &r.reorg, &r.fleet, &r.want);
	assert_string_equal(p.title, "evacuate h1, but web1 stays on h1");
	assert_true(p.partly);
	assert_int_equal(r.reorg.n, 0);
	assert_int_equal(replan_holds(&r, g->w.model, NULL), 0);
	plan_free(&p);
	replan_free(&r);
}

/* Its only step ends web2, and is under way on return. */
static uint64_t
begin_evacuation_by(struct jobrig *g, enum request_op op)
{
	struct request r;
	struct goal goal;
	struct plan p;
	uint64_t id;

	world_dom(&g->w, 1, 5, 2, "web2");
	jobrig_pass(g, 1000);
	plan_init(&p);
	evacuate_h1(&goal);
	p.goal = goal_copy(&goal);
	goal_free(&goal);
	p.title = x_strdup("evacuate h1");
	jobrig_request(&r, op, 1, 2, 5);
	plan_add(&p, &r, NULL);
	id = jobs_add(g->jobs, &p, "alice", g->w.now, g->wall_ms);
	plan_free(&p);
	jobrig_turn(g);
	jobrig_news(g, RUN_STARTED, 0, NULL);
	return id;
}

static uint64_t
begin_evacuation(struct jobrig *g)
{
	return begin_evacuation_by(g, REQ_DESTROY);
}

static const struct job *
end_evacuation(struct jobrig *g, uint64_t id)
{
	world_undom(&g->w, 1, 5);
	jobrig_news(g, RUN_ENDED, 0, NULL);
	jobrig_pass(g, 3000);
	return jobrig_job(g, id);
}

static void
test_empty_host_is_done_for_good(void **state)
{
	struct jobrig *g = *state;
	const struct job *job = end_evacuation(g, begin_evacuation(g));

	assert_int_equal(job->state, JOB_DONE);
	assert_string_equal(job->outcome, "evacuate h1: h1 is empty");
	begin_migration(g);
	assert_int_equal(job->state, JOB_DONE);
}

/* On a busy host, xl takes long to clear a stopped domain away. */
static void
test_stopped_domain_is_waited_for(void **state)
{
	struct jobrig *g = *state;
	uint64_t id = begin_evacuation_by(g, REQ_SHUTDOWN);
	struct obs_dom *d;

	jobrig_news(g, RUN_ENDED, 0, NULL);
	world_undom(&g->w, 1, 5);
	d = world_dom(&g->w, 1, 5, 2, "web2");
	d->flags = DOM_SHUTDOWN;
	d->reason = REASON_POWEROFF;
	jobrig_pass(g, 30000);
	world_undom(&g->w, 1, 5);
	jobrig_pass(g, 3000);
	assert_string_equal(jobrig_job(g, id)->outcome,
	    "evacuate h1: h1 is empty");
}

static void
test_incoming_vm_fails_it(void **state)
{
	struct jobrig *g = *state;
	uint64_t id = begin_evacuation(g);
	const struct job *job;

	begin_migration(g);
	job = end_evacuation(g, id);
	assert_int_equal(job->state, JOB_FAILED);
	assert_string_equal(job->outcome,
	    "evacuate h1: h1 is not empty: it has web1");
	world_undom(&g->w, 1, 8);
	jobrig_pass(g, 2000);
	assert_int_equal(job->state, JOB_FAILED);
}

static void
test_start_without_domain_fails_it(void **state)
{
	struct jobrig *g = *state;
	const struct job *job;

	jobrig_add(g, REQ_START, 1, 1, REQUEST_NO_DOMID);
	jobrig_turn(g);
	jobrig_news(g, RUN_STARTED, 0, NULL);
	job = end_evacuation(g, begin_evacuation(g));
	assert_int_equal(job->state, JOB_FAILED);
	assert_non_null(strstr(job->outcome, "web1 is on its way to h1"));
}

static const struct job *
start_around_mark(struct jobrig *g, int64_t mark_after_ms)
{
	uint64_t id = jobrig_add(g, REQ_START, 1, 1, REQUEST_NO_DOMID);

	model_maintain(g->w.model,
	    &(struct maintenance_record){ .cluster = g->w.conf.clusters[0].name,
		.host = "h1",
		.who = "bob",
		.since_ms = g->wall_ms + mark_after_ms });
	jobrig_turn(g);
	return jobrig_job(g, id);
}

static void
test_queued_start_is_stopped(void **state)
{
	const struct job *job = start_around_mark(*state, 1);

	assert_int_equal(job->state, JOB_FAILED);
	assert_non_null(strstr(job->outcome, "h1 went into maintenance"));
}

/* The operator was warned, and chose that host. */
static void
test_later_start_goes_ahead(void **state)
{
	assert_int_equal(start_around_mark(*state, -1)->steps[0].state,
	    STEP_RUNNING);
}

#define TEST(f) cmocka_unit_test_setup_teardown(f, setup, jobrig_teardown)

int
main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(test_plan_names_incoming_vm),
		TEST(test_empty_host_is_done_for_good),
		TEST(test_stopped_domain_is_waited_for),
		TEST(test_incoming_vm_fails_it),
		TEST(test_start_without_domain_fails_it),
		TEST(test_queued_start_is_stopped),
		TEST(test_later_start_goes_ahead),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
