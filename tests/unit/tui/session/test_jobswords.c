/* How far a job is, as people are told. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "core/jobs/job_tell.h"
#include "tui/views/jobsview.h"

enum { PROBE, BIG, SMALL, STEPS };

static struct job_step steps[STEPS];
static struct job job;

static int
setup(void **state)
{
	(void)state;
	for (size_t i = 0; i < STEPS; i++) {
		steps[i] = (struct job_step){ .progress_pm = -1 };
		steps[i].plan.req.op = i == PROBE ? REQ_PROBE : REQ_MIGRATE;
	}
	steps[BIG].plan.ms = 300000;
	steps[SMALL].plan.ms = 100000;
	job = (struct job){ .state = JOB_RUNNING, .steps = steps,
		.nsteps = STEPS };
	return 0;
}

static void
says(const char *want)
{
	char text[64];

	job_words(text, sizeof text, &job);
	assert_string_equal(text, want);
}

/* Beside its title. */
static void
outcome_without_title(void **state)
{
	(void)state;
	assert_string_equal(job_why("kill a", "could not kill a: no"), "no");
	assert_string_equal(job_why("kill a", "kill a: no"), "no");
	assert_string_equal(job_why("move a", "cancelled: move a; it is on b "
	    "as before"), "it is on b as before");
	assert_string_equal(job_why("kill a", "a is gone"), "a is gone");
}

/* A look around is no progress. */
static void
checks_count_for_nothing(void **state)
{
	(void)state;
	says("waiting");
	steps[PROBE].state = STEP_RUNNING;
	says("running");
	steps[PROBE].state = STEP_DONE;
	says("waiting");
	steps[BIG].state = STEP_RUNNING;
	says("running");
}

static void
what_takes_long_counts_for_more(void **state)
{
	(void)state;
	steps[PROBE].state = STEP_DONE;
	steps[SMALL].state = STEP_DONE;
	says("running 25 %");
	steps[BIG].state = STEP_RUNNING;
	steps[BIG].reached_pm = 500; /* of nine tenths: the rest is for its end */
	says("running 58 %");
	steps[BIG].progress_pm = 10; /* its second round */
	says("running 58 %");
	steps[BIG].reached_pm = 1000;
	steps[BIG].state = STEP_SETTLING;
	says("running 92 %");
	steps[BIG].state = STEP_ENDING;
	says("running 99 %");
}

static void
a_quick_task_is_little_work(void **state)
{
	(void)state;
	steps[BIG].plan.ms = steps[SMALL].plan.ms = 5000;
	steps[PROBE] = (struct job_step){ .plan.req.op = REQ_TASK,
		.state = STEP_DONE, .began_ms = 1000, .ended_ms = 1200 };
	says("running 1 %");
}

static void
what_is_skipped_takes_nothing_back(void **state)
{
	(void)state;
	steps[SMALL].state = STEP_DONE;
	steps[BIG].state = STEP_SKIPPED;
	says("running 99 %");
}

/* All steps are done, and somebody is where he was all the same. */
static void
part_of_a_goal_is_not_done(void **state)
{
	(void)state;
	job.state = JOB_DONE;
	says("done");
	assert_int_equal(job_style(&job), STYLE_GOOD);
	job.partly = true;
	says("partly done");
	assert_int_equal(job_style(&job), STYLE_WARN);
}

static void
a_step_tells_its_rate(void **state)
{
	const struct job_step s = { .state = STEP_RUNNING, .progress_pm = 740,
		.round = 1, .kb_s = 39424 };
	char text[80];

	(void)state;
	step_words(text, sizeof text, &s);
	assert_string_equal(text, "running 74 %, round 1, 39M/s");
}

int
main(void)
{
#define TEST(f) cmocka_unit_test_setup(f, setup)
	const struct CMUnitTest tests[] = {
		TEST(outcome_without_title),
		TEST(checks_count_for_nothing),
		TEST(what_takes_long_counts_for_more),
		TEST(a_quick_task_is_little_work),
		TEST(what_is_skipped_takes_nothing_back),
		TEST(a_step_tells_its_rate),
		TEST(part_of_a_goal_is_not_done),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
