/* Steps without which a guest stands still, or stays off: a moment's trouble must not
 * end them, and what was given up all the same is told. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "core/base/mem.h"
#include "tests/lib/jobrig.h"

enum { MIN = 60 * 1000 };

static const struct job_step *
step(struct jobrig *g, uint64_t id, size_t i)
{
	return &jobrig_job(g, id)->steps[i];
}

/* --- The end of a migration ----------------------------------------------------- */

/* web1 is on its way from h0 to h1, and waits there to be let run. */
static uint64_t
hand_over(struct jobrig *g)
{
	struct plan p;
	struct request r;
	uint64_t id;

	world_dom(&g->w, 0, 7, 1, "web1");
	world_send(&g->w, 0);
	plan_init(&p);
	p.title = x_strdup("migrate web1 from h0 to h1");
	jobrig_request(&r, REQ_MIGRATE, 0, 1, 7);
	r.flags = REQUEST_PAUSED;
	plan_add(&p, &r, NULL);
	jobrig_request(&r, REQ_UNPAUSE, 1, 1, REQUEST_LATER_DOMID);
	plan_add(&p, &r, NULL);
	plan_after(&p, 1, 0);
	id = jobs_add(g->jobs, &p, "alice", g->w.now, g->wall_ms);
	plan_free(&p);
	jobrig_turn(g);
	jobrig_news(g, RUN_STARTED, 0, NULL);
	return id;
}

static void
arrive(struct jobrig *g)
{
	world_undom(&g->w, 0, 7);
	world_dom(&g->w, 1, 3, 1, "web1")->flags = DOM_PAUSED;
}

static uint64_t
arrived(struct jobrig *g)
{
	uint64_t id = hand_over(g);

	arrive(g);
	jobrig_news(g, RUN_ENDED, 0, NULL);
	return id;
}

static void
runs_at_last(struct jobrig *g, uint64_t id)
{
	assert_string_equal(g->argv, "xl unpause 3");
	jobrig_news(g, RUN_STARTED, 0, NULL);
	g->w.obs[1].doms[1].flags = DOM_BLOCKED;
	jobrig_news(g, RUN_ENDED, 0, NULL);
	jobrig_pass(g, 2000);
	assert_int_equal(jobrig_job(g, id)->state, JOB_DONE);
}

static void
test_links_lost(void **state)
{
	struct jobrig *g = *state;
	uint64_t id = hand_over(g);

	jobrig_news(g, RUN_UNHEARD, 0, "cut");
	world_link(&g->w, 0, LINK_DOWN, "cut");
	world_link(&g->w, 1, LINK_DOWN, "cut");
	jobrig_pass(g, 20 * MIN);
	assert_int_equal(step(g, id, 0)->state, STEP_UNKNOWN);
	arrive(g);
	world_link(&g->w, 0, LINK_LIVE, NULL);
	world_link(&g->w, 1, LINK_LIVE, NULL);
	jobrig_pass(g, 2000);
	jobrig_news(g, RUN_STARTED, 0, NULL);
	jobrig_news(g, RUN_ENDED, 0, NULL);
	jobrig_pass(g, 3000);
	runs_at_last(g, id);
}

/* It arrives when nobody waits for it any more, and stands still there. */
static void
test_links_lost_cancelled(void **state)
{
	struct jobrig *g = *state;
	uint64_t id = hand_over(g);

	jobrig_news(g, RUN_UNHEARD, 0, "cut");
	world_link(&g->w, 0, LINK_DOWN, "cut");
	world_link(&g->w, 1, LINK_DOWN, "cut");
	jobs_cancel(g->jobs, id);
	jobrig_pass(g, 20 * MIN);
	assert_true(job_over(jobrig_job(g, id)));
	jobrig_said(g);
	arrive(g);
	world_link(&g->w, 0, LINK_LIVE, NULL);
	world_link(&g->w, 1, LINK_LIVE, NULL);
	jobrig_pass(g, 3000);
	assert_non_null(strstr(jobrig_said(g), ", but the next step was "
	    "abandoned: unpause web1 on h1\n"));
}

static void
test_target_lost(void **state)
{
	struct jobrig *g = *state;
	uint64_t id = arrived(g);

	world_link(&g->w, 1, LINK_DOWN, "cut");
	jobrig_pass(g, 5 * MIN);
	world_link(&g->w, 1, LINK_LIVE, NULL);
	jobrig_pass(g, 5000);
	runs_at_last(g, id);
}

/* Its domain on the source is torn down for longer than that is waited for. */
static void
test_source_dies_slowly(void **state)
{
	struct jobrig *g = *state;
	uint64_t id = hand_over(g);

	g->w.obs[0].doms[1].flags = DOM_DYING;
	world_dom(&g->w, 1, 3, 1, "web1")->flags = DOM_PAUSED;
	jobrig_news(g, RUN_ENDED, 0, NULL);
	jobrig_pass(g, 2 * MIN);
	assert_int_equal(step(g, id, 0)->state, STEP_UNKNOWN);
	world_undom(&g->w, 0, 7);
	jobrig_pass(g, 3000);
	runs_at_last(g, id);
}

/* xl is killed where it receives: nobody waits for what only a repair can end. */
static void
test_broken_in_the_middle(void **state)
{
	struct jobrig *g = *state;
	uint64_t id = hand_over(g);

	world_dom(&g->w, 1, 3, 1, "web1--incoming")->flags = DOM_PAUSED;
	jobrig_news(g, RUN_ENDED, 1, NULL);
	jobrig_pass(g, 2 * MIN);
	assert_int_equal(step(g, id, 0)->state, STEP_UNKNOWN);
	assert_int_equal(jobrig_job(g, id)->state, JOB_UNKNOWN);
}

/* xenstored was too slow for the guard, or another command had the VM's lock. */
static void
test_host_refuses(void **state)
{
	struct jobrig *g = *state;
	uint64_t id = arrived(g);

	jobrig_pass(g, 2000);
	for (int i = 0; i < 3; i++) {
		assert_string_equal(g->argv, "xl unpause 3");
		g->argv[0] = '\0';
		jobrig_news(g, RUN_GUARDED, 0, "xenstored did not answer");
		jobrig_pass(g, 8000);
	}
	runs_at_last(g, id);
}

static void
test_host_refuses_for_good(void **state)
{
	struct jobrig *g = *state;
	uint64_t id = arrived(g);

	for (int i = 0; i < 20 && !job_over(jobrig_job(g, id)); i++) {
		jobrig_news(g, RUN_GUARDED, 0, "xenstored did not answer");
		jobrig_pass(g, MIN);
	}
	assert_int_equal(jobrig_job(g, id)->state, JOB_FAILED);
	assert_non_null(strstr(jobrig_job(g, id)->outcome, "xenstored"));
}

/* The journal is locked for a moment, or full for good but for what is kept free. */
static void
test_journal_refuses(void **state)
{
	struct jobrig *g = *state;
	uint64_t id = hand_over(g);

	arrive(g);
	g->disk_full = "database is locked";
	jobrig_news(g, RUN_ENDED, 0, NULL);
	jobrig_pass(g, 3000);
	g->disk_full = NULL;
	jobrig_pass(g, 20000);
	runs_at_last(g, id);
}

/* One that gets on is never overdue. */
static void
test_large_vm(void **state)
{
	struct jobrig *g = *state;
	uint64_t id = hand_over(g);
	char line[80];

	for (int i = 1; i < 40; i++) {
		snprintf(line, sizeof line, "xc: progress: Frames iteration 0: "
		    "%d/100   %d%%\n", i, i);
		jobrig_news(g, RUN_OUTPUT, 0, line);
		jobrig_pass(g, 10 * MIN);
	}
	assert_null(strstr(jobrig_said(g), "cancel"));
	assert_int_equal(step(g, id, 0)->state, STEP_RUNNING);
	jobrig_pass(g, 70 * MIN); /* now it hangs */
	assert_int_equal(step(g, id, 0)->state, STEP_UNKNOWN);
}

/* --- The start of what was shut down ----------------------------------------------- */

static uint64_t
move_cold(struct jobrig *g)
{
	struct plan p;
	struct request r;
	uint64_t id;

	world_dom(&g->w, 0, 7, 1, "web1");
	world_send(&g->w, 0);
	plan_init(&p);
	p.title = x_strdup("move web1 from h0 to h1");
	jobrig_request(&r, REQ_SHUTDOWN, 0, 1, 7);
	plan_add(&p, &r, NULL);
	jobrig_request(&r, REQ_START, 1, 1, REQUEST_NO_DOMID);
	plan_after(&p, plan_add(&p, &r, NULL), 0);
	plan_release(&p, 1, &g->w.conf);
	id = jobs_add(g->jobs, &p, "alice", g->w.now, g->wall_ms);
	plan_free(&p);
	jobrig_turn(g);
	jobrig_news(g, RUN_STARTED, 0, NULL);
	jobrig_news(g, RUN_ENDED, 0, NULL);
	return id;
}

static void
stop_it(struct jobrig *g)
{
	struct obs_dom *d = &g->w.obs[0].doms[1];

	d->flags = DOM_SHUTDOWN;
	d->reason = REASON_POWEROFF;
	jobrig_pass(g, 1000);
	world_undom(&g->w, 0, 7);
}

/* It installs its updates first. */
static void
test_slow_shutdown(void **state)
{
	struct jobrig *g = *state;
	uint64_t id = move_cold(g);

	jobrig_pass(g, 12 * MIN);
	assert_int_equal(step(g, id, 0)->state, STEP_UNKNOWN);
	assert_false(job_over(jobrig_job(g, id)));
	stop_it(g);
	jobrig_pass(g, 17000); /* there it might start again by itself */
	assert_string_equal(g->argv, "xl create -p /etc/xen/web1.cfg");
}

/* A busy host is slow to remove the domain, and the start must not give up. */
static void
test_slow_teardown(void **state)
{
	struct jobrig *g = *state;
	uint64_t id = move_cold(g);
	struct obs_dom *d = &g->w.obs[0].doms[1];

	d->flags = DOM_SHUTDOWN;
	d->reason = REASON_POWEROFF;
	jobrig_pass(g, 100000);
	assert_false(job_over(jobrig_job(g, id)));
	world_undom(&g->w, 0, 7);
	jobrig_pass(g, 17000);
	assert_string_equal(g->argv, "xl create -p /etc/xen/web1.cfg");
}

/* Somebody loses patience with it. */
static void
test_killed_shutdown(void **state)
{
	struct jobrig *g = *state;
	uint64_t id = move_cold(g);

	jobrig_pass(g, 6 * MIN);
	assert_int_equal(step(g, id, 0)->state, STEP_UNKNOWN);
	jobrig_add(g, REQ_DESTROY, 0, 1, 7);
	jobrig_pass(g, 2000);
	assert_string_equal(g->argv, "xl destroy 7");
	jobrig_news(g, RUN_STARTED, 0, NULL);
	world_undom(&g->w, 0, 7);
	jobrig_news(g, RUN_ENDED, 0, NULL);
	jobrig_pass(g, 17000);
	assert_string_equal(g->argv, "xl create -p /etc/xen/web1.cfg");
}

static void
test_too_slow_shutdown(void **state)
{
	struct jobrig *g = *state;
	uint64_t id = move_cold(g);

	jobrig_pass(g, 40 * MIN);
	assert_true(job_over(jobrig_job(g, id)));
	jobrig_said(g);
	stop_it(g);
	jobrig_pass(g, 3000);
	assert_non_null(strstr(jobrig_said(g), ", but the next step was "
	    "abandoned: start web1 on h1\n"));
	assert_int_equal(jobrig_job(g, id)->state, JOB_FAILED);
}

/* The host that it has been shut down on falls silent. */
static uint64_t
move_and_lose_host(struct jobrig *g)
{
	uint64_t id = move_cold(g);

	stop_it(g);
	jobrig_pass(g, 2000);
	world_link(&g->w, 0, LINK_DOWN, "cut");
	return id;
}

/* h0 may have it again for all that anybody knows. */
static void
test_silent_after_shutdown(void **state)
{
	struct jobrig *g = *state;
	uint64_t id = move_and_lose_host(g);

	jobrig_pass(g, 5000);
	assert_non_null(step(g, id, 1)->awaits);
	assert_non_null(strstr(step(g, id, 1)->awaits, "xendeck failover h0"));
	jobrig_pass(g, 10 * MIN);
	assert_int_equal(step(g, id, 1)->state, STEP_WAITING);
	assert_non_null(strstr(step(g, id, 1)->awaits, "h0 cannot be reached"));
	world_link(&g->w, 0, LINK_LIVE, NULL);
	jobrig_pass(g, 17000);
	assert_string_equal(g->argv, "xl create -p /etc/xen/web1.cfg");
}

static void
test_silent_for_good(void **state)
{
	struct jobrig *g = *state;
	uint64_t id = move_and_lose_host(g);

	jobrig_pass(g, 20 * MIN);
	assert_int_equal(step(g, id, 1)->state, STEP_FAILED);
	assert_non_null(strstr(step(g, id, 1)->outcome, "and is off: "));
}

/* So is h0, and h1 comes and goes: the two never answer at once. */
static void
test_silent_in_turn(void **state)
{
	struct jobrig *g = *state;
	uint64_t id = move_and_lose_host(g);

	for (int i = 0; i < 180; i++) {
		world_link(&g->w, 1, LINK_DOWN, "cut");
		jobrig_pass(g, 5000);
		world_link(&g->w, 1, LINK_LIVE, NULL);
		jobrig_pass(g, 15000);
	}
	assert_int_equal(step(g, id, 1)->state, STEP_FAILED);
	assert_non_null(strstr(step(g, id, 1)->outcome, "and is off: "));
}

/* h0 was rebooted, and might start it by itself for a while. */
static void
test_silent_for_a_reboot(void **state)
{
	struct jobrig *g = *state;
	uint64_t id = move_and_lose_host(g);

	world_def(&g->w, 0, "web1");
	jobrig_pass(g, 2 * MIN);
	g->w.obs[0].host.boot_id = "boot-9";
	world_link(&g->w, 0, LINK_LIVE, NULL);
	for (int s = 20; s < 170; s += 10) {
		g->w.obs[0].host.uptime_s = s;
		jobrig_pass(g, 10000);
	}
	assert_int_equal(step(g, id, 1)->state, STEP_WAITING);
	g->w.obs[0].host.uptime_s = 200;
	jobrig_pass(g, 17000);
	assert_string_equal(g->argv, "xl create -p /etc/xen/web1.cfg");
}

static void
test_silent_after_shutdown_cancelled(void **state)
{
	struct jobrig *g = *state;
	uint64_t id = move_and_lose_host(g);

	jobrig_pass(g, MIN);
	jobs_cancel(g->jobs, id);
	jobrig_pass(g, 1000);
	assert_true(job_over(jobrig_job(g, id)));
	assert_non_null(strstr(jobrig_job(g, id)->outcome, "web1 is off"));
}

/* Of several, the first that was given up is another one. */
static void
test_cancelled_between_halves(void **state)
{
	struct jobrig *g = *state;
	struct plan p;
	struct request r;
	uint64_t id;

	world_dom(&g->w, 0, 7, 1, "web1");
	world_dom(&g->w, 0, 8, 2, "web2");
	world_send(&g->w, 0);
	plan_init(&p);
	p.title = x_strdup("evacuate h0");
	jobrig_request(&r, REQ_SHUTDOWN, 0, 1, 7);
	plan_add(&p, &r, NULL);
	jobrig_request(&r, REQ_PAUSE, 0, 2, 8);
	plan_after(&p, plan_add(&p, &r, NULL), 0);
	jobrig_request(&r, REQ_START, 1, 1, REQUEST_NO_DOMID);
	plan_after(&p, plan_add(&p, &r, NULL), 0);
	id = jobs_add(g->jobs, &p, "alice", g->w.now, g->wall_ms);
	plan_free(&p);
	jobrig_turn(g);
	jobrig_news(g, RUN_STARTED, 0, NULL);
	world_undom(&g->w, 0, 7);
	world_send(&g->w, 0);
	jobs_cancel(g->jobs, id);
	jobrig_news(g, RUN_ENDED, 0, NULL);
	jobrig_pass(g, 2000);
	assert_int_equal(jobrig_job(g, id)->state, JOB_CANCELLED);
	assert_string_equal(jobrig_job(g, id)->outcome, "evacuate h0: web1 is "
	    "off until you start it; cancelled before it started");
}

/* Its guest takes its time, and ends when nobody waits for it any more. */
static void
test_off_after_cancelled(void **state)
{
	struct jobrig *g = *state;
	uint64_t id = move_cold(g);

	jobs_cancel(g->jobs, id);
	jobrig_pass(g, 2000);
	assert_int_equal(jobrig_job(g, id)->state, JOB_UNKNOWN);
	jobrig_said(g);
	world_undom(&g->w, 0, 7);
	jobrig_pass(g, 2000);
	assert_non_null(strstr(jobrig_said(g), "result now known: web1 has "
	    "stopped on h0; it is off until you start it\n"));
	assert_non_null(strstr(jobrig_job(g, id)->outcome, "web1 is off until "
	    "you start it"));
}

/* It falls silent a moment later: what was made on h1 stays there, paused. */
static void
test_silent_before_release(void **state)
{
	struct jobrig *g = *state;

	move_cold(g);
	stop_it(g);
	jobrig_pass(g, 17000);
	assert_string_equal(g->argv, "xl create -p /etc/xen/web1.cfg");
	world_link(&g->w, 0, LINK_DOWN, "cut");
	jobrig_news(g, RUN_STARTED, 0, NULL);
	world_dom(&g->w, 1, 3, 1, "web1")->flags = DOM_PAUSED;
	jobrig_news(g, RUN_ENDED, 0, NULL);
	jobrig_pass(g, 10 * MIN);
	assert_string_equal(g->argv, "xl create -p /etc/xen/web1.cfg");
	world_link(&g->w, 0, LINK_LIVE, NULL);
	jobrig_pass(g, 17000);
	assert_string_equal(g->argv, "xl unpause 3");
}

/* --- Taken over ------------------------------------------------------------------- */

/* web1 was to go from h0 to h1, and web2 to be started then. */
static struct job *
left_move(struct jobrig *g)
{
	struct plan p;
	struct request r;
	struct job *job;

	plan_init(&p);
	jobrig_request(&r, REQ_SHUTDOWN, 0, 1, 7);
	plan_add(&p, &r, NULL);
	jobrig_request(&r, REQ_START, 1, 1, REQUEST_NO_DOMID);
	plan_after(&p, plan_add(&p, &r, NULL), 0);
	jobrig_request(&r, REQ_START, 1, 2, REQUEST_NO_DOMID);
	plan_after(&p, plan_add(&p, &r, NULL), 1);
	job = job_new("old-4", &p, "bob", g->wall_ms - 180 * MIN);
	plan_free(&p);
	return job;
}

/* A console dies in the middle of a long evacuation. */
static void
test_long_job_goes_on(void **state)
{
	struct jobrig *g = *state;
	struct job *job = left_move(g);

	job->steps[0].state = STEP_DONE;
	job->steps[0].status = 0;
	job->steps[0].ended_ms = g->wall_ms - MIN;
	jobs_adopt(g->jobs, job, g->w.now, g->wall_ms);
	jobrig_pass(g, 2000);
	assert_string_equal(g->argv, "xl create /etc/xen/web1.cfg");
}

/* The next console comes in the morning: what was shut down is off since then, and
 * nobody expects the rest. */
static void
test_off_since_yesterday(void **state)
{
	struct jobrig *g = *state;
	struct job *job = left_move(g);
	uint64_t id;

	job->steps[0].state = STEP_DONE;
	job->steps[0].status = 0;
	job->steps[0].ended_ms = g->wall_ms - 170 * MIN;
	id = jobs_adopt(g->jobs, job, g->w.now, g->wall_ms);
	jobrig_pass(g, 2000);
	assert_string_equal(g->argv, "xl create /etc/xen/web1.cfg");
	assert_int_equal(step(g, id, 2)->state, STEP_SKIPPED);
}

/* The same, when nobody has heard that it has stopped. */
static void
test_stopped_unheard_yesterday(void **state)
{
	struct jobrig *g = *state;
	struct job *job = left_move(g);
	uint64_t id;

	job->steps[0].state = STEP_RUNNING;
	job->steps[0].tries = 1;
	job->steps[0].began_ms = g->wall_ms - 170 * MIN;
	snprintf(job->steps[0].run_id, sizeof job->steps[0].run_id,
	    "old-4-1-1");
	id = jobs_adopt(g->jobs, job, g->w.now, g->wall_ms);
	jobrig_pass(g, 2000);
	assert_int_equal(step(g, id, 1)->state, STEP_WAITING);
	jobrig_news(g, RUN_STARTED, 0, NULL);
	jobrig_news(g, RUN_ENDED, 0, NULL);
	jobrig_pass(g, 17000);
	assert_string_equal(g->argv, "xl create /etc/xen/web1.cfg");
	assert_int_equal(step(g, id, 2)->state, STEP_SKIPPED);
}

#define TEST(f) cmocka_unit_test_setup_teardown(f, jobrig_setup, jobrig_teardown)

int
main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(test_links_lost),
		TEST(test_links_lost_cancelled),
		TEST(test_target_lost),
		TEST(test_source_dies_slowly),
		TEST(test_broken_in_the_middle),
		TEST(test_host_refuses),
		TEST(test_host_refuses_for_good),
		TEST(test_journal_refuses),
		TEST(test_large_vm),
		TEST(test_slow_shutdown),
		TEST(test_slow_teardown),
		TEST(test_killed_shutdown),
		TEST(test_too_slow_shutdown),
		TEST(test_silent_after_shutdown),
		TEST(test_silent_for_good),
		TEST(test_silent_in_turn),
		TEST(test_silent_for_a_reboot),
		TEST(test_silent_after_shutdown_cancelled),
		TEST(test_cancelled_between_halves),
		TEST(test_off_after_cancelled),
		TEST(test_silent_before_release),
		TEST(test_long_job_goes_on),
		TEST(test_off_since_yesterday),
		TEST(test_stopped_unheard_yesterday),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
