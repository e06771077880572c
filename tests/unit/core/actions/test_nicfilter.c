/* A guest with a filter on its NIC starts wherever one without it would. */
#include <stdint.h>
#include <stdio.h>

#include "core/actions/action.h"
#include "core/actions/downtime.h"
#include "core/actions/nicfilter.h"
#include "core/commands/taskstep.h"
#include "core/ha/failover.h"
#include "tests/lib/site.h"
#include "tests/lib/unit.h"

#define CLUSTER                                                                \
	"cluster c0 h0 h1 h2 ; shared_paths = [ \"/dev/vg0/*\" ];\n"           \
	"h0,h1,h2 vm db /dev/vg0/db-root,raw,xvda,w ; "                        \
	"vif = [ 'script=vif-bridge-filtered' ]\n"

static void
plan_start(struct plan *p, const struct site *s)
{
	struct action a;

	plan_init(p);
	action_init(&a, ACTION_START, site_vm(s, "db")->id);
	a.host = site_host(s, "h0");
	assert_int_equal(action_plan(p, &a, s->model, NULL), 0);
	assert_int_equal(taskstep_of(&p->steps[0].req)->id,
	    TASKSTEP_FILTER_SETUP);
	assert_int_equal(p->steps[1].req.op, REQ_START);
}

static void
a_start_does_not_queue_behind_backups(void **state)
{
	struct site s;
	struct plan p;

	(void)state;
	site_build(&s, CLUSTER);
	plan_start(&p, &s);
	assert_true(taskstep_of(&p.steps[0].req)->urgent);
	plan_free(&p);
	site_free(&s);
}

static void
a_failover_leaves_a_host_that_cannot_filter(void **state)
{
	struct plan p, retry;
	struct jobs *jobs;
	struct job *job;
	struct site s;
	uint64_t id;

	(void)state;
	site_build(&s, CLUSTER);
	plan_start(&p, &s);
	p.goal = goal_copy(&(struct goal){ .kind = REORG_START });
	p.steps[1].req.flags |= REQUEST_RETRY;
	jobs = jobs_new(&s.conf, "key");
	id = jobs_add(jobs, &p, "guard", model_now(s.model), SITE_NOW_MS);
	job = (struct job *)(uintptr_t)jobs_find(jobs, id);
	job->state = JOB_FAILED;
	job->ended_ms = SITE_NOW_MS;
	job->steps[0].state = STEP_FAILED;
	job->steps[1].state = STEP_SKIPPED;

	assert_ptr_equal(failover_backoff(jobs, site_vm(&s, "db"), 0, s.model),
	    &job->steps[0]);
	plan_init(&retry);
	assert_true(failover_retry(&retry, job, jobs, s.model));
	assert_int_equal(retry.steps[retry.n - 1].req.host,
	    site_host(&s, "h1"));
	plan_free(&retry);
	jobs_free(jobs);
	plan_free(&p);
	site_free(&s);
}

static void
a_restart_has_its_filter_before_the_shutdown(void **state)
{
	struct downtime down;
	struct site s;
	struct plan p;

	(void)state;
	site_build(&s, CLUSTER "h0 runs db\n");
	plan_init(&p);
	assert_int_equal(downtime_begin(&down, &p, site_vm(&s, "db"), s.model,
			     NULL),
	    0);
	assert_int_equal(downtime_end(&down, &p, true, s.model, NULL), 0);
	assert_int_equal(taskstep_of(&p.steps[0].req)->id,
	    TASKSTEP_FILTER_SETUP);
	assert_int_equal(p.steps[down.shutdown].nafter, 1);
	plan_free(&p);
	site_free(&s);
}

static void
a_script_in_another_folder_is_the_users_own(void **state)
{
	struct site s;

	(void)state;
	site_build(&s, CLUSTER);
	assert_int_equal(nicfilter_state("script=/opt/vif-bridge", s.model, 0),
	    NICFILTER_IMPOSSIBLE);
	assert_int_equal(nicfilter_state("script=/etc/xen/scripts/vif-bridge",
			     s.model, 0),
	    NICFILTER_MISSING);
	site_free(&s);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_start_does_not_queue_behind_backups),
		cmocka_unit_test(a_failover_leaves_a_host_that_cannot_filter),
		cmocka_unit_test(a_restart_has_its_filter_before_the_shutdown),
		cmocka_unit_test(a_script_in_another_folder_is_the_users_own),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
