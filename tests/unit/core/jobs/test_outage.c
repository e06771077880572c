/* A job takes one VM through its outage first. */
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
	const char *name = NULL;

	assert_int_equal(outage_trial(&name, job, vm * STEPS), state);
	if (awaited != NULL)
		assert_string_equal(name, awaited);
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

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_others_wait_for_the_first),
		cmocka_unit_test(test_failure_spares_the_others),
		cmocka_unit_test(test_next_follows_one_that_never_stopped),
		cmocka_unit_test(test_swap_does_not_wait_for_itself),
		cmocka_unit_test(test_failover_waits_for_none),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
