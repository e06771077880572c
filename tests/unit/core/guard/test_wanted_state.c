/* What a guard makes of a domain that has gone before it began. */
#include <stdio.h>
#include <string.h>

#include "core/actions/cutmove.h"
#include "core/guard/guard_priv.h"
#include "core/model/wanted.h"
#include "core/planner/goal.h"
#include "tests/lib/unit.h"
#include "tests/lib/world.h"

static struct world w;
static struct probes probes;
static struct jobs *jobs;
static struct guard *g;
static const char *said; /* by the host, of a crash; NULL: nothing */

static void
ask(void *arg, uint32_t host, const char *lines)
{
	char line[100];

	(void)arg;
	assert_string_equal(lines, "crashed 7 web");
	if (said == NULL)
		return;
	snprintf(line, sizeof line, "xendeck-probe:crashed:%s\t7 web\twhy\n",
	    said);
	assert_int_equal(probes_add(&probes, host, line, strlen(line), w.now),
	    1);
}

/* Returns whether guard would start a VM after two minutes. */
static bool
settle(void)
{
	bool waiting = false;

	for (int i = 0; i < 60; i++) {
		world_pass(&w, 2000);
		world_send(&w, 0);
		g->now = w.now;
		waiting = guard_watch_vms(g);
	}
	return waiting;
}

/* NULL: the host has not rebooted since. */
static void
record(const char *boot_id)
{
	struct wanted x = { WANTED_RUNNING, 7, .host = 0 };

	x.since_ms = model_wall_ms(w.model);
	snprintf(x.boot_id, sizeof x.boot_id, "%s",
	    boot_id != NULL ? boot_id : wanted_boot_id(model_host(w.model, 0)));
	wanted_put(&x, w.model, 0, "web",
	    &(struct notice_sink){ world_put_notice, &w });
}

static bool
alarm_has(const char *text)
{
	const struct notice *n =
	    notice_find(w.model, NOTICE_LEFT_DOWN, 0, "web");

	return n != NULL && strstr(n->text, text) != NULL;
}

static int
begin(void **state)
{
	static const char web[] = "name='web'\nmemory=1024\n";

	(void)state;
	world_init(&w, 1, 1);
	w.hold_defs = true;
	w.conf.clusters[0].on_host_down = ON_AUTO;
	world_send(&w, 0);
	world_report(&w, 0,
	    &(struct def_file){ "/etc/xen/web.cfg", web, strlen(web), -1 }, 1);
	probes_init(&probes);
	jobs = jobs_new(&w.conf, "key");
	g = guard_new(0,
	    &(struct guard_io){ w.model, jobs, &probes, .ask = ask,
		.notice = world_put_notice, .arg = &w });
	said = NULL;
	return 0;
}

static int
end(void **state)
{
	(void)state;
	guard_free(g);
	jobs_free(jobs);
	probes_free(&probes);
	world_free(&w);
	return 0;
}

static void
only_a_clear_answer_ends_the_wish(void **state)
{
	static const char *const unclear[] = { NULL, "maybe", "cannot" };

	(void)state;
	record(NULL);
	for (size_t i = 0; i < 3; i++) {
		said = unclear[i];
		assert_false(settle());
		assert_true(alarm_has("run xendeck start web"));
	}
	said = "no";
	assert_false(settle());
	assert_false(alarm_has(""));
	assert_null(notice_find(w.model, NOTICE_WANTED, 0, "web"));
}

static void
a_crash_without_autostart_is_an_alarm(void **state)
{
	(void)state;
	record(NULL);
	said = "yes";
	assert_false(settle());
	assert_true(alarm_has("it crashed"));
}

static void
a_reboot_of_its_host_is_no_stop(void **state)
{
	(void)state;
	guard_keep(g, NOTICE_RESTARTS, "web", "99");
	record("earlier");
	assert_true(settle());

	w.conf.clusters[0].on_host_down = ON_NOTHING;
	assert_false(settle());
	assert_true(alarm_has("on_host_down"));
}

static void
a_restart_by_a_job_holds_until_the_reboot(void **state)
{
	(void)state;
	record(NULL);
	guard_keep(g, NOTICE_STOPPED, "web",
	    wanted_boot_id(model_host(w.model, 0)));
	assert_false(settle());
	guard_keep(g, NOTICE_STOPPED, "web", "earlier");
	assert_true(settle());
	guard_keep(g, NOTICE_STOPPED, "web", NOTICE_INTERRUPTED);
	assert_false(settle());
	assert_true(alarm_has("a job stopped it"));
}

static void
a_refused_login_does_not_mean_that_a_vm_is_down(void **state)
{
	struct wanted x = { WANTED_RUNNING, 8, .boot_id = "boot", .host = 0 };

	(void)state;
	wanted_put(&x, w.model, 0, "db",
	    &(struct notice_sink){ world_put_notice, &w });
	world_link(&w, 0, LINK_REFUSED, "it accepts none of our keys");
	for (int i = 0; i < 60; i++) {
		world_pass(&w, 2000);
		g->now = w.now;
		guard_watch_vms(g);
	}
	assert_null(notice_find(w.model, NOTICE_LEFT_DOWN, 0, "db"));
}

static void
count_interruption(void *arg, const struct notice *n)
{
	*(int *)arg += strcmp(n->text, NOTICE_INTERRUPTED) == 0;
}

static void
a_failed_update_misses_the_vm_that_it_saved(void **state)
{
	struct goal goal = { .kind = REORG_EVACUATE };
	char name[] = "web";
	struct job_step save = {
		.plan.req = { .op = REQ_SAVE, .uuid = { { 1 } }, .name = name },
		.state = STEP_DONE
	};
	struct job job = {
		.steps = &save, .nsteps = 1, .goal = &goal, .state = JOB_DONE
	};
	int count = 0;
	const struct notice_sink sink = { .put = count_interruption,
		.arg = &count };

	(void)state;
	world_pass(&w, 2000);
	jobs_note_interrupted(&job, w.model, &sink);
	assert_int_equal(count, 0);
	job.state = JOB_FAILED;
	jobs_note_interrupted(&job, w.model, &sink);
	assert_int_equal(count, 1);
	save.plan.req.op = REQ_SHUTDOWN;
	jobs_note_interrupted(&job, w.model, &sink);
	assert_int_equal(count, 2);
}

static void
an_incoming_domain_goes_only_if_its_source_has_died(void **state)
{
	const struct uuid uuid = world_uuid(1);
	struct cutmove cut;
	struct plan p;

	(void)state;
	plan_init(&p);
	world_dom(&w, 0, 8, 1, "web--incoming")->flags = DOM_PAUSED;
	world_send(&w, 0);
	record(NULL);
	assert_false(settle());
	assert_false(cutmove_of(&cut, w.model,
	    model_find_vm(w.model, 0, &uuid, "web")));

	record("earlier");
	assert_true(settle());
	assert_true(alarm_has("run xendeck repair web"));
	assert_true(cutmove_of(&cut, w.model,
	    model_find_vm(w.model, 0, &uuid, "web")));
	cutmove_plan(&p, &cut, w.model);
	assert_int_equal(p.n, 1);
	assert_int_equal(p.steps[0].req.op, REQ_DESTROY);
	assert_string_equal(p.steps[0].req.arg, "web--incoming");
	plan_free(&p);
}

static void
its_alarm_stands_beside_that_of_its_host(void **state)
{
	struct mono next = MONO_NEVER;
	struct alarms *a;

	(void)state;
	w.conf.alarms.min_duration_ms = w.conf.alarms.min_interval_ms = 0;
	a = alarms_new(&w.conf);
	guard_keep(g, NOTICE_TROUBLE, w.conf.hosts[0].name, "it is not fenced");
	alarms_update(a, w.model, w.now, model_wall_ms(w.model), &next);
	guard_keep(g, NOTICE_LEFT_DOWN, "web", "web is down");
	world_pass(&w, 2000);
	alarms_update(a, w.model, w.now, model_wall_ms(w.model), &next);
	assert_int_equal(
	    alarms_count_kind(a, ALARM_HA_TROUBLE).loud[NOTE_ALARM], 2);
	alarms_free(a);
}

/* Returns whether the VM has its alarm after so many minutes. */
static bool
is_paused_after(int minutes)
{
	struct alarms *a;
	bool is_raised;

	while (minutes-- > 0) {
		w.wall_ms += 60000;
		world_pass(&w, 60000);
		world_send(&w, 0);
		g->now = w.now;
		guard_watch_vms(g);
	}
	w.conf.alarms.min_duration_ms = 0;
	a = alarms_new(&w.conf);
	alarms_update(a, w.model, w.now, w.wall_ms,
	    &(struct mono){ INT64_MAX });
	is_raised = alarms_count_kind(a, ALARM_VM_PAUSED).loud[NOTE_ALARM] == 1;
	alarms_free(a);
	return is_raised;
}

/* As on another host, with a copy of the journal. */
static void
replace_guard(void)
{
	struct model *m = model_new(&w.conf);

	for (enum notice_kind k = 0; k < NOTICE_KINDS; k++)
		for (const struct notice *n = NULL;
		     (n = notice_next(w.model, k, n)) != NULL;)
			notice_apply(m, n);
	guard_free(g);
	model_free(w.model);
	w.model = m;
	g = guard_new(0,
	    &(struct guard_io){ m, jobs, &probes, .ask = ask,
		.notice = world_put_notice, .arg = &w });
}

static void
a_pause_of_an_hour_is_an_alarm(void **state)
{
	struct obs_dom *web = world_dom(&w, 0, 7, 7, "web");

	(void)state;
	web->flags = DOM_PAUSED;
	assert_false(is_paused_after(70)); /* as after start --paused */
	web->flags = 0;
	assert_false(is_paused_after(1));
	web->flags = DOM_PAUSED;
	assert_false(is_paused_after(50));
	web->flags = 0;
	assert_false(is_paused_after(1));
	web->flags = DOM_PAUSED;
	assert_false(is_paused_after(50));
	replace_guard();
	assert_false(is_paused_after(5));
	assert_true(is_paused_after(10));
	web->flags = 0;
	assert_false(is_paused_after(1));
	assert_null(notice_find(w.model, NOTICE_VM_PAUSED, 0, "web"));
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(a_pause_of_an_hour_is_an_alarm,
		    begin, end),
		cmocka_unit_test_setup_teardown(
		    an_incoming_domain_goes_only_if_its_source_has_died, begin,
		    end),
		cmocka_unit_test_setup_teardown(
		    only_a_clear_answer_ends_the_wish, begin, end),
		cmocka_unit_test_setup_teardown(
		    a_crash_without_autostart_is_an_alarm, begin, end),
		cmocka_unit_test_setup_teardown(a_reboot_of_its_host_is_no_stop,
		    begin, end),
		cmocka_unit_test_setup_teardown(
		    a_restart_by_a_job_holds_until_the_reboot, begin, end),
		cmocka_unit_test_setup_teardown(
		    a_failed_update_misses_the_vm_that_it_saved, begin, end),
		cmocka_unit_test_setup_teardown(
		    a_refused_login_does_not_mean_that_a_vm_is_down, begin,
		    end),
		cmocka_unit_test_setup_teardown(
		    its_alarm_stands_beside_that_of_its_host, begin, end),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
