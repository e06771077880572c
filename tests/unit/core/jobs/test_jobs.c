/* Jobs, rule by rule. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "core/planner/goal.h"
#include "core/base/mem.h"
#include "tests/lib/jobrig.h"

static const struct job_step *
step(struct jobrig *g, uint64_t id, size_t i)
{
	return &jobrig_job(g, id)->steps[i];
}

/* --- The plain case --------------------------------------------------------- */

static void
test_start(void **state)
{
	struct jobrig *g = *state;
	uint64_t id = jobrig_add(g, REQ_START, 0, 1, REQUEST_NO_DOMID);

	assert_int_equal(jobrig_job(g, id)->state, JOB_NOTING);
	jobrig_turn(g);
	assert_string_equal(jobrig_said(g),
	    "write job\n"
	    "write intent 1: xl create /etc/xen/web1.cfg\n"
	    "start k-1-1-1\n");
	assert_string_equal(g->argv, "xl create /etc/xen/web1.cfg");
	assert_int_equal(step(g, id, 0)->state, STEP_RUNNING);
	jobrig_news(g, RUN_STARTED, 0, NULL);
	jobrig_pass(g, 3000);
	world_dom(&g->w, 0, 7, 1, "web1");
	jobrig_news(g, RUN_ENDED, 0, NULL);
	assert_int_equal(step(g, id, 0)->state, STEP_SETTLING);
	assert_string_equal(jobrig_said(g), "look h0\n");
	jobrig_pass(g, 1000);
	assert_string_equal(jobrig_said(g),
	    "write outcome 1: done\n"
	    "forget k-1-1-1\n"
	    "write end: done\n"
	    "tell: web1 runs on h0\n");
	assert_int_equal(jobrig_job(g, id)->state, JOB_DONE);
	assert_string_equal(jobrig_job(g, id)->outcome, "web1 runs on h0");
	assert_int_equal(jobs_running(g->jobs), 0);
}

/* --- The journal ------------------------------------------------------------ */

static void
test_refused_by_journal(void **state)
{
	struct jobrig *g = *state;
	uint64_t id;

	g->disk_full = "another xendeck has web1";
	id = jobrig_add(g, REQ_START, 0, 1, REQUEST_NO_DOMID);
	jobrig_turn(g);
	assert_string_equal(jobrig_said(g), "write job\n"
	    "tell: a job: another xendeck has web1\n");
	assert_int_equal(jobrig_job(g, id)->state, JOB_REFUSED);
	jobrig_pass(g, 10000);
	assert_string_equal(jobrig_said(g), "");
}

/* Nothing starts before the intent is safe, however long that takes. */
static void
test_waits_for_intent(void **state)
{
	struct jobrig *g = *state;
	uint64_t id;

	jobrig_add(g, REQ_START, 0, 1, REQUEST_NO_DOMID);
	jobrig_turn(g);
	jobrig_said(g);
	g->mute = true;
	jobrig_news(g, RUN_GUARDED, 0, "no"); /* that one is over */
	id = jobrig_add(g, REQ_START, 0, 2, REQUEST_NO_DOMID);
	jobrig_turn(g);
	jobs_written(g->jobs, g->seq, NULL, g->w.now);
	jobrig_turn(g);
	assert_non_null(strstr(jobrig_said(g), "write intent 1"));
	jobrig_pass(g, 5000);
	assert_string_equal(jobrig_said(g), "");
	assert_int_equal(step(g, id, 0)->state, STEP_NOTING);
	jobs_written(g->jobs, g->seq, NULL, g->w.now);
	jobrig_turn(g);
	assert_string_equal(jobrig_said(g), "start k-2-1-1\n");
}

/* What was safe when the journal was asked need not be when it answers. */
static void
test_asked_again_before_start(void **state)
{
	struct jobrig *g = *state;

	jobrig_add(g, REQ_START, 0, 1, REQUEST_NO_DOMID);
	g->mute = true;
	jobrig_turn(g);
	jobs_written(g->jobs, g->seq, NULL, g->w.now);
	jobrig_turn(g);
	jobrig_said(g);
	world_dom(&g->w, 1, 4, 1, "web1");
	jobrig_pass(g, 2000);
	jobs_written(g->jobs, g->seq, NULL, g->w.now);
	g->mute = false;
	jobrig_turn(g);
	assert_null(strstr(jobrig_said(g), "start k-"));
	assert_int_equal(jobs_at(g->jobs, 0)->state, JOB_FAILED);
	assert_non_null(strstr(jobs_at(g->jobs, 0)->outcome, "h1"));
}

static void
test_intent_not_written(void **state)
{
	struct jobrig *g = *state;
	uint64_t id = jobrig_add(g, REQ_START, 0, 1, REQUEST_NO_DOMID);

	g->mute = true;
	jobrig_turn(g);
	jobs_written(g->jobs, g->seq, NULL, g->w.now);
	jobrig_turn(g);
	jobrig_said(g);
	g->mute = false;
	g->disk_full = "disk full";
	jobs_written(g->jobs, g->seq, "disk full", g->w.now);
	jobrig_pass(g, 60000);
	assert_null(strstr(jobrig_said(g), "start k-"));
	assert_int_equal(step(g, id, 0)->state, STEP_SKIPPED);
	assert_true(job_over(jobrig_job(g, id)));
	assert_non_null(strstr(step(g, id, 0)->outcome, "disk full"));
}

/* A disk that fills up while it runs: the outcome stands, and is told. */
static void
test_outcome_not_written(void **state)
{
	struct jobrig *g = *state;
	uint64_t id = jobrig_add(g, REQ_PAUSE, 0, 1, 7);
	struct obs_dom *d = world_dom(&g->w, 0, 7, 1, "web1");
	const char *said;

	world_send(&g->w, 0);
	jobrig_turn(g);
	jobrig_news(g, RUN_STARTED, 0, NULL);
	g->disk_full = "disk full";
	d->flags = DOM_PAUSED;
	jobrig_news(g, RUN_ENDED, 0, NULL);
	jobrig_said(g);
	jobrig_pass(g, 1000);
	assert_int_equal(step(g, id, 0)->state, STEP_ENDING);
	jobrig_pass(g, 60000);
	assert_int_equal(step(g, id, 0)->state, STEP_DONE);
	assert_int_equal(jobrig_job(g, id)->state, JOB_DONE);
	said = jobrig_said(g);
	assert_non_null(strstr(said, "the journal lacks an outcome"));
	assert_null(strstr(said, "forget")); /* it is asked for some day */
}

/* One that was under way while very many others came and went. */
static void
test_end_of_oldest(void **state)
{
	struct jobrig *g = *state;
	struct obs_dom *d = world_dom(&g->w, 0, 7, 1, "web1");
	const char *said;

	world_send(&g->w, 0);
	jobrig_add(g, REQ_PAUSE, 0, 1, 7);
	jobrig_turn(g);
	jobrig_news(g, RUN_STARTED, 0, NULL);
	g->disk_full = "disk full";
	for (int i = 0; i < 210; i++) {
		jobrig_add(g, REQ_START, 1, 2, REQUEST_NO_DOMID);
		jobrig_turn(g);
		jobrig_said(g);
	}
	g->disk_full = NULL;
	d->flags = DOM_PAUSED;
	jobrig_news(g, RUN_ENDED, 0, NULL);
	jobrig_said(g);
	jobrig_pass(g, 1000);
	said = jobrig_said(g);
	assert_non_null(strstr(said, "write end: done"));
	assert_non_null(strstr(said, "tell: web1 is paused on h0"));
	jobrig_turn(g);
	assert_int_equal(jobs_count(g->jobs), 200);
}

/* --- Before a step ---------------------------------------------------------- */

static void
test_guard(void **state)
{
	struct jobrig *g = *state;
	uint64_t id;

	world_dom(&g->w, 0, 7, 1, "web1");
	world_send(&g->w, 0);
	jobrig_add(g, REQ_PAUSE, 0, 1, 7);
	jobrig_turn(g);
	assert_string_equal(g->argv, "xl pause 7");
	assert_int_equal(g->run_domid, 7);
	assert_string_equal(jobs_at(g->jobs, 0)->steps[0].plan.req.boot_id,
	    "boot-a");
	id = jobrig_add(g, REQ_PAUSE, 1, 2, 7);
	jobrig_turn(g);
	assert_int_equal(jobrig_job(g, id)->state, JOB_FAILED);
	assert_non_null(strstr(jobrig_job(g, id)->outcome, "h1"));
}

static void
test_rebooted_since(void **state)
{
	struct jobrig *g = *state;
	struct plan p;
	struct request r;
	uint64_t id;

	world_dom(&g->w, 0, 7, 1, "web1");
	world_send(&g->w, 0);
	plan_init(&p);
	jobrig_request(&r, REQ_PAUSE, 0, 1, 7);
	r.boot_id = x_strdup("boot-before");
	plan_add(&p, &r, NULL);
	id = jobs_add(g->jobs, &p, "alice", g->w.now, 0);
	plan_free(&p);
	jobrig_turn(g);
	assert_int_equal(jobrig_job(g, id)->state, JOB_FAILED);
	assert_non_null(strstr(jobrig_job(g, id)->outcome, "rebooted"));
	assert_null(strstr(jobrig_said(g), "start k-"));
}

/* Start, then pause what was started: its number is known only then. */
static void
test_domid_later(void **state)
{
	struct jobrig *g = *state;
	struct plan p;
	struct request r;
	uint64_t id;

	plan_init(&p);
	jobrig_request(&r, REQ_START, 0, 1, REQUEST_NO_DOMID);
	memset(&r.uuid, 0, sizeof r.uuid); /* it never ran */
	plan_add(&p, &r, NULL);
	jobrig_request(&r, REQ_PAUSE, 0, 1, REQUEST_LATER_DOMID);
	memset(&r.uuid, 0, sizeof r.uuid);
	plan_add(&p, &r, NULL);
	plan_after(&p, 1, 0);
	id = jobs_add(g->jobs, &p, "alice", g->w.now, g->wall_ms);
	plan_free(&p);
	jobrig_turn(g);
	jobrig_news(g, RUN_STARTED, 0, NULL);
	world_dom(&g->w, 0, 9, 1, "web1");
	jobrig_news(g, RUN_ENDED, 0, NULL);
	assert_null(strstr(jobrig_said(g), "xl pause"));
	jobrig_pass(g, 2000);
	assert_string_equal(g->argv, "xl pause 9");
	assert_int_equal(step(g, id, 1)->state, STEP_RUNNING);
}

/* What is only behind another step begins when that is over, whatever came of it;
 * what is after it, when it is done. */
static void
test_behind(void **state)
{
	struct jobrig *g = *state;
	struct plan p;
	struct request r;
	uint64_t id;

	plan_init(&p);
	for (unsigned vm = 1; vm <= 3; vm++) {
		jobrig_request(&r, REQ_START, 0, vm, REQUEST_NO_DOMID);
		plan_add(&p, &r, NULL);
	}
	plan_behind(&p, 1, 0);
	plan_after(&p, 2, 0);
	id = jobs_add(g->jobs, &p, "alice", g->w.now, g->wall_ms);
	plan_free(&p);
	jobrig_turn(g);
	jobrig_news(g, RUN_STARTED, 0, NULL);
	jobrig_pass(g, 2000);
	assert_int_equal(step(g, id, 1)->state, STEP_WAITING);
	jobrig_news(g, RUN_ENDED, 3, "no bridge");
	jobrig_pass(g, 5000);
	assert_int_equal(step(g, id, 0)->state, STEP_FAILED);
	assert_int_equal(step(g, id, 1)->state, STEP_RUNNING);
	assert_int_equal(step(g, id, 2)->state, STEP_SKIPPED);
}

/* --- Waiting until VMs are ready -------------------------------------------- */

/* Start web2 when web1 is ready, or not; and web3 only when it is. */
static uint64_t
add_gate(struct jobrig *g)
{
	struct plan p;
	struct request r;
	uint64_t id;

	plan_init(&p);
	p.title = x_strdup("start all");
	request_init(&r, REQ_READY);
	r.host = 0;
	r.arg = x_strdup("web1 (ping)");
	r.body = x_strdup("- 30 ping web1\n");
	r.value = 30;
	plan_add(&p, &r, NULL);
	for (unsigned vm = 2; vm <= 3; vm++) {
		jobrig_request(&r, REQ_START, 0, vm, REQUEST_NO_DOMID);
		plan_add(&p, &r, NULL);
	}
	plan_behind(&p, 1, 0);
	plan_after(&p, 2, 0);
	id = jobs_add(g->jobs, &p, "alice", g->w.now, g->wall_ms);
	plan_free(&p);
	jobrig_turn(g);
	return id;
}

static void
test_ready(void **state)
{
	struct jobrig *g = *state;
	uint64_t id = add_gate(g);

	assert_ptr_equal(job_awaited(jobrig_job(g, id)), step(g, id, 0));
	jobrig_news(g, RUN_STARTED, 0, NULL);
	jobrig_news(g, RUN_OUTPUT, 0, "web1 is ready after 7 s\n");
	jobrig_news(g, RUN_ENDED, 0, NULL);
	assert_string_equal(step(g, id, 0)->outcome, "ready on h0: "
	    "web1 (ping)");
	jobrig_pass(g, 1000);
	assert_int_equal(step(g, id, 1)->state, STEP_RUNNING);
	assert_int_equal(step(g, id, 2)->state, STEP_RUNNING);
	assert_null(job_awaited(jobrig_job(g, id)));
}

static void
test_not_ready(void **state)
{
	struct jobrig *g = *state;
	uint64_t id = add_gate(g);

	jobrig_news(g, RUN_STARTED, 0, NULL);
	jobrig_news(g, RUN_OUTPUT, 0, "web1: no address of it is known\n"
	    "web1 is not ready after 30 s: no address of it is known\n");
	jobrig_news(g, RUN_ENDED, 1, NULL);
	assert_int_equal(step(g, id, 0)->state, STEP_FAILED);
	assert_string_equal(step(g, id, 0)->outcome, "on h0 web1 is not ready "
	    "after 30 s: no address of it is known; later VMs are not started");
	assert_non_null(strstr(jobrig_said(g), "tell: on h0 web1 is not"));
	assert_int_equal(step(g, id, 1)->state, STEP_RUNNING);
	assert_int_equal(step(g, id, 2)->state, STEP_SKIPPED);
}

/* By hand, whatever was to depend on it. */
static void
test_ready_skipped(void **state)
{
	struct jobrig *g = *state;
	uint64_t id = add_gate(g);

	jobrig_news(g, RUN_STARTED, 0, NULL);
	jobrig_said(g);
	assert_int_equal(jobs_go_on(g->jobs, id, g->w.now, g->wall_ms), 1);
	assert_int_equal(jobs_go_on(g->jobs, id, g->w.now, g->wall_ms), 0);
	jobrig_turn(g);
	assert_non_null(strstr(jobrig_said(g), "cancel k-1-1-1\n"));
	assert_int_equal(step(g, id, 0)->state, STEP_DONE);
	assert_non_null(strstr(step(g, id, 0)->outcome, "skipped the wait"));
	jobrig_pass(g, 1000);
	assert_int_equal(step(g, id, 1)->state, STEP_RUNNING);
	assert_int_equal(step(g, id, 2)->state, STEP_RUNNING);
}

/* They take no place from what acts, and two wait on a host at most. A third one
 * does so for no longer than it might have waited itself. */
static void
test_ready_has_own_place(void **state)
{
	struct jobrig *g = *state;
	uint64_t first = add_gate(g), second = add_gate(g), third = add_gate(g);

	assert_int_equal(step(g, first, 0)->state, STEP_RUNNING);
	jobrig_news(g, RUN_STARTED, 0, NULL);
	assert_int_equal(step(g, second, 0)->state, STEP_RUNNING);
	assert_int_equal(step(g, third, 0)->state, STEP_WAITING);
	for (unsigned vm = 5; vm <= 6; vm++) {
		uint64_t id = jobrig_add(g, REQ_START, 0, vm,
		    REQUEST_NO_DOMID);

		jobrig_turn(g);
		assert_int_equal(step(g, id, 0)->state, STEP_RUNNING);
	}
	jobrig_pass(g, 29000);
	assert_int_equal(step(g, third, 0)->state, STEP_WAITING);
	jobrig_pass(g, 2000);
	assert_int_equal(step(g, third, 0)->state, STEP_FAILED);
	assert_non_null(strstr(step(g, third, 0)->outcome, "already waiting"));
	jobrig_said(g);
	jobs_cancel(g->jobs, first);
	jobrig_turn(g);
	assert_non_null(strstr(jobrig_said(g), "cancel k-1-1-1\n"));
}

/* Where nothing was started there is nothing to wait for. */
static void
test_ready_for_none(void **state)
{
	struct jobrig *g = *state;
	struct plan p;
	struct request r;
	uint64_t id;

	plan_init(&p);
	jobrig_request(&r, REQ_START, 0, 1, REQUEST_NO_DOMID);
	plan_add(&p, &r, NULL);
	request_init(&r, REQ_READY);
	r.host = 0;
	r.body = x_strdup("- 30 ping web1\n");
	plan_add(&p, &r, NULL);
	jobrig_request(&r, REQ_START, 0, 2, REQUEST_NO_DOMID);
	plan_add(&p, &r, NULL);
	plan_behind(&p, 1, 0);
	plan_behind(&p, 2, 1);
	id = jobs_add(g->jobs, &p, "alice", g->w.now, g->wall_ms);
	plan_free(&p);
	jobrig_turn(g);
	jobrig_news(g, RUN_STARTED, 0, NULL);
	jobrig_news(g, RUN_ENDED, 3, "no bridge");
	jobrig_pass(g, 5000);
	assert_int_equal(step(g, id, 1)->state, STEP_SKIPPED);
	assert_non_null(strstr(step(g, id, 1)->outcome, "start web1"));
	assert_int_equal(step(g, id, 2)->state, STEP_RUNNING);
}

/* A host that is lost while it waits holds nobody up for longer than it may have
 * waited itself. */
static void
test_ready_unheard(void **state)
{
	struct jobrig *g = *state;
	uint64_t id = add_gate(g);

	jobrig_news(g, RUN_STARTED, 0, NULL);
	world_link(&g->w, 0, LINK_DOWN, "cut");
	jobrig_news(g, RUN_UNHEARD, 0, "cut");
	jobrig_pass(g, 60000);
	assert_int_equal(step(g, id, 0)->state, STEP_UNHEARD);
	jobrig_pass(g, 120000);
	assert_int_equal(step(g, id, 0)->state, STEP_UNKNOWN);
	assert_int_equal(step(g, id, 2)->state, STEP_SKIPPED);
	world_link(&g->w, 0, LINK_LIVE, NULL);
	jobrig_pass(g, 2000);
	assert_int_equal(step(g, id, 1)->state, STEP_RUNNING);
}

/* web1 runs on h0, and is being shut down. */
static struct obs_dom *
shut_down(struct jobrig *g, uint64_t *id)
{
	struct obs_dom *d = world_dom(&g->w, 0, 7, 1, "web1");

	world_send(&g->w, 0);
	*id = jobrig_add(g, REQ_SHUTDOWN, 0, 1, 7);
	jobrig_turn(g);
	return d;
}

/* A guest that does not listen is killed without waiting for it any longer. */
static void
test_kill_after_shutdown(void **state)
{
	struct jobrig *g = *state;
	uint64_t a, b;

	shut_down(g, &a);
	b = jobrig_add(g, REQ_DESTROY, 0, 1, 7);
	jobrig_news(g, RUN_STARTED, 0, NULL);
	jobrig_pass(g, 2000);
	assert_int_equal(step(g, b, 0)->state, STEP_WAITING);
	jobrig_news(g, RUN_ENDED, 0, NULL);
	jobrig_pass(g, 2000);
	assert_int_equal(step(g, a, 0)->state, STEP_SETTLING);
	assert_string_equal(g->argv, "xl destroy 7");
	jobrig_news(g, RUN_STARTED, 0, NULL);
	world_undom(&g->w, 0, 7);
	jobrig_news(g, RUN_ENDED, 0, NULL);
	jobrig_pass(g, 3000);
	assert_int_equal(step(g, a, 0)->state, STEP_DONE);
	assert_int_equal(step(g, b, 0)->state, STEP_DONE);
}

/* What is just being made by somebody has no name for a moment. */
static void
test_start_beside_nameless(void **state)
{
	struct jobrig *g = *state;
	uint64_t id;

	world_dom(&g->w, 0, 9, 2, NULL);
	world_send(&g->w, 0);
	world_send(&g->w, 1);
	id = jobrig_add(g, REQ_START, 0, 1, REQUEST_NO_DOMID);
	jobrig_pass(g, 3000);
	assert_int_equal(step(g, id, 0)->state, STEP_WAITING);
	world_undom(&g->w, 0, 9);
	world_dom(&g->w, 0, 9, 2, "web2");
	jobrig_pass(g, 2000);
	assert_int_equal(step(g, id, 0)->state, STEP_RUNNING);
}

/* A shutdown that failed is settled first: after the kill nobody could tell
 * that it had not stopped the guest. */
static void
test_kill_after_failed_shutdown(void **state)
{
	struct jobrig *g = *state;
	uint64_t a, b;

	shut_down(g, &a);
	b = jobrig_add(g, REQ_DESTROY, 0, 1, 7);
	jobrig_news(g, RUN_STARTED, 0, NULL);
	jobrig_news(g, RUN_ENDED, 1, NULL);
	jobrig_turn(g);
	assert_int_equal(step(g, a, 0)->state, STEP_SETTLING);
	assert_int_equal(step(g, b, 0)->state, STEP_WAITING);
	jobrig_pass(g, 5000);
	assert_int_equal(step(g, a, 0)->state, STEP_FAILED);
	assert_string_equal(g->argv, "xl destroy 7");
}

/* One that has crashed, and whose domain is kept, will never shut down. */
static void
test_kill_after_shutdown_of_crashed(void **state)
{
	struct jobrig *g = *state;
	struct obs_dom *d = world_dom(&g->w, 0, 7, 1, "web1");
	uint64_t a;

	d->flags = DOM_SHUTDOWN;
	d->reason = REASON_CRASH;
	world_send(&g->w, 0);
	a = jobrig_add(g, REQ_SHUTDOWN, 0, 1, 7);
	jobrig_turn(g);
	jobrig_add(g, REQ_DESTROY, 0, 1, 7);
	jobrig_news(g, RUN_STARTED, 0, NULL);
	jobrig_news(g, RUN_ENDED, 1, NULL);
	jobrig_pass(g, 5000);
	assert_int_equal(step(g, a, 0)->state, STEP_FAILED);
	assert_string_equal(g->argv, "xl destroy 7");
}

/* A guest that has ended since may have run because of it. */
static void
test_unpause_killed(void **state)
{
	struct jobrig *g = *state;
	struct obs_dom *d = world_dom(&g->w, 0, 7, 1, "web1");
	uint64_t id;

	d->flags = DOM_PAUSED;
	world_send(&g->w, 0);
	id = jobrig_add(g, REQ_UNPAUSE, 0, 1, 7);
	jobrig_turn(g);
	jobrig_news(g, RUN_STARTED, 0, NULL);
	d->flags = DOM_SHUTDOWN;
	d->reason = REASON_CRASH;
	jobrig_news(g, RUN_ENDED, 143, NULL);
	jobrig_pass(g, 30000);
	assert_int_equal(step(g, id, 0)->state, STEP_UNKNOWN);
}

/* --- A start where others may start it, too ---------------------------------- */

/* Until its domain is there, paused. */
static uint64_t
begin_paused_as(struct jobrig *g, unsigned uuid)
{
	struct request r;
	struct plan p;
	uint64_t id;

	plan_init(&p);
	p.title = x_strdup("start web1 on h0");
	jobrig_request(&r, REQ_START, 0, 1, REQUEST_NO_DOMID);
	assert_int_equal(plan_release(&p, plan_add(&p, &r, NULL), &g->w.conf),
	    1);
	id = jobs_add(g->jobs, &p, "alice", g->w.now, g->wall_ms);
	plan_free(&p);
	jobrig_turn(g);
	assert_string_equal(g->argv, "xl create -p /etc/xen/web1.cfg");
	jobrig_news(g, RUN_STARTED, 0, NULL);
	world_dom(&g->w, 0, 7, uuid, "web1")->flags = DOM_PAUSED;
	return id;
}

/* And the command is over. */
static uint64_t
make_paused_as(struct jobrig *g, unsigned uuid)
{
	uint64_t id = begin_paused_as(g, uuid);

	jobrig_news(g, RUN_ENDED, 0, NULL);
	return id;
}

static uint64_t
make_paused(struct jobrig *g)
{
	return make_paused_as(g, 1);
}

/* Its definition has no UUID: it ran with one before, and comes with another. */
static void
test_release_with_another_uuid(void **state)
{
	struct jobrig *g = *state;
	uint64_t id = make_paused_as(g, 5);

	jobrig_pass(g, 3000);
	assert_string_equal(g->argv, "xl unpause 7");
	jobrig_news(g, RUN_STARTED, 0, NULL);
	g->w.obs[0].doms[1].flags = DOM_BLOCKED;
	jobrig_news(g, RUN_ENDED, 0, NULL);
	jobrig_pass(g, 1000);
	assert_int_equal(jobrig_job(g, id)->state, JOB_DONE);
}

static void
test_release(void **state)
{
	struct jobrig *g = *state;
	uint64_t id = make_paused(g);

	world_pass(&g->w, 1000);
	world_send(&g->w, 0);
	/* What was on its way before that tells nothing. */
	g->w.looked = mono_add_ms(g->w.now, -1000);
	world_send(&g->w, 1);
	g->w.looked = MONO_NEVER;
	jobrig_turn(g);
	assert_int_equal(step(g, id, 0)->state, STEP_DONE);
	assert_string_equal(step(g, id, 0)->outcome, "web1 is on h0, paused");
	assert_int_equal(step(g, id, 1)->state, STEP_WAITING);
	assert_non_null(strstr(jobrig_said(g), "look h1\n"));
	jobrig_pass(g, 1000);
	assert_string_equal(g->argv, "xl unpause 7");
	jobrig_news(g, RUN_STARTED, 0, NULL);
	g->w.obs[0].doms[1].flags = DOM_BLOCKED;
	jobrig_news(g, RUN_ENDED, 0, NULL);
	jobrig_pass(g, 1000);
	assert_int_equal(jobrig_job(g, id)->state, JOB_DONE);
	assert_string_equal(jobrig_job(g, id)->outcome, "web1 runs on h0");
}

/* Another console has made it there in that moment, and wants it paused. */
static void
test_release_is_anothers(void **state)
{
	struct jobrig *g = *state;
	uint64_t id = begin_paused_as(g, 1);

	jobrig_news(g, RUN_OUTPUT, 0, "libxl: error: libxl.c:223:"
	    "libxl__domain_rename: Domain 8:Domain with name \"web1\" already "
	    "exists.\n");
	jobrig_news(g, RUN_ENDED, 1, NULL);
	jobrig_pass(g, 90000);
	assert_string_equal(g->argv, "xl create -p /etc/xen/web1.cfg");
	assert_int_equal(jobrig_job(g, id)->state, JOB_FAILED);
	assert_non_null(strstr(jobrig_job(g, id)->outcome, "a domain named "
	    "web1 already"));
}

/* All hosts are asked as soon as it is made, be it seen already or not. */
static void
test_release_asks_all_at_once(void **state)
{
	struct jobrig *g = *state;

	make_paused(g);
	jobrig_turn(g);
	assert_non_null(strstr(jobrig_said(g), "look h1\n"));
	world_pass(&g->w, 10);
	world_send(&g->w, 1);
	world_send(&g->w, 0);
	jobrig_turn(g);
	assert_string_equal(g->argv, "xl unpause 7");
}

/* Its host has shown it when xl was not quite done. */
static void
test_release_seen_early(void **state)
{
	struct jobrig *g = *state;

	begin_paused_as(g, 1);
	world_pass(&g->w, 500);
	world_send(&g->w, 0);
	jobrig_turn(g);
	world_pass(&g->w, 10);
	jobrig_said(g);
	jobrig_news(g, RUN_ENDED, 0, NULL);
	jobrig_turn(g);
	assert_non_null(strstr(jobrig_said(g), "look h0\n"));
}

/* Somebody else has let it run on the other host. */
static void
test_release_gives_way(void **state)
{
	struct jobrig *g = *state;
	uint64_t id = make_paused(g);

	world_dom(&g->w, 1, 9, 1, "web1");
	jobrig_pass(g, 3000);
	assert_string_equal(g->argv, "xl destroy 7");
	jobrig_news(g, RUN_STARTED, 0, NULL);
	world_undom(&g->w, 0, 7);
	jobrig_news(g, RUN_ENDED, 0, NULL);
	jobrig_pass(g, 1000);
	assert_int_equal(jobrig_job(g, id)->state, JOB_FAILED);
	assert_string_equal(jobrig_job(g, id)->outcome, "start web1 on h0: "
	    "web1 does not run on h0: h1 has web1 as well, domain 9; the "
	    "domain created there never ran and was removed");
}

/* Also when only its name tells that it is the same. */
static void
test_release_gives_way_by_name(void **state)
{
	struct jobrig *g = *state;

	make_paused_as(g, 5);
	world_dom(&g->w, 1, 9, 1, "web1");
	jobrig_pass(g, 3000);
	assert_string_equal(g->argv, "xl destroy 7");
}

/* Both wait, and h0 goes first. */
static void
test_release_goes_first(void **state)
{
	struct jobrig *g = *state;
	uint64_t id = make_paused(g);

	world_dom(&g->w, 1, 9, 1, "web1")->flags = DOM_PAUSED;
	jobrig_pass(g, 8000);
	assert_int_equal(step(g, id, 1)->state, STEP_WAITING);
	world_undom(&g->w, 1, 9);
	jobrig_pass(g, 20000);
	assert_string_equal(g->argv, "xl unpause 7");
}

/* Nobody gives way: none runs. */
static void
test_release_in_vain(void **state)
{
	struct jobrig *g = *state;

	make_paused(g);
	world_dom(&g->w, 1, 9, 1, "web1")->flags = DOM_PAUSED;
	jobrig_pass(g, 50000);
	assert_string_equal(g->argv, "xl create -p /etc/xen/web1.cfg");
	jobrig_pass(g, 15000);
	assert_string_equal(g->argv, "xl destroy 7");
}

/* h1 was sworn to be dead, and comes back while the job still has VMs to start: what it
 * defines it starts by itself, a while after it answers. */
static void
test_sworn_host_comes_back(void **state)
{
	struct jobrig *g = *state;
	struct request r;
	struct plan p;
	uint64_t id;

	world_def(&g->w, 1, "web1");
	world_send(&g->w, 1);
	world_link(&g->w, 1, LINK_DOWN, "cut");
	plan_init(&p);
	jobrig_request(&r, REQ_PROBE, 0, 2, REQUEST_NO_DOMID);
	plan_add(&p, &r, NULL);
	jobrig_request(&r, REQ_START, 0, 1, REQUEST_NO_DOMID);
	r.flags = REQUEST_SWORN;
	plan_after(&p, plan_add(&p, &r, NULL), 0);
	id = jobs_add(g->jobs, &p, "alice", g->w.now, g->wall_ms);
	plan_free(&p);
	jobrig_pass(g, 10000);
	world_link(&g->w, 1, LINK_LIVE, NULL);
	g->w.obs[1].host.boot_id = "boot-c";
	g->w.obs[1].host.uptime_s = 40;
	world_send(&g->w, 1);
	jobrig_news(g, RUN_STARTED, 0, NULL);
	jobrig_news(g, RUN_ENDED, 0, NULL);
	jobrig_pass(g, 100000);
	assert_int_equal(step(g, id, 0)->state, STEP_DONE);
	assert_int_equal(step(g, id, 1)->state, STEP_WAITING);
	g->w.obs[1].host.uptime_s = 190; /* it has not */
	jobrig_pass(g, 2000);
	assert_string_equal(g->argv, "xl create /etc/xen/web1.cfg");
}

/* The next try to reach it may be a minute away. */
static void
test_sworn_host_is_tried(void **state)
{
	struct jobrig *g = *state;
	struct request r;
	struct plan p;

	world_link(&g->w, 1, LINK_DOWN, "cut");
	plan_init(&p);
	jobrig_request(&r, REQ_START, 0, 1, REQUEST_NO_DOMID);
	r.flags = REQUEST_SWORN;
	plan_add(&p, &r, NULL);
	jobs_add(g->jobs, &p, "alice", g->w.now, g->wall_ms);
	plan_free(&p);
	jobrig_turn(g);
	assert_non_null(strstr(jobrig_said(g), "start k-1-1-1\nlook h1\n"));
}

/* Who has just begun to listen may have looked while its guest rebooted. */
static void
test_release_watches(void **state)
{
	struct jobrig *g = *state;

	world_link(&g->w, 1, LINK_DOWN, "cut");
	world_pass(&g->w, 1000);
	world_link(&g->w, 1, LINK_LIVE, NULL);
	world_send(&g->w, 1);
	make_paused(g);
	jobrig_pass(g, 4000);
	assert_string_equal(g->argv, "xl create -p /etc/xen/web1.cfg");
	jobrig_pass(g, 2000);
	assert_string_equal(g->argv, "xl unpause 7");
}

/* h1 was sworn to be dead, answers for a moment, and has web1. That the clock on the
 * wall has gone back since does not make the oath a later one. */
static void
test_oath_and_clock(void **state)
{
	struct jobrig *g = *state;
	struct request r;
	struct plan p;
	uint64_t id;

	world_dom(&g->w, 1, 9, 1, "web1");
	world_send(&g->w, 1);
	world_link(&g->w, 1, LINK_DOWN, "cut");
	plan_init(&p);
	jobrig_request(&r, REQ_PROBE, 0, 2, REQUEST_NO_DOMID);
	plan_add(&p, &r, NULL);
	jobrig_request(&r, REQ_START, 0, 1, REQUEST_NO_DOMID);
	r.flags = REQUEST_SWORN;
	plan_after(&p, plan_add(&p, &r, NULL), 0);
	jobrig_pass(g, 1000);
	id = jobs_add(g->jobs, &p, "alice", g->w.now, g->wall_ms);
	plan_free(&p);
	g->wall_ms -= 3600 * 1000;
	jobrig_pass(g, 1000);
	world_link(&g->w, 1, LINK_LIVE, NULL);
	world_send(&g->w, 1);
	world_link(&g->w, 1, LINK_DOWN, "cut");
	jobrig_news(g, RUN_STARTED, 0, NULL);
	jobrig_news(g, RUN_ENDED, 0, NULL);
	jobrig_pass(g, 40000);
	assert_int_equal(step(g, id, 0)->state, STEP_DONE);
	assert_int_equal(step(g, id, 1)->state, STEP_FAILED);
	assert_non_null(strstr(step(g, id, 1)->outcome, "h1 was confirmed "
	    "down, but has since"));
}

/* Nor is there an end to it before another VM has arrived there. */
static void
test_release_watches_arrival(void **state)
{
	struct jobrig *g = *state;

	world_link(&g->w, 1, LINK_DOWN, "cut");
	world_pass(&g->w, 1000);
	world_link(&g->w, 1, LINK_LIVE, NULL);
	world_dom(&g->w, 1, 9, 9, "big--incoming");
	world_send(&g->w, 1);
	make_paused(g);
	jobrig_pass(g, 20000);
	assert_string_equal(g->argv, "xl create -p /etc/xen/web1.cfg");
	g->w.obs[1].doms[1].name = "big";
	jobrig_pass(g, 4000);
	assert_string_equal(g->argv, "xl create -p /etc/xen/web1.cfg");
	jobrig_pass(g, 3000);
	assert_string_equal(g->argv, "xl unpause 7");
}

/* One that tells that none reboots need not be watched. */
static void
test_release_at_once(void **state)
{
	struct jobrig *g = *state;

	world_link(&g->w, 1, LINK_DOWN, "cut");
	world_pass(&g->w, 1000);
	world_link(&g->w, 1, LINK_LIVE, NULL);
	g->w.obs[1].host.whole = true;
	world_send(&g->w, 1);
	g->w.obs[1].host.whole = false;
	make_paused(g);
	jobrig_pass(g, 1000);
	assert_string_equal(g->argv, "xl unpause 7");
}

static void
test_host_not_connected(void **state)
{
	struct jobrig *g = *state;
	uint64_t a = jobrig_add(g, REQ_START, 0, 1, REQUEST_NO_DOMID);
	uint64_t b;

	world_link(&g->w, 0, LINK_DOWN, "no route");
	jobrig_pass(g, 30000);
	assert_int_equal(step(g, a, 0)->state, STEP_WAITING);
	b = jobrig_add(g, REQ_PROBE, 0, 2, REQUEST_NO_DOMID);
	jobrig_pass(g, 40000);
	assert_int_equal(step(g, a, 0)->state, STEP_FAILED);
	assert_non_null(strstr(step(g, a, 0)->outcome, "no route"));
	assert_null(strstr(jobrig_said(g), "start k-"));
	assert_int_equal(step(g, b, 0)->state, STEP_WAITING);
}

/* A host that has much to do is silent for a moment: nobody can tell then that the
 * VM does not run there. */
static void
test_silent_host(void **state)
{
	struct jobrig *g = *state;
	uint64_t id;

	world_pass(&g->w, g->w.conf.stale_ms + 1);
	world_send(&g->w, 0);
	assert_int_equal(model_host(g->w.model, 1)->health, HOST_STALE);
	id = jobrig_add(g, REQ_START, 0, 1, REQUEST_NO_DOMID);
	jobrig_turn(g);
	assert_int_equal(step(g, id, 0)->state, STEP_WAITING);
	jobrig_pass(g, 1000);
	assert_int_equal(step(g, id, 0)->state, STEP_RUNNING);
}

/* A runner that cannot: tried again under other names, then given up. */
static void
test_not_started(void **state)
{
	struct jobrig *g = *state;
	uint64_t id = jobrig_add(g, REQ_START, 0, 1, REQUEST_NO_DOMID);
	const char *said;

	g->no_start = true;
	jobrig_pass(g, 10000);
	said = jobrig_said(g);
	assert_non_null(strstr(said, "start k-1-1-1\n"));
	assert_non_null(strstr(said, "start k-1-1-2\n"));
	assert_int_equal(jobrig_job(g, id)->state, JOB_RUNNING);
	jobrig_pass(g, 120000);
	assert_int_equal(jobrig_job(g, id)->state, JOB_FAILED);
	assert_non_null(strstr(step(g, id, 0)->outcome, "not connected"));
}

static void
test_places(void **state)
{
	struct jobrig *g = *state;
	size_t running = 0;

	for (unsigned i = 0; i < 5; i++)
		jobrig_add(g, REQ_START, 0, 1 + i, REQUEST_NO_DOMID);
	jobrig_add(g, REQ_START, 1, 9, REQUEST_NO_DOMID);
	jobrig_turn(g);
	for (size_t i = 0; i < 6; i++)
		running += jobs_at(g->jobs, i)->steps[0].state == STEP_RUNNING;
	assert_int_equal(running, 3);
	assert_int_equal(jobs_at(g->jobs, 5)->steps[0].state, STEP_RUNNING);
}

static void
test_starts_at_once(void **state)
{
	struct jobrig *g = *state;

	g->w.conf.clusters[0].max_starts_per_host = 3;
	g->w.conf.clusters[0].max_starts = 4;
	for (unsigned i = 0; i < 4; i++)
		jobrig_add(g, REQ_START, 0, 1 + i, REQUEST_NO_DOMID);
	for (unsigned i = 4; i < 6; i++)
		jobrig_add(g, REQ_START, 1, 1 + i, REQUEST_NO_DOMID);
	jobrig_turn(g);
	for (size_t i = 0; i < 6; i++)
		assert_int_equal(jobs_at(g->jobs, i)->steps[0].state,
		    i == 3 || i == 5 ? STEP_WAITING : STEP_RUNNING);
}

/* It may have died while it started them, and its VMs have to start elsewhere. */
static void
test_lost_host_holds_no_starts_up(void **state)
{
	struct jobrig *g = *state;
	struct request r;
	struct plan p;
	uint64_t id;

	g->w.conf.clusters[0].max_starts = 1;
	jobrig_add(g, REQ_START, 0, 1, REQUEST_NO_DOMID);
	jobrig_turn(g);
	jobrig_news(g, RUN_STARTED, 0, NULL);
	plan_init(&p);
	jobrig_request(&r, REQ_START, 1, 2, REQUEST_NO_DOMID);
	r.flags = REQUEST_SWORN;
	plan_add(&p, &r, NULL);
	id = jobs_add(g->jobs, &p, "alice", g->w.now, g->wall_ms);
	plan_free(&p);
	jobrig_news(g, RUN_UNHEARD, 0, "cut");
	world_link(&g->w, 0, LINK_DOWN, "cut");
	jobrig_pass(g, 3000);
	assert_int_equal(jobs_at(g->jobs, 0)->steps[0].state, STEP_UNHEARD);
	assert_int_equal(step(g, id, 0)->state, STEP_RUNNING);
}

/* Nor the migrations that make room for them: the VM that was on its way from h0 to
 * h1 keeps nobody from leaving h1. */
static void
test_lost_host_holds_no_migrations_up(void **state)
{
	struct jobrig *g = *state;
	struct request r;
	struct plan p;
	uint64_t id;

	jobrig_free(g);
	jobrig_init_hosts(g, 3);
	g->w.conf.clusters[0].max_migrations = 1;
	world_dom(&g->w, 0, 1, 1, "web1");
	world_dom(&g->w, 1, 2, 2, "web2");
	for (uint32_t h = 0; h < 3; h++)
		world_send(&g->w, h);
	jobrig_add(g, REQ_MIGRATE, 0, 1, 1);
	jobrig_turn(g);
	jobrig_news(g, RUN_STARTED, 0, NULL);
	plan_init(&p);
	jobrig_request(&r, REQ_MIGRATE, 1, 2, 2);
	r.to = 2;
	plan_add(&p, &r, NULL);
	id = jobs_add(g->jobs, &p, "alice", g->w.now, g->wall_ms);
	plan_free(&p);
	jobrig_turn(g);
	assert_int_equal(step(g, id, 0)->state, STEP_WAITING);
	jobrig_news(g, RUN_UNHEARD, 0, "cut");
	world_link(&g->w, 0, LINK_DOWN, "cut");
	jobrig_turn(g);
	assert_int_equal(step(g, id, 0)->state, STEP_RUNNING);
}

/* Migrations of web1 and web2 from h0 to h1, and of web3 the other way; how many
 * are under way. */
static size_t
migrations_at_once(struct jobrig *g)
{
	size_t n = 0;

	for (unsigned i = 1; i <= 3; i++)
		world_dom(&g->w, i == 3, i, i, i == 1 ? "web1" :
		    i == 2 ? "web2" : "web3");
	jobrig_pass(g, 1000);
	for (unsigned i = 1; i <= 3; i++)
		jobrig_add(g, REQ_MIGRATE, i == 3, i, i);
	jobrig_turn(g);
	for (size_t i = 0; i < 3; i++)
		n += jobs_at(g->jobs, i)->steps[0].state == STEP_RUNNING;
	return n;
}

/* xendomains starts what it does not find, also what was there until a moment ago. */
static void
test_leaves_booting_host(void **state)
{
	struct jobrig *g = *state;
	uint64_t id;

	world_dom(&g->w, 0, 7, 1, "web1");
	world_def(&g->w, 0, "web1");
	g->w.obs[0].host.uptime_s = 60;
	world_send(&g->w, 0);
	id = jobrig_add(g, REQ_MIGRATE, 0, 1, 7);
	jobrig_pass(g, 2000);
	assert_string_equal(g->argv, "");
	assert_string_equal(jobrig_job(g, id)->steps[0].awaits, "h0 was booted less "
	    "than 3 minutes ago and may yet start it by itself again after the "
	    "migration, so it would run twice");
	g->w.obs[0].host.uptime_s = 180;
	jobrig_pass(g, 2000);
	assert_non_null(strstr(g->argv, "migrate"));
}

static void
test_one_migration_at_once(void **state)
{
	assert_int_equal(migrations_at_once(*state), 1);
}

static void
test_migrations_at_once(void **state)
{
	struct jobrig *g = *state;

	g->w.conf.clusters[0].max_migrations_per_host = 0;
	assert_int_equal(migrations_at_once(g), 3);
}

static void
test_migrations_of_cluster(void **state)
{
	struct jobrig *g = *state;

	g->w.conf.clusters[0].max_migrations_per_host = 3;
	g->w.conf.clusters[0].max_migrations = 2;
	assert_int_equal(migrations_at_once(g), 2);
}

/* Whoever waits for a place did not wait in vain because of a moment's trouble. */
static void
test_trouble_is_over(void **state)
{
	struct jobrig *g = *state;
	struct plan p;
	struct request r;
	uint64_t id;

	for (unsigned v = 1; v <= 2; v++) {
		char name[] = { 'w', 'e', 'b', (char)('0' + v), '\0' };

		world_dom(&g->w, 0, v, v, name);
	}
	world_send(&g->w, 0);
	world_pass(&g->w, g->w.conf.stale_ms + 1);
	world_send(&g->w, 0); /* h1 is silent */
	plan_init(&p);
	for (unsigned v = 1; v <= 2; v++) {
		jobrig_request(&r, REQ_MIGRATE, 0, v, v);
		plan_add(&p, &r, NULL);
	}
	id = jobs_add(g->jobs, &p, "alice", g->w.now, g->wall_ms);
	plan_free(&p);
	jobrig_turn(g);
	assert_int_equal(step(g, id, 0)->state, STEP_WAITING);
	jobrig_pass(g, 1000);
	jobrig_news(g, RUN_STARTED, 0, NULL);
	jobrig_pass(g, 120000);
	assert_int_equal(step(g, id, 0)->state, STEP_RUNNING);
	assert_int_equal(step(g, id, 1)->state, STEP_WAITING);
}

/* The older job has the VM until it is over. */
static void
test_one_vm_once(void **state)
{
	struct jobrig *g = *state;
	const struct job *job;
	struct uuid u = world_uuid(1);
	size_t i = 9;

	jobrig_add(g, REQ_START, 0, 1, REQUEST_NO_DOMID);
	jobrig_add(g, REQ_START, 1, 1, REQUEST_NO_DOMID);
	jobrig_turn(g);
	assert_int_equal(jobs_at(g->jobs, 0)->steps[0].state, STEP_RUNNING);
	assert_int_equal(jobs_at(g->jobs, 1)->steps[0].state, STEP_WAITING);
	job = jobs_of_vm(g->jobs, 0, &u, "web1", &i);
	assert_ptr_equal(job, jobs_at(g->jobs, 0));
	assert_int_equal(i, 0);
	u = world_uuid(2);
	assert_null(jobs_of_vm(g->jobs, 0, &u, "web2", &i));
	/* It runs on h0 then; the second start is refused by that. */
	jobrig_news(g, RUN_STARTED, 0, NULL);
	world_dom(&g->w, 0, 7, 1, "web1");
	jobrig_news(g, RUN_ENDED, 0, NULL);
	jobrig_pass(g, 3000);
	assert_int_equal(jobs_at(g->jobs, 0)->state, JOB_DONE);
	assert_int_equal(jobs_at(g->jobs, 1)->state, JOB_FAILED);
}

/* --- Failures --------------------------------------------------------------- */

static void
test_failed(void **state)
{
	struct jobrig *g = *state;
	uint64_t id = jobrig_add(g, REQ_START, 0, 1, REQUEST_NO_DOMID);

	jobrig_turn(g);
	jobrig_news(g, RUN_STARTED, 0, NULL);
	jobrig_news(g, RUN_OUTPUT, 0, "Parsing config from x\nlibxl: error: "
	    "libxl_device.c:1337:f: script: Could not find bridge device br7\n");
	jobrig_news(g, RUN_ENDED, 3, NULL);
	jobrig_pass(g, 1000);
	assert_int_equal(step(g, id, 0)->state, STEP_FAILED);
	assert_string_equal(jobrig_job(g, id)->outcome,
	    "could not start web1 on h0: there is no bridge br7: create it, or "
	    "change the VM's network interface");
	assert_non_null(strstr(step(g, id, 0)->words, "bridge device br7"));
	assert_int_equal(step(g, id, 0)->status, 3);
}

/* Not once more by the title, though more steps were to follow. */
static void
test_failed_is_told_once(void **state)
{
	struct jobrig *g = *state;
	struct plan p;
	struct request r;
	uint64_t id;

	plan_init(&p);
	p.title = x_strdup("start web1 on h0");
	jobrig_request(&r, REQ_START, 0, 1, REQUEST_NO_DOMID);
	plan_add(&p, &r, NULL);
	jobrig_request(&r, REQ_UNPAUSE, 0, 1, REQUEST_NO_DOMID);
	plan_after(&p, plan_add(&p, &r, NULL), 0);
	id = jobs_add(g->jobs, &p, "alice", g->w.now, g->wall_ms);
	plan_free(&p);
	jobrig_turn(g);
	jobrig_news(g, RUN_STARTED, 0, NULL);
	jobrig_news(g, RUN_ENDED, 3, NULL);
	jobrig_pass(g, 3000);
	assert_int_equal(jobrig_job(g, id)->state, JOB_FAILED);
	assert_string_equal(jobrig_job(g, id)->outcome,
	    "could not start web1 on h0: the command exited with 3");
}

/* How far a job came that was about several. */
static void
test_count(void **state)
{
	struct jobrig *g = *state;
	struct plan p;
	struct request r;
	uint64_t id;

	plan_init(&p);
	p.title = x_strdup("all of h1");
	for (unsigned vm = 1; vm <= 2; vm++) {
		jobrig_request(&r, REQ_START, 0, vm, REQUEST_NO_DOMID);
		plan_add(&p, &r, NULL);
	}
	plan_behind(&p, 1, 0);
	id = jobs_add(g->jobs, &p, "alice", g->w.now, g->wall_ms);
	plan_free(&p);
	jobrig_turn(g);
	jobrig_news(g, RUN_STARTED, 0, NULL);
	world_dom(&g->w, 0, 7, 1, "web1");
	jobrig_news(g, RUN_ENDED, 0, NULL);
	jobrig_pass(g, 3000);
	jobrig_news(g, RUN_STARTED, 0, NULL);
	jobrig_news(g, RUN_ENDED, 3, NULL);
	jobrig_pass(g, 3000);
	assert_int_equal(jobrig_job(g, id)->state, JOB_FAILED);
	assert_non_null(strstr(jobrig_job(g, id)->outcome, "all of h1: "
	    "could not start web2 on h0"));
	assert_non_null(strstr(jobrig_job(g, id)->outcome, "; 1 of 2 VMs run"));
}

/* What a job has shut down it tries to start a second time. */
static void
test_failed_after_shutdown(void **state)
{
	struct jobrig *g = *state;
	struct request r;
	struct plan p;
	uint64_t id;

	world_dom(&g->w, 0, 7, 1, "web1");
	world_send(&g->w, 0);
	plan_init(&p);
	jobrig_request(&r, REQ_SHUTDOWN, 0, 1, 7);
	plan_add(&p, &r, NULL);
	jobrig_request(&r, REQ_START, 1, 1, REQUEST_NO_DOMID);
	plan_add(&p, &r, NULL);
	plan_after(&p, 1, 0);
	id = jobs_add(g->jobs, &p, "alice", g->w.now, g->wall_ms);
	plan_free(&p);
	jobrig_turn(g);
	jobrig_news(g, RUN_STARTED, 0, NULL);
	world_undom(&g->w, 0, 7);
	jobrig_news(g, RUN_ENDED, 0, NULL);
	jobrig_pass(g, 20000);
	for (int i = 0; i < 2; i++) {
		assert_int_equal(step(g, id, 1)->state, STEP_RUNNING);
		assert_int_equal(step(g, id, 1)->tries, i + 1);
		jobrig_news(g, RUN_STARTED, 0, NULL);
		jobrig_news(g, RUN_OUTPUT, 0, "libxl: error: unable to add "
		    "disk devices\n");
		jobrig_news(g, RUN_ENDED, 3, NULL);
		jobrig_pass(g, 8000);
		assert_int_equal(step(g, id, 1)->state, i == 0 ? STEP_WAITING :
		    STEP_FAILED);
		jobrig_pass(g, 10000);
	}
	assert_int_equal(jobrig_job(g, id)->state, JOB_FAILED);
	assert_non_null(strstr(jobrig_said(g), "retrying once"));
}

static void
test_guarded(void **state)
{
	struct jobrig *g = *state;
	uint64_t id = jobrig_add(g, REQ_START, 0, 1, REQUEST_NO_DOMID);

	jobrig_turn(g);
	jobrig_news(g, RUN_GUARDED, 0, "another command is about it");
	assert_int_equal(step(g, id, 0)->state, STEP_FAILED);
	assert_non_null(strstr(step(g, id, 0)->outcome, "another command"));
}

static uint64_t
add_chain(struct jobrig *g)
{
	struct plan p;
	struct request r;
	uint64_t id;

	plan_init(&p);
	for (unsigned i = 0; i < 4; i++) {
		jobrig_request(&r, REQ_START, i == 3, 1 + i,
		    REQUEST_NO_DOMID);
		plan_add(&p, &r, NULL);
	}
	plan_after(&p, 1, 0);
	plan_after(&p, 2, 1);
	id = jobs_add(g->jobs, &p, "alice", g->w.now, g->wall_ms);
	plan_free(&p);
	jobrig_turn(g);
	return id;
}

/* What waited for a step that failed is left out, whatever is independent is
 * not. */
static void
test_skipped(void **state)
{
	struct jobrig *g = *state;
	uint64_t id = add_chain(g);

	assert_int_equal(step(g, id, 0)->state, STEP_RUNNING);
	assert_int_equal(step(g, id, 3)->state, STEP_RUNNING);
	snprintf(g->run, sizeof g->run, "k-1-1-1");
	g->run_host = 0;
	jobrig_news(g, RUN_STARTED, 0, NULL);
	jobrig_news(g, RUN_ENDED, 1, NULL);
	jobrig_pass(g, 3000);
	assert_int_equal(step(g, id, 0)->state, STEP_FAILED);
	assert_int_equal(step(g, id, 1)->state, STEP_SKIPPED);
	assert_string_equal(step(g, id, 1)->outcome,
	    "not started because step 1 (start web1) failed");
	assert_int_equal(step(g, id, 2)->state, STEP_SKIPPED);
	assert_int_equal(step(g, id, 3)->state, STEP_RUNNING);
	assert_int_equal(jobrig_job(g, id)->state, JOB_RUNNING);
}

static void
test_cancel(void **state)
{
	struct jobrig *g = *state;
	uint64_t id = add_chain(g);

	jobs_cancel(g->jobs, id);
	jobrig_turn(g);
	assert_null(strstr(jobrig_said(g), "cancel")); /* a start is left */
	assert_int_equal(step(g, id, 1)->state, STEP_SKIPPED);
	assert_int_equal(step(g, id, 0)->state, STEP_RUNNING);
	world_dom(&g->w, 0, 7, 1, "web1");
	world_dom(&g->w, 1, 7, 4, "web4");
	for (uint32_t i = 0; i < 2; i++) {
		snprintf(g->run, sizeof g->run, i == 0 ? "k-1-1-1" :
		    "k-1-4-1");
		g->run_host = i;
		jobrig_news(g, RUN_ENDED, 0, NULL);
	}
	jobrig_pass(g, 2000);
	assert_int_equal(jobrig_job(g, id)->state, JOB_CANCELLED);
	assert_int_equal(step(g, id, 0)->state, STEP_DONE);
}

/* Who empties a host wants to switch it off. */
static void
test_empties_a_host(void **state)
{
	struct jobrig *g = *state;
	struct obs_dom *d;
	struct plan p;
	struct request r;
	uint64_t id;

	jobrig_free(g);
	jobrig_init_hosts(g, 3);
	d = world_dom(&g->w, 0, 7, 1, "web1");
	for (uint32_t i = 0; i < 3; i++)
		world_send(&g->w, i);
	for (int i = 0; i < 2; i++) {
		plan_init(&p);
		jobrig_request(&r, REQ_PAUSE, 0, 1, 7);
		plan_add(&p, &r, NULL);
		x_replace(&p.title, "empty them");
		p.goal = goal_read(i == 0 ? "evacuate h0" : "evacuate h1 h2");
		id = jobs_add(g->jobs, &p, "alice", g->w.now, g->wall_ms);
		plan_free(&p);
		jobrig_turn(g);
		jobrig_news(g, RUN_STARTED, 0, NULL);
		d->flags = DOM_PAUSED;
		jobrig_news(g, RUN_ENDED, 0, NULL);
		jobrig_pass(g, 1000);
		assert_string_equal(jobrig_job(g, id)->outcome, i == 0 ?
		    "web1 is paused on h0" : "empty them: h1 and h2 are empty");
	}
}

/* What runs goes on; nothing else is begun. */
static void
test_pause(void **state)
{
	struct jobrig *g = *state;
	uint64_t id = add_chain(g);

	assert_true(jobs_pause(g->jobs, id, true));
	assert_false(jobs_pause(g->jobs, id, true));
	assert_int_equal(jobs_running(g->jobs), 1);
	world_dom(&g->w, 0, 7, 1, "web1");
	world_dom(&g->w, 1, 7, 4, "web4");
	for (uint32_t i = 0; i < 2; i++) {
		snprintf(g->run, sizeof g->run, i == 0 ? "k-1-1-1" :
		    "k-1-4-1");
		g->run_host = i;
		jobrig_news(g, RUN_ENDED, 0, NULL);
	}
	jobrig_said(g);
	jobrig_pass(g, 7200000);
	assert_int_equal(step(g, id, 0)->state, STEP_DONE);
	assert_int_equal(step(g, id, 1)->state, STEP_WAITING);
	assert_int_equal(jobrig_job(g, id)->state, JOB_PAUSED);
	assert_int_equal(jobs_running(g->jobs), 0);
	assert_null(strstr(jobrig_said(g), "start"));
	assert_true(jobs_pause(g->jobs, id, false));
	jobrig_turn(g);
	assert_non_null(strstr(jobrig_said(g), "start k-1-2-1\n"));
	assert_int_equal(jobrig_job(g, id)->state, JOB_RUNNING);
}

static void
test_pause_cancelled(void **state)
{
	struct jobrig *g = *state;
	uint64_t id = jobrig_add(g, REQ_START, 0, 1, REQUEST_NO_DOMID);

	assert_false(jobs_pause(g->jobs, id, true)); /* not noted yet */
	world_link(&g->w, 0, LINK_DOWN, "no route");
	jobrig_turn(g);
	assert_true(jobs_pause(g->jobs, id, true));
	jobs_cancel(g->jobs, id);
	assert_false(jobs_pause(g->jobs, id, false));
	jobrig_turn(g);
	assert_int_equal(jobrig_job(g, id)->state, JOB_CANCELLED);
}

/* A guest that was made, or moved, would stand still for ever. */
static void
test_pause_release(void **state)
{
	struct jobrig *g = *state;
	uint64_t id = make_paused(g);

	assert_true(jobs_pause(g->jobs, id, true));
	world_pass(&g->w, 1000);
	world_send(&g->w, 0);
	jobrig_turn(g);
	assert_int_equal(step(g, id, 0)->state, STEP_DONE);
	assert_int_equal(step(g, id, 1)->state, STEP_WAITING);
	assert_int_equal(jobs_running(g->jobs), 1); /* nobody leaves it so */
	jobrig_pass(g, 2000);
	assert_string_equal(g->argv, "xl unpause 7");
}

static uint64_t
add_two(struct jobrig *g, struct request *first, struct request *second)
{
	struct plan p;
	uint64_t id;

	plan_init(&p);
	p.title = x_strdup("a job");
	plan_add(&p, first, NULL);
	plan_after(&p, plan_add(&p, second, NULL), 0);
	id = jobs_add(g->jobs, &p, "alice", g->w.now, g->wall_ms);
	plan_free(&p);
	return id;
}

/* Nor is one left down that was shut down to be started elsewhere. */
static void
test_pause_between(void **state)
{
	struct jobrig *g = *state;
	struct request stop, start;
	uint64_t id;

	world_dom(&g->w, 0, 7, 1, "web1");
	world_send(&g->w, 0);
	jobrig_request(&stop, REQ_SHUTDOWN, 0, 1, 7);
	jobrig_request(&start, REQ_START, 1, 1, REQUEST_NO_DOMID);
	id = add_two(g, &stop, &start);
	jobrig_turn(g);
	jobrig_news(g, RUN_STARTED, 0, NULL);
	assert_true(jobs_pause(g->jobs, id, true));
	world_undom(&g->w, 0, 7);
	jobrig_news(g, RUN_ENDED, 0, NULL);
	jobrig_pass(g, 30000);
	assert_string_equal(g->argv, "xl create /etc/xen/web1.cfg");
	assert_int_equal(jobrig_job(g, id)->state, JOB_PAUSED);
}

/* Who pauses a plan may want to do something about its VMs by hand. */
static void
test_pause_frees(void **state)
{
	struct jobrig *g = *state;
	struct request stop, start;
	struct plan p;
	uint64_t id, by_hand;
	uint32_t last;

	world_dom(&g->w, 0, 8, 2, "web2");
	world_send(&g->w, 0);
	plan_init(&p);
	jobrig_request(&stop, REQ_SHUTDOWN, 0, 2, 8);
	jobrig_request(&start, REQ_START, 0, 1, REQUEST_NO_DOMID);
	last = plan_add(&p, &stop, NULL);
	plan_after(&p, plan_add(&p, &start, NULL), last);
	plan_release(&p, last + 1, &g->w.conf);
	id = jobs_add(g->jobs, &p, "alice", g->w.now, g->wall_ms);
	plan_free(&p);
	jobrig_turn(g);
	jobrig_news(g, RUN_STARTED, 0, NULL);
	by_hand = jobrig_add(g, REQ_START, 1, 1, REQUEST_NO_DOMID);
	jobrig_pass(g, 10000);
	assert_int_equal(step(g, by_hand, 0)->state, STEP_WAITING);
	assert_true(jobs_pause(g->jobs, id, true));
	jobrig_turn(g);
	assert_int_equal(step(g, by_hand, 0)->state, STEP_RUNNING);
	assert_true(jobs_pause(g->jobs, id, false));
}

static void
migrate(struct jobrig *g, uint64_t *id)
{
	world_dom(&g->w, 0, 7, 1, "web1");
	world_send(&g->w, 0);
	*id = jobrig_add(g, REQ_MIGRATE, 0, 1, 7);
	jobrig_turn(g);
	jobrig_news(g, RUN_STARTED, 0, NULL);
}

/* Nobody has failed when a long job is overtaken by the end of a move_window. It is
 * Thursday, midnight. */
static void
test_window_shut(void **state)
{
	struct jobrig *g = *state;
	struct request r;
	struct plan p;
	uint64_t id;

	g->w.conf.clusters[0].move_window = x_strdup("Mon-Fri 22:00-23:00");
	world_dom(&g->w, 0, 7, 1, "web1");
	world_send(&g->w, 0);
	plan_init(&p);
	jobrig_request(&r, REQ_MIGRATE, 0, 1, 7);
	r.flags |= REQUEST_NO_NEED;
	plan_add(&p, &r, NULL);
	id = jobs_add(g->jobs, &p, "alice", g->w.now, g->wall_ms);
	plan_free(&p);
	jobrig_turn(g);
	assert_int_equal(step(g, id, 0)->state, STEP_SKIPPED);
	assert_int_equal(jobrig_job(g, id)->state, JOB_CANCELLED);
	assert_non_null(strstr(jobrig_job(g, id)->outcome,
	    "not started: web1 may be moved from 22:00 on"));
}

/* --- Late looks -------------------------------------------------------------- */

/* A second later all hosts send what was looked at that long before. */
static void
send_old(struct jobrig *g, int64_t old_ms)
{
	world_pass(&g->w, 1000);
	g->w.looked = mono_add_ms(g->w.now, -old_ms);
	for (uint32_t i = 0; i < 2; i++)
		world_send(&g->w, i);
	g->w.looked = MONO_NEVER;
	jobrig_turn(g);
}

/* However late it comes: what was looked at before the end proves nothing. The
 * host is asked to look, and that does. */
static void
test_late_look(void **state)
{
	struct jobrig *g = *state;
	uint64_t id = jobrig_add(g, REQ_START, 0, 1, REQUEST_NO_DOMID);

	jobrig_turn(g);
	jobrig_news(g, RUN_STARTED, 0, NULL);
	jobrig_said(g);
	jobrig_news(g, RUN_ENDED, 1, NULL);
	assert_string_equal(jobrig_said(g), "look h0\n");
	for (int s = 1; s < 4; s++)
		send_old(g, s * 1000);
	assert_string_equal(jobrig_said(g), ""); /* it was asked */
	assert_int_equal(step(g, id, 0)->state, STEP_SETTLING);
	send_old(g, 3999);
	assert_int_equal(step(g, id, 0)->state, STEP_FAILED);
}

/* What a broken migration has left may have become the VM meanwhile. */
static void
test_late_look_repair(void **state)
{
	struct jobrig *g = *state;
	struct request gone, destroy;

	world_dom(&g->w, 0, 7, 1, "web1");
	world_dom(&g->w, 1, 3, 1, "web1--incoming")->flags = DOM_PAUSED;
	world_send(&g->w, 0);
	world_send(&g->w, 1);
	jobrig_request(&gone, REQ_PROBE, 0, 1, REQUEST_NO_DOMID);
	jobrig_request(&destroy, REQ_DESTROY, 1, 1, 3);
	destroy.arg = x_strdup("web1--incoming");
	add_two(g, &gone, &destroy);
	jobrig_turn(g);
	jobrig_news(g, RUN_STARTED, 0, NULL);
	g->w.looked = mono_add_ms(g->w.now, -1);
	jobrig_news(g, RUN_ENDED, 0, NULL);
	jobrig_said(g);
	jobrig_pass(g, 5000);
	assert_null(strstr(jobrig_said(g), "start"));
	g->w.looked = MONO_NEVER;
	jobrig_pass(g, 1000);
	assert_string_equal(g->argv, "xl destroy 3");
}

/* An answer may be lost with its link. */
static void
test_look_again(void **state)
{
	struct jobrig *g = *state;

	jobrig_add(g, REQ_START, 0, 1, REQUEST_NO_DOMID);
	jobrig_turn(g);
	jobrig_news(g, RUN_ENDED, 1, NULL);
	jobrig_said(g);
	for (int s = 1; s < 6; s++)
		send_old(g, s * 1000);
	assert_string_equal(jobrig_said(g), "look h0\n");
}

/* This machine slept, or the line stood still: all of it is older than it looks. */
static void
test_look_held_up(void **state)
{
	struct jobrig *g = *state;
	uint64_t id = jobrig_add(g, REQ_START, 0, 1, REQUEST_NO_DOMID);

	jobrig_turn(g);
	g->w.looked = mono_add_ms(g->w.now, -1);
	jobrig_news(g, RUN_ENDED, 1, NULL);
	jobrig_pass(g, 20000);
	assert_int_equal(step(g, id, 0)->state, STEP_SETTLING);
	g->w.looked = MONO_NEVER;
	jobrig_pass(g, 1000);
	assert_int_equal(step(g, id, 0)->state, STEP_FAILED);
}

/* Of one that cannot be asked to look: nothing is on its way for so long. */
static void
test_no_looks(void **state)
{
	struct jobrig *g = *state;
	uint64_t id = jobrig_add(g, REQ_START, 0, 1, REQUEST_NO_DOMID);

	jobrig_turn(g);
	jobrig_news(g, RUN_ENDED, 1, NULL);
	g->w.looked = MONO_ZERO;
	jobrig_pass(g, 15000);
	assert_int_equal(step(g, id, 0)->state, STEP_SETTLING);
	jobrig_pass(g, 1000);
	assert_int_equal(step(g, id, 0)->state, STEP_FAILED);
}

/* The target of a migration that failed may have got something of it. */
static void
test_late_look_there(void **state)
{
	struct jobrig *g = *state;
	uint64_t id;

	migrate(g, &id);
	jobrig_said(g);
	jobrig_news(g, RUN_ENDED, 1, NULL);
	assert_string_equal(jobrig_said(g), "look h0\nlook h1\n");
	world_pass(&g->w, 1000);
	world_send(&g->w, 0);
	g->w.looked = mono_add_ms(g->w.now, -1001);
	world_send(&g->w, 1);
	g->w.looked = MONO_NEVER;
	jobrig_turn(g);
	assert_int_equal(step(g, id, 0)->state, STEP_SETTLING);
	world_send(&g->w, 1);
	jobrig_turn(g);
	assert_int_equal(step(g, id, 0)->state, STEP_FAILED);
}

/* Over seconds, and all rounds. */
static void
test_rate(void **state)
{
	struct jobrig *g = *state;
	uint64_t id;

	migrate(g, &id);
	jobrig_news(g, RUN_OUTPUT, 0,
	    "xc: progress: Frames iteration 0: 1000/9000   11%\n");
	assert_int_equal(step(g, id, 0)->kb_s, 0);
	jobrig_pass(g, 4000);
	jobrig_news(g, RUN_OUTPUT, 0,
	    "xc: progress: Frames iteration 0: 9000/9000  100%\n"
	    "xc: progress: Frames iteration 1: 2000/4000  50%\n");
	assert_int_equal(step(g, id, 0)->kb_s, (8000 + 2000) * 4 / 4);
}

/* A migration may be broken off in its first round, and not later. */
static void
test_cancel_migration(void **state)
{
	struct jobrig *g = *state;
	uint64_t id;

	migrate(g, &id);
	jobrig_news(g, RUN_OUTPUT, 0,
	    "xc: progress: Frames iteration 0: 10/100   10%\n");
	assert_int_equal(step(g, id, 0)->progress_pm, 100);
	assert_int_equal(step(g, id, 0)->round, 0);
	jobs_cancel(g->jobs, id);
	jobrig_said(g);
	jobrig_turn(g);
	assert_non_null(strstr(jobrig_said(g), "cancel k-1-1-1\n"));
	jobrig_news(g, RUN_ENDED, 143, NULL);
	jobrig_pass(g, 3000);
	assert_int_equal(jobrig_job(g, id)->state, JOB_CANCELLED);
	assert_int_equal(step(g, id, 0)->state, STEP_FAILED);
	assert_string_equal(step(g, id, 0)->outcome, "cancelled: migrate web1 "
	    "from h0 to h1; it is on h0 as before"); /* no word of a signal */
}

/* Real xl prints no progress, and the guest may be suspended already. */
static void
test_cancel_silent_migration(void **state)
{
	struct jobrig *g = *state;
	uint64_t id;

	migrate(g, &id);
	jobs_cancel(g->jobs, id);
	jobrig_pass(g, 3000);
	assert_null(strstr(jobrig_said(g), "cancel"));
}

static void
test_progress_from_target(void **state)
{
	struct jobrig *g = *state;
	struct obs_dom *in;
	int64_t total;
	uint64_t id;

	migrate(g, &id);
	in = world_dom(&g->w, 1, 3, 1, "web1--incoming");
	in->flags = DOM_PAUSED;
	total = in->mem_kb;
	for (int i = 1; i <= 8; i++) { /* two hours, twice the limit */
		in->mem_kb = total * i / 16;
		jobrig_pass(g, 900000);
	}
	assert_int_equal(step(g, id, 0)->progress_pm, 500);
	assert_null(strstr(jobrig_said(g), "cancel"));
	jobs_cancel(g->jobs, id);
	jobrig_turn(g);
	assert_non_null(strstr(jobrig_said(g), "cancel"));
}

/* It may have been lost with the link. How far the migration is by then has to be
 * heard first. */
static void
test_cancel_lost(void **state)
{
	struct jobrig *g = *state;
	uint64_t id;

	migrate(g, &id);
	jobs_cancel(g->jobs, id);
	jobrig_turn(g);
	jobrig_news(g, RUN_UNHEARD, 0, "cut");
	jobrig_pass(g, 3000);
	jobrig_said(g);
	jobrig_news(g, RUN_STARTED, 0, NULL);
	jobrig_news(g, RUN_OUTPUT, 0, "xc: progress: Frames iteration 0: 1/9\n");
	jobrig_pass(g, 2000);
	assert_null(strstr(jobrig_said(g), "cancel"));
	jobrig_pass(g, 10000);
	assert_string_equal(jobrig_said(g), "cancel k-1-1-1\n");
	jobrig_pass(g, 10000);
	assert_string_equal(jobrig_said(g), "");
}

static void
test_cancel_migration_late(void **state)
{
	struct jobrig *g = *state;
	uint64_t id;

	migrate(g, &id);
	jobrig_news(g, RUN_OUTPUT, 0,
	    "xc: progress: Frames iteration 1: 1/100   1%\n");
	jobs_cancel(g->jobs, id);
	jobrig_said(g);
	jobrig_pass(g, 5000);
	assert_string_equal(jobrig_said(g), "");
	assert_int_equal(step(g, id, 0)->state, STEP_RUNNING);
}

/* From its last moment on a migration is not broken off; then the guest must not
 * be left standing still either. */
static void
test_cancel_handover(void **state)
{
	struct jobrig *g = *state;
	struct plan p;
	struct request r;
	uint64_t id;

	world_dom(&g->w, 0, 7, 1, "web1");
	world_send(&g->w, 0);
	plan_init(&p);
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
	jobrig_news(g, RUN_OUTPUT, 0,
	    "xc: progress: Frames iteration 1: 1/100   1%\n");
	jobs_cancel(g->jobs, id);
	jobrig_pass(g, 1000);
	assert_int_equal(step(g, id, 1)->state, STEP_WAITING);
	world_undom(&g->w, 0, 7);
	world_dom(&g->w, 1, 3, 1, "web1")->flags = DOM_PAUSED;
	jobrig_news(g, RUN_ENDED, 0, NULL);
	jobrig_pass(g, 3000);
	assert_int_equal(step(g, id, 0)->state, STEP_DONE);
	assert_string_equal(step(g, id, 0)->outcome,
	    "web1 has arrived on h1, paused");
	assert_string_equal(g->argv, "xl unpause 3");
	assert_int_equal(step(g, id, 1)->state, STEP_RUNNING);
}

/* --- Settling --------------------------------------------------------------- */

static void
test_migration_done(void **state)
{
	struct jobrig *g = *state;
	uint64_t id;

	migrate(g, &id);
	jobrig_news(g, RUN_ENDED, 0, NULL);
	world_dom(&g->w, 1, 3, 1, "web1");
	jobrig_pass(g, 2000); /* still on both, as hosts are asked in turn */
	assert_int_equal(step(g, id, 0)->state, STEP_SETTLING);
	world_undom(&g->w, 0, 7);
	jobrig_pass(g, 1000);
	assert_int_equal(step(g, id, 0)->state, STEP_DONE);
	assert_string_equal(step(g, id, 0)->outcome, "web1 runs on h1 now");
}

/* The hand-over is a step of its own: until then nothing runs there. */
static void
test_migration_done_paused(void **state)
{
	struct jobrig *g = *state;
	struct plan p;
	struct request r;
	uint64_t id;

	world_dom(&g->w, 0, 7, 1, "web1");
	world_send(&g->w, 0);
	plan_init(&p);
	jobrig_request(&r, REQ_MIGRATE, 0, 1, 7);
	r.flags = REQUEST_PAUSED;
	plan_add(&p, &r, NULL);
	id = jobs_add(g->jobs, &p, "alice", g->w.now, g->wall_ms);
	plan_free(&p);
	jobrig_turn(g);
	jobrig_news(g, RUN_STARTED, 0, NULL);
	jobrig_news(g, RUN_ENDED, 0, NULL);
	world_undom(&g->w, 0, 7);
	world_dom(&g->w, 1, 3, 1, "web1");
	jobrig_pass(g, 2000);
	assert_string_equal(step(g, id, 0)->outcome,
	    "web1 has arrived on h1, paused");
}

static void
test_migration_failed(void **state)
{
	struct jobrig *g = *state;
	uint64_t id;

	migrate(g, &id);
	jobrig_news(g, RUN_OUTPUT, 0,
	    "root@h1: Permission denied (publickey,password).\n"
	    "libxl: error: libxl_utils.c:510:libxl_read_exactly: file/stream "
	    "truncated\n");
	jobrig_news(g, RUN_ENDED, 1, NULL);
	jobrig_pass(g, 3000);
	assert_int_equal(step(g, id, 0)->state, STEP_FAILED);
	assert_string_equal(step(g, id, 0)->outcome,
	    "could not migrate web1 from h0 to h1: root of h0 may not log in "
	    "as root@h1 by key: on h0 run `ssh-copy-id root@h1` (after "
	    "`ssh-keygen` if it has no key); it is on h0 as before");
}

/* Both or none seen, or a broken handshake: nobody knows, whatever xl says. */
static void
test_migration_unknown(void **state)
{
	struct jobrig *g = *state;
	uint64_t id;

	migrate(g, &id);
	world_dom(&g->w, 1, 3, 1, "web1--incoming")->flags = DOM_PAUSED;
	jobrig_news(g, RUN_ENDED, 1, NULL);
	jobrig_pass(g, 70000);
	assert_int_equal(step(g, id, 0)->state, STEP_UNKNOWN);
	assert_int_equal(jobrig_job(g, id)->state, JOB_UNKNOWN);
	assert_non_null(strstr(step(g, id, 0)->outcome, "--incoming"));
	assert_non_null(strstr(step(g, id, 0)->outcome,
	    "xendeck repair web1"));
	/* Somebody clears the rest away: now it is known. */
	jobrig_said(g);
	world_undom(&g->w, 1, 3);
	jobrig_pass(g, 2000);
	assert_int_equal(step(g, id, 0)->state, STEP_FAILED);
	assert_int_equal(jobrig_job(g, id)->state, JOB_FAILED);
	assert_string_equal(jobrig_said(g),
	    "write outcome 1: failed\n"
	    "tell: result now known: could not migrate web1 from h0 to h1: the "
	    "command exited with 1; it is on h0 as before\n"
	    "write end: failed\n"
	    "forget k-1-1-1\n");
}

static void
test_handshake(void **state)
{
	struct jobrig *g = *state;
	uint64_t id;

	migrate(g, &id);
	jobrig_news(g, RUN_OUTPUT, 0,
	    "** Migration failed during final handshake **\n");
	jobrig_news(g, RUN_ENDED, 1, NULL);
	jobrig_pass(g, 70000);
	assert_int_equal(step(g, id, 0)->state, STEP_UNKNOWN);
	jobrig_pass(g, 70000);
	assert_int_equal(step(g, id, 0)->state, STEP_UNKNOWN);
}

/* Acknowledged is not stopped. */
static void
test_shutdown(void **state)
{
	struct jobrig *g = *state;
	uint64_t id;
	struct obs_dom *d = shut_down(g, &id);

	jobrig_news(g, RUN_STARTED, 0, NULL);
	jobrig_news(g, RUN_ENDED, 0, NULL);
	jobrig_pass(g, 200000);
	assert_int_equal(step(g, id, 0)->state, STEP_SETTLING);
	jobrig_pass(g, 110000);
	assert_int_equal(step(g, id, 0)->state, STEP_UNKNOWN);
	assert_non_null(strstr(step(g, id, 0)->outcome,
	    "h0 shows it running (domain 7)"));
	/* Its monitor is gone: it stays there, stopped. */
	d->flags = DOM_SHUTDOWN;
	d->reason = REASON_POWEROFF;
	jobrig_pass(g, 2000);
	assert_int_equal(step(g, id, 0)->state, STEP_DONE);
	assert_non_null(strstr(step(g, id, 0)->outcome, "kill it to remove"));
	assert_int_equal(jobrig_job(g, id)->state, JOB_DONE);
}

/* A guest that does not listen is let go of, so that it can be killed. */
static void
test_shutdown_cancelled(void **state)
{
	struct jobrig *g = *state;
	uint64_t id;

	world_dom(&g->w, 0, 7, 1, "web1");
	jobrig_pass(g, 1000);
	id = jobrig_add(g, REQ_SHUTDOWN, 0, 1, 7);
	jobrig_pass(g, 1000);
	jobrig_news(g, RUN_ENDED, 0, NULL);
	jobrig_pass(g, 20000);
	assert_int_equal(jobrig_job(g, id)->state, JOB_RUNNING);
	jobs_cancel(g->jobs, id);
	jobrig_pass(g, 3000);
	assert_int_equal(step(g, id, 0)->state, STEP_UNKNOWN);
	assert_non_null(strstr(step(g, id, 0)->outcome, "may still stop"));
	assert_true(job_over(jobrig_job(g, id)));
	world_undom(&g->w, 0, 7);
	jobrig_pass(g, 3000);
	assert_int_equal(step(g, id, 0)->state, STEP_DONE);
}

/* xl clears it away in the next second: nobody is told to. */
static void
test_shutdown_cleared(void **state)
{
	struct jobrig *g = *state;
	uint64_t id;
	struct obs_dom *d = shut_down(g, &id);

	jobrig_news(g, RUN_ENDED, 0, NULL);
	jobrig_pass(g, 60000);
	d->flags = DOM_SHUTDOWN;
	d->reason = REASON_POWEROFF;
	jobrig_pass(g, 2000);
	assert_int_equal(step(g, id, 0)->state, STEP_SETTLING);
	world_undom(&g->w, 0, 7);
	jobrig_pass(g, 1000);
	assert_int_equal(step(g, id, 0)->state, STEP_DONE);
	assert_string_equal(step(g, id, 0)->outcome, "web1 has stopped on h0");
}

static void
test_shutdown_not_cleared(void **state)
{
	struct jobrig *g = *state;
	uint64_t id;
	struct obs_dom *d = shut_down(g, &id);

	jobrig_news(g, RUN_ENDED, 0, NULL);
	d->flags = DOM_SHUTDOWN;
	d->reason = REASON_POWEROFF;
	jobrig_pass(g, 8000);
	assert_int_equal(step(g, id, 0)->state, STEP_DONE);
	assert_non_null(strstr(step(g, id, 0)->outcome, "kill it to remove"));
}

/* What is known by then does not become unknown while it is waited for. */
static void
test_shutdown_at_last(void **state)
{
	struct jobrig *g = *state;
	struct obs_dom *d;
	uint64_t id;

	for (int cancels = 0; cancels < 2; cancels++) {
		d = shut_down(g, &id);
		jobrig_news(g, RUN_ENDED, 0, NULL);
		jobrig_pass(g, cancels ? 1000 : 298000);
		d->flags = DOM_SHUTDOWN;
		d->reason = REASON_POWEROFF;
		jobrig_pass(g, 1000);
		assert_int_equal(step(g, id, 0)->state, STEP_SETTLING);
		if (cancels)
			jobs_cancel(g->jobs, id);
		jobrig_said(g);
		jobrig_pass(g, 8000);
		assert_int_equal(step(g, id, 0)->state, STEP_DONE);
		assert_null(strstr(jobrig_said(g), "unknown"));
		world_undom(&g->w, 0, 7);
	}
}

/* Its domain is gone, and another one has come: it has not shut down. */
static void
test_shutdown_comes_back(void **state)
{
	struct jobrig *g = *state;
	uint64_t id;

	shut_down(g, &id);
	jobrig_news(g, RUN_STARTED, 0, NULL);
	world_undom(&g->w, 0, 7);
	world_dom(&g->w, 0, 8, 1, "web1");
	jobrig_news(g, RUN_ENDED, 0, NULL);
	jobrig_pass(g, 3000);
	assert_int_equal(step(g, id, 0)->state, STEP_SETTLING);
	jobrig_pass(g, 300000);
	assert_int_equal(step(g, id, 0)->state, STEP_UNKNOWN);
	assert_non_null(strstr(step(g, id, 0)->outcome, "(domain 8)"));
}

/* Its definition has xl start it again whenever it shuts down, which takes a moment. */
static void
test_shutdown_is_undone(void **state)
{
	const struct def d = { .name = "web1", .vcpus = 1, .mem_kb = 1 << 20,
		.returns = true };
	struct jobrig *g = *state;
	uint64_t id;

	defset_add(&g->w.defs[0], &d, NULL);
	shut_down(g, &id);
	jobrig_news(g, RUN_STARTED, 0, NULL);
	world_undom(&g->w, 0, 7);
	g->w.obs[0].host.rebooting = "web1/";
	jobrig_news(g, RUN_ENDED, 0, NULL);
	jobrig_pass(g, 2000);
	assert_int_equal(step(g, id, 0)->state, STEP_SETTLING);
	g->w.obs[0].host.rebooting = "";
	world_dom(&g->w, 0, 8, 1, "web1");
	jobrig_pass(g, 300000);
	assert_int_equal(step(g, id, 0)->state, STEP_UNKNOWN);
}

/* A later step about the same VM ends the looking: what is seen from then on is
 * not the first one's doing. */
static void
test_looking_ends(void **state)
{
	struct jobrig *g = *state;
	uint64_t id;

	shut_down(g, &id);
	jobrig_news(g, RUN_ENDED, 0, NULL);
	jobrig_pass(g, 310000);
	assert_int_equal(step(g, id, 0)->state, STEP_UNKNOWN);
	jobrig_add(g, REQ_DESTROY, 0, 1, 7);
	jobrig_turn(g);
	world_undom(&g->w, 0, 7);
	jobrig_news(g, RUN_ENDED, 0, NULL);
	jobrig_pass(g, 3000);
	assert_int_equal(jobs_at(g->jobs, 1)->state, JOB_DONE);
	assert_int_equal(step(g, id, 0)->state, STEP_UNKNOWN);
}

static void
test_reboot(void **state)
{
	struct jobrig *g = *state;
	uint64_t id;

	world_dom(&g->w, 0, 7, 1, "web1");
	world_send(&g->w, 0);
	id = jobrig_add(g, REQ_REBOOT, 0, 1, 7);
	jobrig_turn(g);
	jobrig_news(g, RUN_ENDED, 0, NULL);
	jobrig_pass(g, 3000);
	world_undom(&g->w, 0, 7);
	jobrig_pass(g, 3000);
	assert_int_equal(step(g, id, 0)->state, STEP_SETTLING);
	world_dom(&g->w, 0, 8, 1, "web1");
	jobrig_pass(g, 1000);
	assert_int_equal(step(g, id, 0)->state, STEP_DONE);
}

/* An exit code that lies either way. */
static void
test_exit_code_is_a_hint(void **state)
{
	struct jobrig *g = *state;
	uint64_t a = jobrig_add(g, REQ_START, 0, 1, REQUEST_NO_DOMID), b;

	jobrig_turn(g);
	world_dom(&g->w, 0, 7, 1, "web1");
	jobrig_news(g, RUN_ENDED, 6, NULL);
	jobrig_pass(g, 3000);
	assert_int_equal(step(g, a, 0)->state, STEP_DONE);
	assert_non_null(strstr(step(g, a, 0)->outcome,
	    "though the command failed: the command exited with 6"));
	b = jobrig_add(g, REQ_START, 0, 2, REQUEST_NO_DOMID);
	jobrig_turn(g);
	jobrig_news(g, RUN_ENDED, 0, NULL);
	jobrig_pass(g, 40000);
	assert_int_equal(step(g, b, 0)->state, STEP_UNKNOWN);
	assert_non_null(strstr(step(g, b, 0)->outcome,
	    "h0 does not show it"));
}

/* --- Links ------------------------------------------------------------------ */

static void
test_unheard(void **state)
{
	struct jobrig *g = *state;
	uint64_t id = jobrig_add(g, REQ_START, 0, 1, REQUEST_NO_DOMID);

	jobrig_turn(g);
	jobrig_news(g, RUN_STARTED, 0, NULL);
	jobrig_said(g);
	jobrig_news(g, RUN_UNHEARD, 0, "link lost");
	world_link(&g->w, 0, LINK_DOWN, "link lost");
	jobrig_pass(g, 60000);
	assert_int_equal(step(g, id, 0)->state, STEP_UNHEARD);
	assert_string_equal(jobrig_said(g), "");
	world_link(&g->w, 0, LINK_LIVE, NULL);
	world_dom(&g->w, 0, 7, 1, "web1");
	jobrig_pass(g, 1000);
	assert_string_equal(jobrig_said(g), "attach k-1-1-1\n");
	jobrig_news(g, RUN_STARTED, 0, NULL);
	assert_int_equal(step(g, id, 0)->state, STEP_RUNNING);
	jobrig_news(g, RUN_ENDED, 0, NULL);
	jobrig_pass(g, 1000);
	assert_int_equal(step(g, id, 0)->state, STEP_DONE);
}

static void
test_unheard_for_too_long(void **state)
{
	struct jobrig *g = *state;
	uint64_t id = jobrig_add(g, REQ_START, 0, 1, REQUEST_NO_DOMID);

	jobrig_turn(g);
	jobrig_news(g, RUN_UNHEARD, 0, "link lost");
	world_link(&g->w, 0, LINK_DOWN, "link lost");
	jobrig_pass(g, 16 * 60000);
	assert_int_equal(step(g, id, 0)->state, STEP_UNKNOWN);
	jobrig_said(g);
	/* It comes back after all, and knows. */
	world_link(&g->w, 0, LINK_LIVE, NULL);
	jobrig_pass(g, 1000);
	assert_string_equal(jobrig_said(g), "attach k-1-1-1\n");
	jobrig_news(g, RUN_STARTED, 0, NULL);
	jobrig_news(g, RUN_ENDED, 1, NULL);
	jobrig_pass(g, 3000);
	assert_int_equal(step(g, id, 0)->state, STEP_FAILED);
}

static void
test_absent(void **state)
{
	struct jobrig *g = *state;
	uint64_t id = jobrig_add(g, REQ_START, 0, 1, REQUEST_NO_DOMID);
	char run[RUN_ID_MAX + 1];

	for (int i = 0; i < 3; i++) {
		jobrig_pass(g, 2000);
		assert_int_equal(step(g, id, 0)->state, STEP_RUNNING);
		snprintf(run, sizeof run, "k-1-1-%d", i + 1);
		assert_string_equal(g->run, run);
		jobrig_news(g, RUN_UNHEARD, 0, "link lost");
		jobrig_pass(g, 2000);
		jobrig_news(g, RUN_ABSENT, 0, NULL);
	}
	assert_int_equal(step(g, id, 0)->state, STEP_FAILED);
}

/* The host was rebooted: what it shows then is what became of it. */
static void
test_gone(void **state)
{
	struct jobrig *g = *state;
	uint64_t id;

	world_dom(&g->w, 0, 7, 1, "web1");
	world_send(&g->w, 0);
	id = jobrig_add(g, REQ_DESTROY, 0, 1, 7);
	jobrig_turn(g);
	jobrig_news(g, RUN_STARTED, 0, NULL);
	jobrig_news(g, RUN_UNHEARD, 0, "link lost");
	g->w.obs[0].host.boot_id = "boot-c";
	world_undom(&g->w, 0, 7);
	jobrig_pass(g, 4000);
	assert_int_equal(step(g, id, 0)->state, STEP_DONE);
	assert_non_null(strstr(step(g, id, 0)->outcome, "rebooted"));
}

static void
test_hangs(void **state)
{
	struct jobrig *g = *state;
	uint64_t id;

	shut_down(g, &id);
	jobrig_news(g, RUN_STARTED, 0, NULL);
	jobrig_said(g);
	for (int i = 0; step(g, id, 0)->state == STEP_RUNNING && i < 4000; i++)
		jobrig_pass(g, 1000);
	assert_int_equal(step(g, id, 0)->state, STEP_UNKNOWN);
	assert_memory_equal(jobrig_said(g), "attach k-1-1-1\n"
	    "cancel k-1-1-1\n", 30);
	jobrig_news(g, RUN_ENDED, 9, NULL);
	jobrig_pass(g, 3000);
	assert_int_equal(step(g, id, 0)->state, STEP_FAILED);
}

/* --- Taken over ------------------------------------------------------------- */

static struct job *
left_job(int64_t made_ms)
{
	struct plan p;
	struct request r;
	struct job *job;

	plan_init(&p);
	for (unsigned i = 1; i <= 3; i++) {
		jobrig_request(&r, REQ_START, 0, i, REQUEST_NO_DOMID);
		r.boot_id = x_strdup("boot-a");
		plan_add(&p, &r, NULL);
	}
	job = job_new("old-4", &p, "bob", made_ms);
	plan_free(&p);
	job->steps[0].state = STEP_DONE;
	job->steps[1].state = STEP_RUNNING;
	job->steps[1].tries = 2;
	snprintf(job->steps[1].run_id, sizeof job->steps[1].run_id,
	    "old-4-2-2");
	return job;
}

static void
test_adopt(void **state)
{
	struct jobrig *g = *state;
	uint64_t id = jobs_adopt(g->jobs, left_job(g->wall_ms - 60000),
	    g->w.now, g->wall_ms);

	jobrig_turn(g);
	assert_string_equal(jobrig_said(g),
	    "attach old-4-2-2\n"
	    "write intent 3: xl create /etc/xen/web3.cfg\n"
	    "start old-4-3-1\n");
	assert_true(jobrig_job(g, id)->adopted);
	snprintf(g->run, sizeof g->run, "old-4-2-2");
	jobrig_news(g, RUN_ABSENT, 0, NULL);
	jobrig_pass(g, 2000);
	assert_non_null(strstr(jobrig_said(g), "start old-4-2-3\n"));
	/* The journal may say it twice. */
	assert_int_equal(jobs_adopt(g->jobs, left_job(g->wall_ms), g->w.now,
	    g->wall_ms), id);
	assert_int_equal(jobs_count(g->jobs), 1);
}

/* The definition names no UUID. Whoever takes the start over has seen the domain
 * before that, and yet it is what the start has made. */
static void
test_adopt_seen_before(void **state)
{
	struct jobrig *g = *state;
	struct job *job = left_job(g->wall_ms);
	uint64_t id;

	job->steps[1].began_ms = g->wall_ms;
	jobrig_pass(g, 1000);
	world_dom(&g->w, 0, 7, 9, "web2");
	jobrig_pass(g, 3000);
	id = jobs_adopt(g->jobs, job, g->w.now, g->wall_ms);
	jobrig_turn(g);
	snprintf(g->run, sizeof g->run, "old-4-2-2");
	jobrig_news(g, RUN_STARTED, 0, NULL);
	jobrig_news(g, RUN_ENDED, 0, NULL);
	jobrig_pass(g, 2000);
	assert_int_equal(step(g, id, 1)->state, STEP_DONE);
}

/* It rests at the next console as well, and says so; however late it is resumed, it
 * is wanted. */
static void
test_adopt_paused(void **state)
{
	struct jobrig *g = *state;
	struct job *job = left_job(g->wall_ms - 7200000);
	uint64_t id;

	job->state = JOB_PAUSED;
	id = jobs_adopt(g->jobs, job, g->w.now, g->wall_ms);
	jobrig_turn(g);
	assert_string_equal(jobrig_said(g),
	    "tell: job: paused, until you resume it\n"
	    "attach old-4-2-2\n");
	jobs_pause(g->jobs, id, false);
	jobrig_turn(g);
	assert_non_null(strstr(jobrig_said(g), "start old-4-3-1\n"));
}

static void
test_adopt_old(void **state)
{
	struct jobrig *g = *state;
	uint64_t id = jobs_adopt(g->jobs, left_job(g->wall_ms - 7200000),
	    g->w.now, g->wall_ms);

	jobrig_turn(g);
	assert_null(strstr(jobrig_said(g), "start k-"));
	assert_int_equal(step(g, id, 2)->state, STEP_SKIPPED);
	jobrig_news(g, RUN_ABSENT, 0, NULL);
	jobrig_pass(g, 2000);
	assert_int_equal(step(g, id, 1)->state, STEP_SKIPPED);
	assert_true(job_over(jobrig_job(g, id)));
}

/* Since the clock was put back nobody can tell how old it is. */
static void
test_adopt_from_the_future(void **state)
{
	struct jobrig *g = *state;
	uint64_t id = jobs_adopt(g->jobs, left_job(g->wall_ms + 7200000),
	    g->w.now, g->wall_ms);

	jobrig_turn(g);
	assert_int_equal(step(g, id, 2)->state, STEP_SKIPPED);
}

/* The console was stopped, or its machine slept, and its plan is of yesterday. */
static void
test_slept(void **state)
{
	struct jobrig *g = *state;
	struct plan p;
	struct request r;
	uint64_t id;

	plan_init(&p);
	for (unsigned i = 1; i <= 2; i++) {
		jobrig_request(&r, REQ_START, 0, i, REQUEST_NO_DOMID);
		plan_add(&p, &r, NULL);
	}
	plan_after(&p, 1, 0);
	id = jobs_add(g->jobs, &p, "alice", g->w.now, g->wall_ms);
	plan_free(&p);
	jobrig_turn(g);
	jobrig_news(g, RUN_STARTED, 0, NULL);
	world_dom(&g->w, 0, 7, 1, "web1");
	world_pass(&g->w, 7200000);
	g->wall_ms += 7200000;
	jobrig_news(g, RUN_ENDED, 0, NULL);
	jobrig_pass(g, 3000);
	assert_int_equal(step(g, id, 0)->state, STEP_DONE);
	assert_int_equal(step(g, id, 1)->state, STEP_SKIPPED);
	/* What is wanted now is done. */
	id = jobrig_add(g, REQ_START, 0, 2, REQUEST_NO_DOMID);
	jobrig_turn(g);
	assert_int_equal(step(g, id, 0)->state, STEP_RUNNING);
}

static void
test_bounded(void **state)
{
	struct jobrig *g = *state;

	g->disk_full = "no";
	for (unsigned i = 0; i < 300; i++)
		jobrig_add(g, REQ_START, 0, 1, REQUEST_NO_DOMID);
	jobrig_turn(g);
	assert_int_equal(jobs_count(g->jobs), 200);
	assert_int_equal(jobs_at(g->jobs, 0)->id, 101);
	assert_null(jobs_find(g->jobs, 100));
}

#define TEST(f) cmocka_unit_test_setup_teardown(f, jobrig_setup, jobrig_teardown)

int
main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(test_start),
		TEST(test_refused_by_journal),
		TEST(test_waits_for_intent),
		TEST(test_asked_again_before_start),
		TEST(test_intent_not_written),
		TEST(test_outcome_not_written),
		TEST(test_end_of_oldest),
		TEST(test_guard),
		TEST(test_rebooted_since),
		TEST(test_domid_later),
		TEST(test_behind),
		TEST(test_ready),
		TEST(test_not_ready),
		TEST(test_ready_skipped),
		TEST(test_ready_has_own_place),
		TEST(test_ready_for_none),
		TEST(test_ready_unheard),
		TEST(test_kill_after_shutdown),
		TEST(test_kill_after_failed_shutdown),
		TEST(test_kill_after_shutdown_of_crashed),
		TEST(test_unpause_killed),
		TEST(test_release), TEST(test_release_with_another_uuid),
		TEST(test_release_is_anothers),
		TEST(test_release_asks_all_at_once),
		TEST(test_release_seen_early),
		TEST(test_release_gives_way_by_name),
		TEST(test_release_gives_way),
		TEST(test_release_goes_first),
		TEST(test_release_in_vain),
		TEST(test_sworn_host_comes_back),
		TEST(test_sworn_host_is_tried),
		TEST(test_release_watches),
		TEST(test_oath_and_clock),
		TEST(test_release_watches_arrival),
		TEST(test_release_at_once),
		TEST(test_start_beside_nameless),
		TEST(test_host_not_connected),
		TEST(test_silent_host),
		TEST(test_not_started),
		TEST(test_places),
		TEST(test_starts_at_once),
		TEST(test_lost_host_holds_no_starts_up),
		TEST(test_lost_host_holds_no_migrations_up),
		TEST(test_leaves_booting_host),
		TEST(test_one_migration_at_once),
		TEST(test_migrations_at_once),
		TEST(test_migrations_of_cluster),
		TEST(test_trouble_is_over),
		TEST(test_one_vm_once),
		TEST(test_failed), TEST(test_failed_is_told_once),
		TEST(test_count), TEST(test_failed_after_shutdown),
		TEST(test_guarded),
		TEST(test_skipped),
		TEST(test_cancel),
		TEST(test_empties_a_host),
		TEST(test_pause),
		TEST(test_pause_cancelled),
		TEST(test_pause_release),
		TEST(test_pause_between),
		TEST(test_pause_frees),
		TEST(test_rate), TEST(test_cancel_migration),
		TEST(test_cancel_lost),
		TEST(test_cancel_migration_late), TEST(test_cancel_silent_migration),
		TEST(test_progress_from_target),
		TEST(test_cancel_handover),
		TEST(test_window_shut),
		TEST(test_late_look),
		TEST(test_look_again),
		TEST(test_late_look_repair),
		TEST(test_look_held_up),
		TEST(test_no_looks),
		TEST(test_late_look_there),
		TEST(test_migration_done),
		TEST(test_migration_done_paused),
		TEST(test_migration_failed),
		TEST(test_migration_unknown),
		TEST(test_handshake),
		TEST(test_shutdown),
		TEST(test_shutdown_cancelled),
		TEST(test_shutdown_cleared),
		TEST(test_shutdown_not_cleared),
		TEST(test_shutdown_at_last),
		TEST(test_shutdown_comes_back),
		TEST(test_shutdown_is_undone),
		TEST(test_looking_ends),
		TEST(test_reboot),
		TEST(test_exit_code_is_a_hint),
		TEST(test_unheard),
		TEST(test_unheard_for_too_long),
		TEST(test_absent),
		TEST(test_gone),
		TEST(test_hangs),
		TEST(test_adopt),
		TEST(test_adopt_seen_before),
		TEST(test_adopt_old),
		TEST(test_adopt_from_the_future),
		TEST(test_slept),
		TEST(test_adopt_paused),
		TEST(test_bounded),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
