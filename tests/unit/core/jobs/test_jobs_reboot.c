/* A reboot is a start that can fail: for the model, and for the job. */
#include <stdio.h>
#include <string.h>

#include "core/model/crash.h"
#include "core/xen/defs.h"
#include "core/xen/hostsetup.h"
#include "tests/lib/jobrig.h"
#include "tests/lib/unit.h"

#define BAD_KERNEL                                                             \
	"xc: error: panic: xg_dom_core.c:689: xc_dom_find_loader: no loader "  \
	"found: Invalid kernel\\nlibxl: error: libxl_domain.c:354:"            \
	"libxl_domain_info: Domain 9:Getting domain info: No such process\\n"

static struct jobrig g;
static uint64_t id;

/* h0 reports that web1's log, last written so long ago, ends in a reboot. */
static void
report_log(int age_s, const char *rest)
{
	static const char web[] = "name='web1'\nmemory=1024\n";
	long long at = (long long)(model_wall_ms(g.w.model) / 1000 - age_s);
	char facts[600];

	snprintf(facts, sizeof facts,
	    "ran\tweb1\t%lld\nrebooting\tweb1\t%lld %s\n", at, at, rest);
	world_report(&g.w, 0,
	    (const struct def_file[]){
		{ "/etc/xen/web1.cfg", web, strlen(web), -1 },
		{ HOSTSETUP_PATH, facts, strlen(facts), -1 } },
	    2);
	jobrig_pass(&g, 2000);
}

/* The guest has been asked to reboot. */
static int
begin(void **state)
{
	(void)state;
	jobrig_init(&g);
	g.w.wall_ms = g.wall_ms;
	world_dom(&g.w, 0, 7, 1, "web1");
	jobrig_pass(&g, 2000);
	g.w.hold_defs = true;
	id = jobrig_add(&g, REQ_REBOOT, 0, 1, 7);
	jobrig_turn(&g);
	jobrig_news(&g, RUN_STARTED, 0, NULL);
	jobrig_news(&g, RUN_ENDED, 0, NULL);
	return 0;
}

static int
end(void **state)
{
	(void)state;
	jobrig_free(&g);
	return 0;
}

static struct obs_dom *
build_paused(void)
{
	struct obs_dom *d;

	world_undom(&g.w, 0, 7);
	d = world_dom(&g.w, 0, 8, 1, "web1");
	d->flags = DOM_PAUSED;
	jobrig_pass(&g, 5000);
	assert_int_equal(jobrig_job(&g, id)->state, JOB_RUNNING);
	return d;
}

static void
expect_failure(const char *why, bool crashed)
{
	const struct uuid uuid = world_uuid(1);
	const struct vm *vm = model_vm_alike(g.w.model, 0, &uuid, "web1");

	assert_int_equal(jobrig_job(&g, id)->state, JOB_FAILED);
	assert_non_null(strstr(jobrig_job(&g, id)->outcome, why));
	assert_int_equal(vm != NULL && vm_has_crashed(vm), crashed);
}

static void
it_is_done_once_the_new_domain_runs(void **state)
{
	(void)state;
	build_paused()->flags = DOM_RUNNING;
	jobrig_pass(&g, 2000);
	assert_int_equal(jobrig_job(&g, id)->state, JOB_DONE);
}

static void
it_fails_with_the_first_error_of_xl(void **state)
{
	(void)state;
	build_paused();
	world_undom(&g.w, 0, 8);
	report_log(0, "waits " BAD_KERNEL);
	assert_int_equal(jobrig_job(&g, id)->state, JOB_RUNNING);
	report_log(0, "ended " BAD_KERNEL);
	expect_failure("Invalid kernel", true);
}

static void
it_fails_without_a_log_once_the_monitor_is_gone(void **state)
{
	(void)state;
	world_undom(&g.w, 0, 7);
	g.w.obs[0].host.rebooting = "web1/";
	jobrig_pass(&g, 30000);
	assert_int_equal(jobrig_job(&g, id)->state, JOB_RUNNING);
	g.w.obs[0].host.rebooting = "";
	jobrig_pass(&g, 3000);
	expect_failure("builds no new one", false);
}

static void
it_waits_for_a_log_that_comes_after_the_list(void **state)
{
	(void)state;
	build_paused();
	report_log(0, "waits ");
	world_undom(&g.w, 0, 8);
	g.w.obs[0].host.rebooting = "";
	jobrig_pass(&g, 20000);
	assert_int_equal(jobrig_job(&g, id)->state, JOB_RUNNING);
	report_log(18, "ended " BAD_KERNEL);
	expect_failure("Invalid kernel", true);
}

static void
a_new_domain_that_is_never_finished_has_crashed(void **state)
{
	(void)state;
	build_paused();
	report_log(100, "waits ");
	assert_int_equal(jobrig_job(&g, id)->state, JOB_RUNNING);
	report_log(400, "waits ");
	expect_failure("monitor process hangs", true);
}

static void
an_old_domain_that_stays_has_crashed(void **state)
{
	struct obs_dom *d;

	(void)state;
	world_undom(&g.w, 0, 7);
	d = world_dom(&g.w, 0, 7, 1, "web1");
	d->flags = DOM_SHUTDOWN;
	d->reason = REASON_REBOOT;
	jobrig_pass(&g, 30000);
	assert_int_equal(jobrig_job(&g, id)->state, JOB_RUNNING);
	jobrig_pass(&g, 35000);
	expect_failure("has ended", true);
}

#define TEST(f) cmocka_unit_test_setup_teardown(f, begin, end)

int
main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(it_is_done_once_the_new_domain_runs),
		TEST(it_fails_with_the_first_error_of_xl),
		TEST(it_fails_without_a_log_once_the_monitor_is_gone),
		TEST(it_waits_for_a_log_that_comes_after_the_list),
		TEST(a_new_domain_that_is_never_finished_has_crashed),
		TEST(an_old_domain_that_stays_has_crashed),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
