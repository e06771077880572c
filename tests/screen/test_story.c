/* Plans and incidents as rows that are ticked off, and the demo's guide.
 * GENERATE=1 writes the golden files anew. */
#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/commands/task.h"
#include "core/jobs/job_rows.h"
#include "core/jobs/otherjobs.h"
#include "core/planner/goal.h"
#include "tests/lib/golden.h"
#include "tests/lib/scene_failure.h"
#include "tests/lib/scene_look.h"
#include "tests/lib/shot.h"
#include "tests/lib/unit.h"
#include "tui/console/guide.h"
#include "tui/views/jobsview.h"
#include "tui/views/story.h"

#define SHOWS(text) assert_true(scene_shows(&s, text))
#define LACKS(text) assert_false(scene_shows(&s, text))

enum { COPY, MIGRATE, CLEAN, VM_STEPS };

static struct scene s;
static struct job *job;

/* Guard evacuates so many VMs with their disks. */
static void
evacuate(size_t vms)
{
	static struct otherjobs others = { .v = &job, .n = 1 };
	struct plan p;

	plan_init(&p);
	p.title = x_strdup("evacuate alpha");
	p.goal = goal_copy(&(struct goal){ .kind = REORG_EVACUATE });
	for (size_t i = 0; i < vms; i++) {
		struct request r;
		struct task t;

		request_init(&r, REQ_MIGRATE);
		r.host = ALPHA;
		r.to = BETA;
		task_init(&t, &p, &s.conf, ALPHA);
		t.vm = r.name = x_asprintf("vm%zu", i);
		task_step(&t, TASK_MOVE, TASKSTEP_PRECOPY, "copy its disks");
		task_join(&t, &r);
		task_recovery(&t, TASK_THEN_CLEAN);
		task_add(&p, &t, "move");
	}
	job = job_new("key", &p, "guard", s.wall_ms - 30000);
	plan_free(&p);
	assert_int_equal(job->nsteps, vms * VM_STEPS);
	job->id = OTHERJOBS_ID;
	job->state = JOB_RUNNING;
	s.app.others = &others;
}

/* That VM's earlier steps are done. */
static struct job_step *
reach(size_t vm, size_t step, enum step_state state)
{
	struct job_step *v = &job->steps[vm * VM_STEPS];

	for (size_t i = 0; i <= step; i++) {
		v[i].state = i < step ? STEP_DONE : state;
		v[i].began_ms = s.wall_ms - 20000;
		v[i].ended_ms = step_over(&v[i]) ? s.wall_ms : 0;
	}
	return &v[step];
}

/* Of the job's screen; without a job, of the block at home. */
static void
golden(const char *name, const struct job *of)
{
	static const int sizes[][2] = { { 60, 10 }, { 80, 19 }, { 120, 35 } };
	const struct frame f = app_frame(&s.app);
	struct buf out = BUF_INIT(BUF_UNLIMITED);
	char path[100];

	for (size_t i = 0; i < sizeof sizes / sizeof *sizes; i++) {
		struct doc d[2];

		for (int ascii = 0; ascii < 2; ascii++) {
			doc_init(&d[ascii], sizes[i][0], ascii != 0);
			d[ascii].page = sizes[i][1];
			if (of != NULL)
				story_put_job(&d[ascii], &f, of);
			else
				story_put(&d[ascii], &f, sizes[i][1] / 3);
			d[ascii].c.h = d[ascii].y;
		}
		shot_canvases(&d[0].c, &d[1].c, &out);
		doc_free(&d[0]);
		doc_free(&d[1]);
	}
	snprintf(path, sizeof path, "tests/screen/story/%s.txt", name);
	golden_compare(path, out.p);
	buf_free(&out);
}

static void
assert_it_fits(void)
{
	const struct frame f = app_frame(&s.app);

	for (int most = 2; most <= 12; most++)
		for (int width = 36; width < 130; width += 3) {
			struct doc d;

			doc_init(&d, width, false);
			story_put(&d, &f, most);
			assert_in_range(d.y, 1, most);
			doc_free(&d);
		}
}

static void
each_vm_has_one_row(void **state)
{
	(void)state;
	evacuate(6);
	reach(0, CLEAN, STEP_DONE);
	reach(1, MIGRATE, STEP_FAILED)->outcome =
	    x_strdup("could not migrate vm1 to beta: the connection was reset");
	reach(2, MIGRATE, STEP_UNHEARD);
	reach(3, COPY, STEP_RUNNING)->progress_pm = 430;
	reach(4, MIGRATE, STEP_RUNNING);
	golden("evacuation", job);
	assert_it_fits();
	scene_press(&s, "J<Enter>");
	SHOWS("1 of 6 VMs");
	scene_press(&s, "p");
	SHOWS("can only cancel it");
	assert_int_equal(s.app.fx.pause, 0);
	scene_press(&s, "<Enter>");
	SHOWS("alpha: copy its disks: done");
	job_free(job);
}

static void
a_failover_is_cancelled_only_by_its_word(void **state)
{
	(void)state;
	evacuate(1);
	scene_press(&s, "Jxy");
	assert_int_equal(s.app.fx.cancel, job->id);
	job->goal->kind = REORG_DOWN;
	scene_press(&s, "xy");
	assert_int_equal(s.app.fx.cancel, 0);
	SHOWS("Type \"failover\" to cancel it: y");
	SHOWS("The remaining VMs stay down.");
	scene_press(&s, "<Enter>");
	assert_int_equal(s.app.fx.cancel, 0);
	scene_press(&s, "xfailover<Enter>");
	assert_int_equal(s.app.fx.cancel, job->id);
	job_free(job);
}

static void
the_line_cancels_the_job_of_a_vm(void **state)
{
	(void)state;
	evacuate(1);
	scene_press(&s, ":job cancel web1<Enter>");
	SHOWS("No job of web1 is running");
	scene_press(&s, ":job cancel vm0<Enter>");
	assert_int_equal(s.app.fx.cancel, 0);
	scene_press(&s, "y");
	assert_int_equal(s.app.fx.cancel, job->id);
	job_free(job);
}

static void
progress_claims_no_more_than_is_done(void **state)
{
	struct job_step *step;

	(void)state;
	evacuate(1);
	step = reach(0, COPY, STEP_RUNNING);
	step->progress_pm = step->reached_pm = 500;
	assert_in_range(job_progress_pm(job), 100, 400);
	reach(0, MIGRATE, STEP_SETTLING);
	assert_in_range(job_progress_pm(job), 100, 400);
	step = reach(0, MIGRATE, STEP_RUNNING);
	step->progress_pm = step->reached_pm = 1000;
	assert_in_range(job_progress_pm(job), 500, 950);
	scene_press(&s, "J<Enter>");
	LACKS("100 %");
	reach(0, CLEAN, STEP_RUNNING);
	SHOWS("0 of 1 VM");
	reach(0, CLEAN, STEP_DONE);
	SHOWS("migrated to beta");
	job_free(job);
}

static void
a_wait_holds_back_its_vm_but_not_the_fence(void **state)
{
	static const enum request_op ops[] = { REQ_FENCE, REQ_START,
		REQ_READY };
	struct job_rows rows;
	struct plan p;

	(void)state;
	plan_init(&p);
	p.title = x_strdup("fail over beta");
	for (size_t i = 0; i < 3; i++) {
		struct request r;

		request_init(&r, ops[i]);
		r.host = ops[i] == REQ_FENCE ? BETA : GAMMA;
		r.name = ops[i] == REQ_START ? x_strdup("mail") : NULL;
		plan_add(&p, &r, NULL);
	}
	plan_require(&p, 1);
	plan_behind(&p, 2, 1);
	job = job_new("key", &p, "guard", s.wall_ms);
	reach(0, 2, STEP_RUNNING);
	job_rows_make(&rows, job, &s.conf);
	assert_int_equal(rows.n, 2);
	assert_int_equal(rows.v[0].state, STEP_DONE);
	assert_int_equal(rows.v[1].state, STEP_RUNNING);
	job_rows_free(&rows);
	job_free(job);
	plan_free(&p);
}

static void
a_long_list_begins_with_what_failed(void **state)
{
	(void)state;
	evacuate(200);
	reach(199, COPY, STEP_FAILED);
	scene_pass(&s, 1, 0xf);
	SHOWS("vm199");
	SHOWS("0 of 200 VMs");
	scene_press(&s, "J<Enter>");
	SHOWS("vm199");
	job_free(job);
}

static void
guards_failover_stays_until_acknowledged(void **state)
{
	(void)state;
	scene_fail(&s);
	scene_notice(&s, NOTICE_STARTING, "mail", "gamma");
	scene_pass(&s, 2, SCENE_SURVIVORS);
	SHOWS("starts on gamma");
	LACKS("Next:");
	golden("failover", NULL);
	scene_restart_all(&s);
	SHOWS("lost its writes after");
	SHOWS("Next: repair beta");
	golden("failed-over", NULL);
	assert_it_fits();
	scene_acknowledge(&s);
	LACKS("Next: repair beta");
}

/* In the tile or above the tree, and each at some size. */
static void
assert_told_once(const char *text)
{
	bool seen[2] = { false, false };

	for (int w = 80; w <= 240; w += 80)
		for (int h = 24; h < 50; h += 5) {
			const struct home_facts *home = &s.app.ui.home;

			app_resize(&s.app, w, h);
			assert_true((home->story > 0) !=
			    (home->incident_h > 0));
			seen[home->story > 0] = true;
			SHOWS(text);
			LACKS("no route to host");
		}
	assert_true(seen[0] && seen[1]);
}

static void
a_failure_is_told_once_at_any_size(void **state)
{
	(void)state;
	scene_fail(&s);
	s.app.ui.events_pane = s.app.ui.details_pane = PANE_OFF;
	assert_told_once("will start");
	scene_pass(&s, 100, SCENE_SURVIVORS);
	assert_told_once("Next: ");
	SHOWS("is DOWN");
	scene_restart_all(&s);
	assert_told_once("of writes lost");
	SHOWS(" fenced ");
	SHOWS("Next: repair beta");
}

static void
look_back(int64_t wall_ms)
{
	s.app.present_alarms = s.alarms;
	s.app.ui.time =
	    (struct ui_time){ TIME_PAST, s.now, wall_ms, .seeking = -1 };
	app_resize(&s.app, 100, 24);
}

static void
the_past_has_the_failure_as_it_was(void **state)
{
	int64_t before_ms = s.wall_ms, fenced_ms;

	(void)state;
	scene_fail(&s);
	fenced_ms = s.wall_ms;
	scene_pass(&s, 10, SCENE_SURVIVORS);
	scene_restart_all(&s);
	scene_acknowledge(&s);
	look_back(before_ms);
	assert_int_equal(s.app.ui.home.story, 0);
	look_back(fenced_ms);
	SHOWS("is DOWN");
	LACKS("restarted");
	look_back(s.wall_ms);
	SHOWS("3 VMs restarted.");
	LACKS("Next:");
}

static void
graphs_mark_the_failure(void **state)
{
	(void)state;
	app_resize(&s.app, 120, 50);
	LACKS("✗");
	scene_fail(&s);
	scene_restart_all(&s);
	SHOWS("✗");
	scene_pass(&s, HISTORY_LEN, SCENE_SURVIVORS);
	LACKS("✗");
}

static void
a_repaired_incident_yields_to_a_new_outage(void **state)
{
	(void)state;
	scene_fail(&s);
	scene_restart_all(&s);
	s.obs[BETA].ndoms = 1;
	scene_link(&s, BETA, LINK_LIVE, NULL, NULL);
	scene_pass(&s, 2, 0xf);
	SHOWS("3 VMs restarted.");
	scene_link(&s, GAMMA, LINK_DOWN, "timed out", NULL);
	scene_pass(&s, 2, 0xf & ~(1U << GAMMA));
	LACKS("3 VMs restarted.");
}

static void
the_guide_stays_until_its_step_is_done(void **state)
{
	struct guide g = { .stage = GUIDE_PLUG };

	(void)state;
	scene_pass(&s, 60, 0xf);
	guide_follow(&g, &s.app);
	scene_press(&s, "jjJ");
	SHOWS("1/4 Pull the plug");
	scene_fail(&s);
	guide_follow(&g, &s.app);
	guide_follow(&g, &s.app);
	SHOWS("2/4 Watch: guard fences beta");
	scene_restart_all(&s);
	guide_follow(&g, &s.app);
	SHOWS("3/4 Repair");
	s.obs[BETA].ndoms = 1;
	scene_link(&s, BETA, LINK_LIVE, NULL, NULL);
	scene_pass(&s, 2, 0xf);
	guide_follow(&g, &s.app);
	guide_follow(&g, &s.app);
	SHOWS("3/4 Repair"); /* O offers a failback only after a boot */
	s.obs[BETA].host.uptime_s = 10;
	scene_pass(&s, 2, 0xf);
	guide_follow(&g, &s.app);
	SHOWS("4/4 Fail back to beta");
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		SCENE_TEST(each_vm_has_one_row, &s),
		SCENE_TEST(a_failover_is_cancelled_only_by_its_word, &s),
		SCENE_TEST(the_line_cancels_the_job_of_a_vm, &s),
		SCENE_TEST(progress_claims_no_more_than_is_done, &s),
		SCENE_TEST(a_wait_holds_back_its_vm_but_not_the_fence, &s),
		SCENE_TEST(a_long_list_begins_with_what_failed, &s),
		SCENE_TEST(guards_failover_stays_until_acknowledged, &s),
		SCENE_TEST(a_failure_is_told_once_at_any_size, &s),
		SCENE_TEST(the_past_has_the_failure_as_it_was, &s),
		SCENE_TEST(graphs_mark_the_failure, &s),
		SCENE_TEST(a_repaired_incident_yields_to_a_new_outage, &s),
		SCENE_TEST(the_guide_stays_until_its_step_is_done, &s),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
