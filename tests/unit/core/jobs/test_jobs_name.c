/* Deleting a VM acknowledges neither its surge nor its difference. */
#include <inttypes.h>
#include <stdio.h>

#include "core/commands/stepcodec.h"
#include "core/jobs/jobs_priv.h"
#include "core/model/difference.h"
#include "core/model/hold.h"
#include "core/model/surgestate.h"
#include "tests/lib/incidentrig.h"
#include "tests/lib/unit.h"

static struct incidentrig r;

static void
apply(void *arg, const struct notice *n)
{
	(void)arg;
	notice_apply(r.w.model, n);
}

static const struct notice_sink sink = { apply, NULL };

/* A step about db is done. */
static void
finish(char *name, const struct stepargs *args)
{
	struct buf body = BUF_INIT(BUF_UNLIMITED);
	struct job_step step = { .result = STEP_DONE };
	char vm[] = "db";

	buf_puts(&body, "\n");
	stepcodec_write(&body, args);
	step.plan.req = (struct request){
		.op = REQ_TASK, .name = vm, .arg2 = name, .body = body.p
	};
	jobs_name_notices(&(struct job_effect){ .record = RECORD_OUTCOME,
			      .job = &(struct job){ .steps = &step,
				  .nsteps = 1 } },
	    r.w.model, &sink);
	buf_free(&body);
}

static void
expect_alarms(bool are_open)
{
	assert_int_equal(surgestate_of(&(struct surgestate){ 0 }, r.w.model, 0,
			     "db"),
	    are_open);
	assert_int_equal(difference_is_open_in(r.w.model, 0), are_open);
}

static int
set_up_deleted(void **state)
{
	char report[80];

	(void)state;
	incidentrig_open(&r);
	incidentrig_pass(&r, 20);
	snprintf(report, sizeof report, "1T1Z %" PRId64 " 146800640 70",
	    r.w.wall_ms / 1000 - 3600);
	surgestate_put(r.w.model, 0, "db", report, r.w.wall_ms, &sink);
	difference_put(r.w.model, 0, "db",
	    difference_new(DIFFERENCE_REPLICA, r.w.wall_ms / 1000, "db", "a",
		"b"),
	    &sink);
	expect_alarms(true);
	finish((char[]){ "rename" }, &(struct stepargs){ .deletes = true });
	expect_alarms(false);
	return 0;
}

static int
tear_down(void **state)
{
	(void)state;
	incidentrig_close(&r);
	return 0;
}

static void
they_return_with_its_disks(void **state)
{
	(void)state;
	finish((char[]){ "rename" },
	    &(struct stepargs){ .path = "/etc/xen/deleted.db..db.disabled" });
	expect_alarms(true);
}

static void
they_return_with_a_backup(void **state)
{
	(void)state;
	finish((char[]){ "catalog" },
	    &(struct stepargs){
		.name = "db", .backup.undeleted_vms = ONE_TEXT("db") });
	expect_alarms(true);
}

static void
the_other_vms_are_held_for_a_week(void **state)
{
	const int64_t day_ms = 86400000;

	(void)state;
	r.w.wall_ms += 6 * day_ms;
	incidentrig_pass(&r, 20);
	assert_int_not_equal(hold_until_s(r.w.model, 0, "web"), 0);
	r.w.wall_ms += day_ms;
	incidentrig_pass(&r, 20);
	assert_int_equal(hold_until_s(r.w.model, 0, "web"), 0);
}

#define TEST(name)                                                             \
	cmocka_unit_test_setup_teardown(name, set_up_deleted, tear_down)

int
main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(they_return_with_its_disks),
		TEST(they_return_with_a_backup),
		TEST(the_other_vms_are_held_for_a_week),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
