/* What a request to cancel a job hits, and what guard leaves alone after it. */
#include "core/base/mem.h"
#include "core/commands/task.h"
#include "core/jobs/cancel.h"
#include "core/jobs/purpose.h"
#include "core/planner/goal.h"
#include "core/storage/backup.h"
#include "core/storage/replicator.h"
#include "tests/lib/site.h"
#include "tests/lib/unit.h"
#include "tests/lib/world.h"

#define TWO_VMS                                                                \
	"h0,h1 pool thin vg/pool 100G 50G\n"                                   \
	"h0 volume /dev/vg/db 20G\n"                                           \
	"h0 volume /dev/vg/web 20G\n"                                          \
	"h0 vm db /dev/vg/db,raw,xvda,rw\n"                                    \
	"h0 vm web /dev/vg/web,raw,xvda,rw\n"                                  \
	"h0 runs db\n"                                                         \
	"h0 runs web\n"
#define BACKUPS                                                                \
	"conf backups = ( { match = \"*\"; every = \"1d\"; test_every = "      \
	"\"7d\"; } );\n"

enum { HOUR_MS = 3600000 };

static struct site s;
static struct job *job;

static int
teardown(void **state)
{
	(void)state;
	job_free(job);
	job = NULL;
	site_free(&s);
	return 0;
}

static void
pass(int64_t ms)
{
	struct mono next = { 0 };

	model_tick(s.model, model_now(s.model), model_wall_ms(s.model) + ms,
	    &next);
}

/* A running job with one step for db. */
static struct job *
new_job(const char *key, enum taskstep_id step, unsigned purpose)
{
	struct job *made;
	struct plan p;
	struct task t;

	plan_init(&p);
	task_init(&t, &p, &s.conf, 0);
	STEP_PUT(&t.args, .vm = "db", .backup.records = "backup");
	task_step(&t, TASK_FINISH, step, "work");
	task_add(&p, &t, "work");
	purpose_set(&p, purpose);
	made = job_new(key, &p, "guard", model_wall_ms(s.model));
	made->state = JOB_RUNNING;
	plan_free(&p);
	return made;
}

static void
request(void)
{
	cancel_request(job, "alice", s.model,
	    &(struct notice_sink){ world_put_in_model, s.model });
}

static bool
backup_is_due(const char *vm)
{
	return backup_due_in_guard(site_vm(&s, vm), s.model).n > 0;
}

static void
a_request_hits_no_later_job(void **state)
{
	struct job *later;

	(void)state;
	site_build(&s, TWO_VMS);
	job = new_job("a-1", TASKSTEP_COMMIT, 0);
	later = new_job("a-10", TASKSTEP_COMMIT, 0);
	request();
	assert_string_equal(cancel_find(job, s.model)->text, "alice");
	assert_null(cancel_find(later, s.model));
	job_free(later);
}

static void
only_guards_cancelled_backup_waits(void **state)
{
	static const struct {
		unsigned purpose;
		int hours;
	} cases[] = { { 0, 0 }, { REQUEST_FOR_BACKUPS, 8 },
		{ REQUEST_FOR_BACKUPS | REQUEST_HOURLY, 1 } };

	for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
		site_build(&s, TWO_VMS BACKUPS);
		job = new_job("a-1", TASKSTEP_COMMIT, cases[i].purpose);
		request();
		assert_true(backup_is_due("web"));
		for (int hour = 0; hour < cases[i].hours; hour++) {
			assert_false(backup_is_due("db"));
			pass(HOUR_MS);
		}
		assert_true(backup_is_due("db"));
		teardown(state);
	}
}

static void
a_cancelled_test_postpones_all_tests(void **state)
{
	(void)state;
	site_build(&s, TWO_VMS BACKUPS "notice backup web\n");
	assert_true(backup_test_is_due(site_vm(&s, "web"), s.model));
	job = new_job("a-1", TASKSTEP_COMMIT, REQUEST_FOR_TEST);
	request();
	assert_false(backup_test_is_due(site_vm(&s, "web"), s.model));
	pass(INT64_C(8) * HOUR_MS);
	assert_true(backup_test_is_due(site_vm(&s, "web"), s.model));
}

static void
a_cancelled_round_waits_an_hour(void **state)
{
	struct guard_io io;
	struct jobs *jobs;

	(void)state;
	site_build(&s,
	    TWO_VMS "conf replicas = ( { match = \"db\"; to = \"h1\"; every = "
		    "\"1min\"; } );\n");
	jobs = jobs_new(&s.conf, "a");
	io = (struct guard_io){ .model = s.model, .jobs = jobs };
	job = new_job("a-1", TASKSTEP_REPLICATE, REQUEST_FOR_ROUND);
	request();
	assert_false(replicator_is_due(&io, 0));
	pass(HOUR_MS);
	assert_true(replicator_is_due(&io, 0));
	jobs_free(jobs);
}

static void
only_a_failover_that_guard_would_repeat_holds_ha(void **state)
{
	for (int i = 0; i < 4; i++) {
		const bool is_auto = (i & 1) != 0, is_failover = (i & 2) != 0;

		site_build(&s, TWO_VMS);
		if (is_auto)
			s.conf.clusters[0].on_host_down = ON_AUTO;
		job = new_job("a-1", TASKSTEP_PROMOTE, 0);
		job->goal = goal_copy(&(struct goal){
		    .kind = is_failover ? REORG_DOWN : REORG_EVACUATE });
		request();
		assert_int_equal(cancel_needs_word(job), is_failover);
		assert_int_equal(notice_find(s.model, NOTICE_HOLD, 0, "") !=
			NULL,
		    is_auto && is_failover);
		teardown(state);
	}
}

static void
a_process_that_does_not_answer_is_reported(void **state)
{
	(void)state;
	site_build(&s, TWO_VMS);
	job = new_job("a-1", TASKSTEP_COMMIT, 0);
	job->steps->state = STEP_RUNNING;
	request();
	assert_null(cancel_awaited(job, s.model));
	pass(CANCEL_ANSWER_MS);
	assert_true(cancel_is_unanswered(job, s.model));
	job->steps->awaits = x_strdup("the disk is slow");
	cancel_answer(job, s.model,
	    &(struct notice_sink){ world_put_in_model, s.model });
	assert_string_equal(cancel_awaited(job, s.model), "the disk is slow");
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_teardown(a_request_hits_no_later_job,
		    teardown),
		cmocka_unit_test(only_guards_cancelled_backup_waits),
		cmocka_unit_test_teardown(a_cancelled_test_postpones_all_tests,
		    teardown),
		cmocka_unit_test_teardown(a_cancelled_round_waits_an_hour,
		    teardown),
		cmocka_unit_test(
		    only_a_failover_that_guard_would_repeat_holds_ha),
		cmocka_unit_test_teardown(
		    a_process_that_does_not_answer_is_reported, teardown),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
