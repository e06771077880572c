/* A job takes one VM through its outage first. */
#include <string.h>

#include "core/base/mem.h"
#include "core/jobs/outage.h"
#include "core/planner/goal.h"
#include "tests/lib/jobrig.h"
#include "tests/lib/unit.h"

enum { VMS = 3, STEPS = 3, SHUTDOWN = 0, START = 1, RELEASE = 2 };

static struct job *
new_job(void)
{
	static const enum request_op ops[STEPS] = { REQ_SHUTDOWN, REQ_START,
		REQ_RELEASE };
	struct request r;
	struct job *job;
	struct plan p;

	plan_init(&p);
	for (unsigned i = 0; i < VMS * STEPS; i++) {
		jobrig_request(&r, ops[i % STEPS], 0, 1 + i / STEPS, 7);
		plan_add(&p, &r, NULL);
	}
	job = job_new("key", &p, "alice", 0);
	plan_free(&p);
	return job;
}

static void
set_first(struct job *job, enum step_state down, enum step_state start,
    enum step_state release)
{
	job->steps[SHUTDOWN].state = down;
	job->steps[START].state = start;
	job->steps[RELEASE].state = release;
}

static void
expect(const struct job *job, size_t vm, enum outage_state state,
    const char *awaited)
{
	size_t first = 0;

	assert_int_equal(outage_trial(&first, job, vm * STEPS), state);
	if (awaited != NULL)
		assert_string_equal(job->steps[first].plan.req.name, awaited);
}

static void
test_others_wait_for_the_first(void **state)
{
	struct job *job = new_job();

	(void)state;
	expect(job, 0, OUTAGE_AVOIDED, NULL);
	expect(job, 2, OUTAGE_OPEN, "web1");
	set_first(job, STEP_DONE, STEP_DONE, STEP_RUNNING);
	expect(job, 1, OUTAGE_OPEN, "web1");
	set_first(job, STEP_DONE, STEP_DONE, STEP_DONE);
	expect(job, 1, OUTAGE_ENDED, "web1");
	expect(job, 2, OUTAGE_ENDED, "web1");
	job_free(job);
}

static void
test_failure_spares_the_others(void **state)
{
	struct job *job = new_job();

	(void)state;
	set_first(job, STEP_DONE, STEP_FAILED, STEP_SKIPPED);
	expect(job, 2, OUTAGE_FAILED, "web1");
	set_first(job, STEP_UNKNOWN, STEP_SKIPPED, STEP_SKIPPED);
	expect(job, 2, OUTAGE_FAILED, "web1");
	set_first(job, STEP_DONE, STEP_DONE, STEP_DONE);
	job->steps[RELEASE].plan.req.flags |= REQUEST_UNDO;
	expect(job, 2, OUTAGE_FAILED, "web1");
	job_free(job);
}

static void
test_next_follows_one_that_never_stopped(void **state)
{
	struct job *job = new_job();

	(void)state;
	set_first(job, STEP_SKIPPED, STEP_SKIPPED, STEP_SKIPPED);
	expect(job, 1, OUTAGE_AVOIDED, NULL);
	expect(job, 2, OUTAGE_OPEN, "web2");
	job_free(job);
}

/* The first VM starts only when the second has made room for it. */
static void
test_swap_does_not_wait_for_itself(void **state)
{
	struct job *job = new_job();

	(void)state;
	x_replace(&job->steps[START].plan.req.name, "web3");
	x_replace(&job->steps[2 * STEPS + START].plan.req.name, "web1");
	expect(job, 1, OUTAGE_AVOIDED, NULL);
	job_free(job);
}

static void
test_failover_waits_for_none(void **state)
{
	struct job *job = new_job();

	(void)state;
	job->goal = goal_copy(&(struct goal){ .kind = REORG_DOWN });
	expect(job, 1, OUTAGE_AVOIDED, NULL);
	job_free(job);
}

static void
finish_step(struct jobrig *g)
{
	jobrig_news(g, RUN_STARTED, 0, NULL);
	jobrig_news(g, RUN_ENDED, 0, NULL);
	jobrig_pass(g, 2000);
}

/* Restarts three VMs, as far as web1, which then runs as domain 20. */
static const struct job *
restart_first(struct jobrig *g)
{
	struct request r;
	struct plan p;
	uint64_t id;

	jobrig_init(g);
	jobs_set_trial(g->jobs, JOBS_TRIAL_MS);
	plan_init(&p);
	for (unsigned vm = 1; vm <= VMS; vm++) {
		jobrig_request(&r, REQ_SHUTDOWN, 0, vm, 10 + vm);
		world_dom(&g->w, 0, 10 + vm, vm, r.name);
		plan_add(&p, &r, NULL);
		jobrig_request(&r, REQ_START, 0, vm, REQUEST_NO_DOMID);
		plan_add(&p, &r, NULL);
		plan_chain(&p, p.n - 2);
	}
	g->w.obs[0].host.rebooting = g->w.obs[1].host.rebooting = "";
	jobrig_pass(g, 10000);
	id = jobs_add(g->jobs, &p, "alice", g->w.now, g->wall_ms);
	plan_free(&p);
	jobrig_turn(g);
	world_undom(&g->w, 0, 11);
	finish_step(g);
	while (jobrig_job(g, id)->steps[1].state == STEP_WAITING)
		jobrig_pass(g, 1000);
	world_dom(&g->w, 0, 20, 1, "web1");
	finish_step(g);
	assert_int_equal(jobrig_job(g, id)->steps[1].state, STEP_DONE);
	return jobrig_job(g, id);
}

static void
test_first_must_stay_up(void **state)
{
	struct jobrig g;
	const struct job *job = restart_first(&g);

	(void)state;
	jobrig_pass(&g, 50000);
	assert_int_equal(job->steps[2].state, STEP_WAITING);
	assert_string_equal(job->steps[2].awaits,
	    "web1 must first stay up for 60 s");
	jobrig_pass(&g, 12000);
	assert_int_equal(job->steps[2].state, STEP_RUNNING);
	jobrig_free(&g);
}

/* The second time, on_crash = "restart" gives it a new domain at once. */
static void
test_death_spares_the_others(void **state)
{
	(void)state;
	for (int restarts = 0; restarts <= 1; restarts++) {
		struct jobrig g;
		const struct job *job = restart_first(&g);

		jobrig_pass(&g, 30000);
		world_undom(&g.w, 0, 20);
		if (restarts)
			world_dom(&g.w, 0, 21, 1, "web1");
		jobrig_pass(&g, 120000);
		assert_int_equal(job->state, JOB_FAILED);
		assert_non_null(strstr(job->outcome, "web1 did not stay up"));
		assert_int_equal(job->steps[2].tries + job->steps[4].tries, 0);
		jobrig_free(&g);
	}
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_others_wait_for_the_first),
		cmocka_unit_test(test_failure_spares_the_others),
		cmocka_unit_test(test_next_follows_one_that_never_stopped),
		cmocka_unit_test(test_swap_does_not_wait_for_itself),
		cmocka_unit_test(test_failover_waits_for_none),
		cmocka_unit_test(test_first_must_stay_up),
		cmocka_unit_test(test_death_spares_the_others),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
