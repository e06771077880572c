/* What an action takes from the cluster is found out beside the console: until then
 * nothing can be agreed to. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "core/jobs/jobs.h"
#include "core/base/mem.h"
#include "core/model/notice.h"
#include "tests/lib/scene.h"
#include "tui/console/app_action.h"
#include "tests/lib/scene_look.h"

#define ENTER "\r"

static struct scene s;

static int
setup(void **state)
{
	scene_setup(state);
	scene_define_all(&s);
	s.conf.clusters[0].tolerate_failures = 1;
	scene_pass(&s, 2, 0xf);
	return 0;
}

/* Keys whose look nobody takes up. */
static void
press(const char *keys)
{
	for (; *keys != '\0'; keys++)
		app_key(&s.app, (uint32_t)*keys);
	app_tick(&s.app, s.now, s.wall_ms);
}

static void
answer(enum admission_verdict verdict)
{
	struct admission a = { verdict, "It would be lost." };

	if (verdict == ADMISSION_UNKNOWN)
		admission_give_up(&a);
	if (verdict == ADMISSION_FINE)
		a.why[0] = '\0';
	app_admission_came(&s.app, &a);
	app_tick(&s.app, s.now, s.wall_ms);
}

static enum act_stage
stage(void)
{
	return s.app.ui.act.stage;
}

/* web1 is to migrate. */
static void
ask(enum admission_verdict verdict)
{
	scene_press(&s, ":web1<Enter>");
	scene_press(&s, "m"); /* the hosts answer */
	press(ENTER);
	assert_true(app_action_follow(&s.app));
	assert_int_equal(stage(), ACT_LOOK);
	assert_true(scene_shows(&s, "Checking whether"));
	press("y" ENTER "y");
	assert_int_equal(stage(), ACT_LOOK);
	assert_null(s.app.fx.plan);
	answer(verdict);
	assert_false(scene_shows(&s, "Checking whether"));
}

static void
done_when_it_is_known(void **state)
{
	(void)state;
	ask(ADMISSION_FINE);
	assert_int_equal(stage(), ACT_ASK);
	press("y");
	assert_int_equal(stage(), ACT_LOOK);
	assert_null(s.app.fx.plan);
	answer(ADMISSION_FINE);
	assert_int_equal(stage(), ACT_NONE);
	assert_non_null(s.app.fx.plan);
}

static void
wants_a_word_for_what_is_lost(void **state)
{
	(void)state;
	ask(ADMISSION_BREAKS);
	assert_int_equal(stage(), ACT_CONFIRM);
	assert_true(scene_shows(&s, "It would be lost."));
	press("y" ENTER);
	assert_int_equal(stage(), ACT_CONFIRM);
	scene_press(&s, "<^U>");
	press("anyway" ENTER);
	answer(ADMISSION_BREAKS);
	assert_non_null(s.app.fx.plan);
	assert_string_equal(s.app.fx.plan->title, "migrate web1 from alpha to "
	    "beta, without N+1");
}

/* What was remarked when it began leaves room for that. */
static void
jobs_tell_why_they_failed(void **state)
{
	struct mono next = MONO_NEVER;
	struct job_effect e;
	struct request r;
	struct plan p;

	(void)state;
	scene_jobs(&s);
	plan_init(&p);
	p.title = x_strdup("reboot web1 on alpha, without N+1");
	request_init(&r, REQ_REBOOT);
	r.name = x_strdup("web1");
	plan_add(&p, &r, NULL);
	jobs_cancel(s.jobs, jobs_add(s.jobs, &p, "alice", s.now, s.wall_ms));
	plan_free(&p);
	for (int i = 0; i < 4; i++) {
		jobs_turn(s.jobs, s.model, s.now, s.wall_ms, &next);
		while (jobs_take(s.jobs, &e))
			if (e.type == JOB_WRITE)
				jobs_written(s.jobs, e.seq, NULL, s.now);
	}
	scene_press(&s, "J");
	assert_true(scene_shows(&s, "reboot web1 on alpha: cancelled before"));
}

/* What took too long does so again: nobody waits for it twice. */
static void
wants_a_word_when_nobody_knows(void **state)
{
	(void)state;
	s.conf.clusters[0].tolerate_failures = -1;
	ask(ADMISSION_UNKNOWN);
	assert_int_equal(stage(), ACT_CONFIRM);
	assert_true(scene_shows(&s, "Could not determine whether all VMs "
	    "still"));
	press("anyway" ENTER);
	assert_int_equal(stage(), ACT_NONE);
	assert_non_null(s.app.fx.plan);
}

static void
asks_again_when_it_is_lost_meanwhile(void **state)
{
	(void)state;
	s.conf.clusters[0].tolerate_failures = -1;
	ask(ADMISSION_FINE);
	press("y");
	answer(ADMISSION_BREAKS);
	assert_int_equal(stage(), ACT_ASK);
	assert_null(s.app.fx.plan);
	assert_true(scene_shows(&s, "review it again"));
	press("y");
	answer(ADMISSION_BREAKS);
	assert_non_null(s.app.fx.plan);
}

/* The new file is named by when it was wanted, not by when that was agreed to. */
static void
save_can_be_agreed_to(void **state)
{
	(void)state;
	scene_press(&s, ":web1<Enter>");
	app_action(&s.app, ACTION_SAVE);
	scene_press(&s, "<Enter>"); /* to where it likes */
	assert_int_equal(stage(), ACT_CONFIRM);
	scene_pass(&s, 3, 0xf);
	scene_press(&s, "web1<Enter>");
	assert_int_equal(stage(), ACT_NONE);
	assert_non_null(s.app.fx.plan);
}

/* Whose menu it is may be gone before something is chosen. */
static void
menu_is_for_one(void **state)
{
	(void)state;
	scene_press(&s, ":web1<Enter>x");
	assert_true(scene_shows(&s, "web1: actions"));
	snprintf(s.app.ui.whom, sizeof s.app.ui.whom, "another");
	scene_press(&s, "<Enter>");
	assert_true(scene_shows(&s, "The selection changed from another"));
	assert_int_equal(stage(), ACT_NONE);
}

/* Whatever its cursor is on. */
static void
menu_takes_what_is_typed(void **state)
{
	(void)state;
	scene_press(&s, ":web1<Enter>xsave<Enter>");
	assert_int_equal(stage(), ACT_TYPE);
	assert_true(scene_shows(&s, "Save web1"));
	scene_press(&s, "<Esc>xQQ"); /* Q quits elsewhere */
	assert_false(s.app.fx.quit);
	assert_true(scene_shows(&s, "Nothing matches"));
	scene_press(&s, "<BkSp><BkSp><Down><Enter>");
	assert_true(scene_shows(&s, "Shut down web1"));
}

static void
stops_without_a_look(void **state)
{
	(void)state;
	scene_press(&s, ":web1<Enter>");
	press("d");
	assert_int_equal(stage(), ACT_CONFIRM);
	press("web1" ENTER);
	assert_non_null(s.app.fx.plan);
}

static void
comes_too_late(void **state)
{
	(void)state;
	ask(ADMISSION_FINE);
	press("y");
	scene_press(&s, "<Esc>");
	assert_int_equal(stage(), ACT_NONE);
	answer(ADMISSION_FINE);
	assert_int_equal(stage(), ACT_NONE);
	assert_null(s.app.fx.plan);
}

/* Its definition names no UUID: started again it has another one. */
static void
jobs_are_known_after_a_start(void **state)
{
	(void)state;
	scene_jobs(&s);
	scene_drop(&s, GAMMA, "ns1");
	scene_pass(&s, 2, 0xf);
	scene_dom(&s, GAMMA, 40, 58, "ns1");
	scene_pass(&s, 4, 0xf);
	s.app.h = 60;
	scene_press(&s, ":ns1<Enter><Enter>");
	assert_true(scene_shows(&s, "Jobs, newest first"));
}

/* What the alarm about a VM that runs twice tells to do. */
static void
one_of_two_is_killed(void **state)
{
	(void)state;
	scene_dom(&s, GAMMA, 40, 58, "web1");
	scene_pass(&s, 6, 0xf);
	scene_press(&s, ":kill web1 --on gamma<Enter><F3>");
	assert_true(scene_shows(&s, "xl destroy 40"));
	scene_press(&s, "<Esc>:kill web1 --on alpha<Enter><F3>");
	assert_true(scene_shows(&s, "xl destroy 3"));
}

/* --- The verbs' words behind : ------------------------------------------------ */

/* A pattern means those to which it can be done. */
static void
patterns_are_taken(void **state)
{
	(void)state;
	scene_command(&s, "shutdown web*", "Shut down 2 VMs");
	scene_command(&s, "shutdown 'web*' mail", "Shut down 3 VMs");
	scene_command(&s, "shutdown state:running", "Shut down");
	scene_command(&s, "migrate web* --to beta", "Migrate 2 VMs");
	scene_command(&s, "migrate [wm]*[1l] beta", "Migrate web1");
	assert_true(scene_shows(&s, "mail is skipped: it is already on beta"));
	scene_command(&s, "shutdown wbe*", "No VM matches 'wbe*'");
	scene_command(&s, "shutdown wbe1", "did you mean \"web1\"?");
	assert_null(s.app.fx.plan);
}

/* What keeps the columns, or stops time, has a name of its own. */
static void
verbs_alone_mean_the_selected(void **state)
{
	(void)state;
	scene_press(&s, ":web1<Enter>");
	scene_command(&s, "save", "Save web1");
	assert_false(s.app.fx.save);
	scene_command(&s, "pause", "Pause web1");
	assert_int_not_equal(s.app.fx.time, WISH_PAUSE);
	scene_press(&s, "<Esc>:stop-time<Enter>");
	assert_int_equal(s.app.fx.time, WISH_PAUSE);
	scene_press(&s, "<Esc>:keep<Enter>");
	assert_true(s.app.fx.save);
	scene_press(&s, ":alpha<Enter>:save<Enter>"); /* as it was */
	assert_true(s.app.fx.save);
}

/* Outside of production, too: more of it does no harm, less may. */
static void
less_is_asked_about(void **state)
{
	(void)state;
	s.conf.clusters[0].production = false;
	scene_command(&s, "mem-set web1 1GiB", "Set the memory of web1");
	assert_int_equal(stage(), ACT_ASK);
	scene_press(&s, "<Esc>:mem-set web2 3GiB<Enter>");
	assert_int_equal(stage(), ACT_NONE);
	assert_non_null(s.app.fx.plan);
}

/* What follows the verb is its argument when it is no VM. */
static void
names_may_be_left_out(void **state)
{
	(void)state;
	scene_press(&s, ":web1<Enter>");
	scene_command(&s, "mem-set 1GiB", "Set the memory of web1");
	assert_int_equal(stage(), ACT_CONFIRM);
	scene_command(&s, "mem-set 1Gx", "No VM is called '1Gx'");
	scene_command(&s, "migrate beta", "Migrate web1");
	scene_command(&s, "migrate --to beta", "Migrate web1");
	scene_command(&s, "save /srv/w.save", "Save web1");
	scene_command(&s, "save wbe1", "did you mean \"web1\"?");
	scene_command(&s, "rename wbe1 new", "did you mean \"web1\"?");
	scene_command(&s, "rename new", "Rename web1");
	assert_int_equal(stage(), ACT_ASK);
	assert_null(s.app.fx.plan);
}

static void
a_rename_that_loses_nothing_asks_nothing(void **state)
{
	(void)state;
	conf_add_backup(&s.conf)->match = x_strdup("old-*");
	scene_define(&s, 0, 77, "old-web");
	scene_pass(&s, 2, 0xf);
	scene_press(&s, ":rename old-web attic<Enter>");
	scene_serve(&s);
	assert_int_equal(stage(), ACT_NONE);
	assert_non_null(s.app.fx.plan);
}

static void
options_are_taken(void **state)
{
	(void)state;
	scene_command(&s, "migrate web1 --to beta --dry-run", "xl migrate");
	assert_int_equal(stage(), ACT_NONE);
	assert_null(s.app.fx.plan);
	scene_command(&s, "migrate web1 --dry-run", "xl migrate"); /* to the best */
	scene_command(&s, "shutdown web1 --cold", "Unknown option "
	    "'--cold'");
	scene_command(&s, "shutdown web1 --timeout 9s", "does not wait");
	scene_command(&s, "migrate web1 --to nowhere", "There is no host 'nowhere'");
	scene_command(&s, "start web1 --confirm-down web2", "--confirm-down needs the "
	    "VM's name: web1");
	assert_null(s.app.fx.plan);
}

/* It answers what it was typed for, and nothing that nobody named. */
static void
yes_asks_nothing(void **state)
{
	(void)state;
	scene_press(&s, ":shutdown web1 --yes<Enter>");
	assert_int_equal(stage(), ACT_NONE);
	assert_non_null(s.app.fx.plan);
	scene_press(&s, ":save web1 --yes<Enter>"); /* to where it likes */
	assert_int_equal(stage(), ACT_NONE);
	assert_non_null(s.app.fx.plan);
	scene_press(&s, ":web1<Enter>:shutdown --yes<Enter>");
	assert_int_equal(stage(), ACT_CONFIRM);
	assert_null(s.app.fx.plan);
	/* All or nothing: one of them cannot be done. */
	scene_press(&s, "<Esc>:shutdown web1 old-mail --yes<Enter>");
	assert_int_not_equal(stage(), ACT_NONE);
	assert_null(s.app.fx.plan);
}

/* A PV guest whose host's Xen cannot send it live: what can be done instead is a
 * key away, and nothing is said to be asked that is not. */
static void
cold_is_a_key_away(void **state)
{
	(void)state;
	scene_press(&s, ":db-primary<Enter>m");
	assert_true(scene_shows(&s, "it can only be moved cold"));
	assert_false(scene_shows(&s, "not known yet"));
	assert_false(scene_shows(&s, "Enter chooses"));
	assert_false(scene_shows(&s, "Enter Choose"));
	assert_true(scene_shows(&s, "m moves it cold"));
	scene_press(&s, "m");
	assert_true(scene_shows(&s, "Move db-primary"));
	assert_true(scene_shows(&s, "Enter chooses"));
	assert_true(scene_shows(&s, "Enter Choose"));
	assert_true(scene_shows(&s, "m live instead"));
	scene_press(&s, "m");
	assert_true(scene_shows(&s, "Migrate db-primary"));
}

/* A paused guest cannot be asked to shut down either. */
static void
cold_is_offered_where_it_helps(void **state)
{
	(void)state;
	scene_find(&s, BETA, "win2022")->flags = DOM_PAUSED;
	scene_pass(&s, 2, 0xf);
	scene_press(&s, ":win2022<Enter>m");
	assert_true(scene_shows(&s, "win2022 is paused"));
	assert_false(scene_shows(&s, "moves it cold"));
}

/* Neither live nor cold. */
static void
no_host_is_chosen_for_what_cannot_leave(void **state)
{
	(void)state;
	scene_link(&s, BETA, LINK_DOWN, "no sign of life for 12 s", NULL);
	scene_pass(&s, 3, 0xf & ~(1u << BETA));
	scene_press(&s, ":mail<Enter>m");
	assert_int_equal(stage(), ACT_NONE);
	assert_true(scene_shows(&s, "beta is unreachable: mail cannot"));
	assert_true(scene_shows(&s, "If it is down, u starts"));
	scene_press(&s, ":old-mail<Enter>m");
	assert_int_equal(stage(), ACT_NONE);
	assert_true(scene_shows(&s, "old-mail is not running. u starts it"));
}

/* --- Saved states ----------------------------------------------------------------- */

static void
typed_is(const char *want)
{
	assert_int_equal(stage(), ACT_TYPE);
	assert_string_equal(s.app.ui.line.text, want);
}

/* The file need not be known by heart. */
static void
restore_offers_what_was_saved(void **state)
{
	(void)state;
	scene_job_saves(&s, ALPHA, "web1", "/srv/first.save");
	scene_pass(&s, 20, 0xf);
	scene_press(&s, ":restore web1<Enter>");
	typed_is("/srv/first.save");
	assert_true(scene_shows(&s, "Saved on alpha"));
	scene_press(&s, "<Esc>");
	scene_dom(&s, BETA, 50, 1, "web1"); /* it runs again */
	scene_pass(&s, 5, 0xf);
	scene_job_saves(&s, BETA, "web1", "/srv/second.save");
	scene_pass(&s, 20, 0xf);
	scene_press(&s, ":restore web1<Enter>");
	typed_is("/srv/second.save");
	assert_true(scene_shows(&s, "Saved on beta"));
	scene_press(&s, "<Up>");
	typed_is("/srv/first.save");
	assert_true(scene_shows(&s, "It has run since"));
	scene_press(&s, "<Tab>");
	typed_is("/srv/second.save");
	scene_press(&s, "<Down>");
	typed_is("/srv/first.save");
	scene_press(&s, "<Tab><Enter>");
	assert_true(scene_shows(&s, "on beta"));
	assert_true(scene_shows(&s, "xl restore -p /srv/second.save"));
}

/* What an earlier console did to old-mail, the newest first. */
static void
did_before(const char *op, const char *path)
{
	const struct uuid none = { { 0 } };
	struct ledger_job job = { .key = x_strdup("7f3a2c91-1"),
		.steps = x_calloc(1, sizeof *job.steps), .nsteps = 1 };

	job.steps[0] = (struct ledger_step){ .op = x_strdup(op),
		.host = x_strdup("alpha"), .cluster = x_strdup("prod"),
		.vm = x_strdup("old-mail"), .arg = x_strdup(path),
		.uuid = model_find_vm(s.model, 0, &none, "old-mail")->uuid,
		.state = STEP_DONE, .began_ms = 1 };
	vmpast_add(&s.app.past, &job, 1, &s.conf);
	ledger_job_free(&job);
}

static void
earlier_consoles_saved(void **state)
{
	(void)state;
	did_before("save", "/srv/old.save");
	scene_press(&s, ":restore old-mail<Enter>");
	typed_is("/srv/old.save");
	assert_true(scene_shows(&s, "Saved on alpha."));
	assert_false(scene_shows(&s, "It has run since"));
}

static void
earlier_consoles_started(void **state)
{
	(void)state;
	did_before("start", "/etc/xen/old-mail.cfg");
	did_before("save", "/srv/old.save");
	scene_press(&s, ":restore old-mail<Enter>");
	typed_is("");
	scene_press(&s, "<Up>");
	typed_is("/srv/old.save");
	assert_true(scene_shows(&s, "It has run since"));
}

/* Its memory no longer matches disks that were rolled back or restored. */
static void
earlier_consoles_replaced_its_disks(void **state)
{
	static const char *const steps[] = { "rollback", "rename", "backup" };
	const struct uuid none = { { 0 } };
	const struct vm *vm = model_find_vm(s.model, 0, &none, "old-mail");
	struct vmsaves saves;

	(void)state;
	for (size_t i = 0; i < 3; i++) {
		struct ledger_job job = { .key = x_strdup("7f3a2c91-2"),
			.steps = x_calloc(1, sizeof *job.steps), .nsteps = 1 };

		job.steps[0] = (struct ledger_step){ .op = x_strdup("task"),
			.host = x_strdup("alpha"), .cluster = x_strdup("prod"),
			.vm = x_strdup("old-mail"), .arg2 = x_strdup(steps[i]),
			.state = STEP_DONE, .began_ms = 2 };
		vmpast_free(&s.app.past);
		vmpast_add(&s.app.past, &job, 1, &s.conf);
		ledger_job_free(&job);
		did_before("save", "/srv/old.save");
		vmsaves_find(&saves, NULL, &s.app.past, s.model, vm->id);
		assert_int_equal(saves.n, 1);
		assert_int_equal(saves.v[0].stale, i < 2);
	}
}

/* Nothing is shut down, or saved once more, that did not run. */
static void
earlier_consoles_saw_it_run(void **state)
{
	(void)state;
	did_before("shutdown", NULL);
	did_before("save", "/srv/second.save");
	did_before("save", "/srv/first.save");
	scene_press(&s, ":restore old-mail<Enter>");
	typed_is("");
	scene_press(&s, "<Up>");
	typed_is("/srv/second.save");
	assert_true(scene_shows(&s, "It has run since"));
}

/* The job that started it was older, and paused until then. */
static void
an_older_job_started_it_later(void **state)
{
	(void)state;
	did_before("save", "/srv/old.save");
	did_before("start", "/etc/xen/old-mail.cfg");
	s.app.past.v[1].began_ms = 2;
	scene_press(&s, ":restore old-mail<Enter>");
	typed_is("");
}

/* Started afresh it has lost what it was saved for. */
static void
start_tells_of_a_saved_state(void **state)
{
	struct notice saved;

	(void)state;
	scene_job_saves(&s, ALPHA, "web1", "/srv/w.save");
	scene_pass(&s, 20, 0xf);
	saved = notice_now(s.model, NOTICE_SAVED, 0, "web1", "/srv/w.save");
	notice_apply(s.model, &saved);
	scene_press(&s, ":web1<Enter>u");
	assert_int_equal(stage(), ACT_CONFIRM);
	assert_true(scene_shows(&s, "web1 was saved to /srv/w.save"));
	assert_null(s.app.fx.plan);
	scene_press(&s, "unwritten<Enter>");
	assert_non_null(s.app.fx.plan);
}

int
main(void)
{
#define TEST(f) cmocka_unit_test_prestate_setup_teardown(f, setup, \
	scene_teardown, &s)
	const struct CMUnitTest tests[] = {
		TEST(done_when_it_is_known),
		TEST(wants_a_word_for_what_is_lost),
		TEST(jobs_tell_why_they_failed),
		TEST(wants_a_word_when_nobody_knows),
		TEST(asks_again_when_it_is_lost_meanwhile),
		TEST(save_can_be_agreed_to),
		TEST(menu_is_for_one),
		TEST(menu_takes_what_is_typed),
		TEST(stops_without_a_look),
		TEST(comes_too_late),
		TEST(one_of_two_is_killed),
		TEST(jobs_are_known_after_a_start),
		TEST(patterns_are_taken),
		TEST(verbs_alone_mean_the_selected),
		TEST(less_is_asked_about),
		TEST(names_may_be_left_out),
		TEST(options_are_taken),
		TEST(a_rename_that_loses_nothing_asks_nothing),
		TEST(yes_asks_nothing),
		TEST(cold_is_a_key_away),
		TEST(cold_is_offered_where_it_helps),
		TEST(no_host_is_chosen_for_what_cannot_leave),
		TEST(restore_offers_what_was_saved),
		TEST(earlier_consoles_saved),
		TEST(earlier_consoles_started),
		TEST(earlier_consoles_replaced_its_disks),
		TEST(earlier_consoles_saw_it_run),
		TEST(an_older_job_started_it_later),
		TEST(start_tells_of_a_saved_state),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
