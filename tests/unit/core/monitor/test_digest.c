/* The newest mail has the cluster's state, whatever happens to guard. */
#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "tests/lib/incidentrig.h"
#include "tests/lib/unit.h"

static struct incidentrig r;

#define PASS(seconds) incidentrig_pass(&r, seconds)
#define NOTICE(kind, name, text)                                               \
	incidentrig_notice(&r, NOTICE_##kind, name, text)

enum { DAY_MS = 86400000 };

static int
set_up(void **state)
{
	struct conf_backup *rule;

	(void)state;
	incidentrig_open(&r);
	rule = conf_add_backup(&r.w.conf);
	rule->match = x_strdup("db");
	rule->every_ms = 100 * INT64_C(3600000);
	rule->test_ms = 0;
	conf_index(&r.w.conf);
	NOTICE(BACKUP, "db", "");
	return 0;
}

static int
tear_down(void **state)
{
	(void)state;
	r.w.conf.hosts[0].fences = NULL;
	r.w.conf.hosts[0].nfences = 0;
	incidentrig_close(&r);
	return 0;
}

static void
newest(unsigned nmails, const char *text)
{
	if (r.nmails != nmails || strstr(incidentrig_newest(&r), text) == NULL)
		fail_msg("mail %u, not %u with \"%s\":\n%s", r.nmails, nmails,
		    text, incidentrig_newest(&r));
}

static void
acknowledge(const char *name)
{
	struct buf done = BUF_INIT(BUF_UNLIMITED);

	assert_int_equal(alarms_ack_named(r.alarms, name, "ops", &done, NULL),
	    0);
	buf_free(&done);
}

static void
fail_backup(void)
{
	NOTICE(BACKUP_TRIED, "db", "no space");
	PASS(70);
}

static void
reboot_h0(void)
{
	incidentrig_cut(&r, 0);
	incidentrig_boot(&r, 0, "second");
	PASS(5);
	incidentrig_start(&r, DB, 0);
	incidentrig_start(&r, WEB, 0);
	PASS(60);
}

static void
take_memory(bool is_short)
{
	FOR_EACH_VM (vm, r.w.model)
		model_set_refuge(r.w.model, vm->id,
		    (struct vm_refuge){
			true, 0, .to = is_short ? MODEL_NONE : 1 });
}

static void
a_recovery_means_that_nothing_is_open(void **state)
{
	(void)state;
	fail_backup();
	NOTICE(HOLD, "", "ops");
	PASS(20);
	newest(2, "Today: db has had no new backup");
	newest(2, "New\n- HA of c0 is on hold");
	NOTICE(BACKUP_TRIED, "db", "");
	PASS(20);
	newest(3, "[warning] xendeck c0: No hurry: HA of c0 is on hold");
	newest(3, "Over\n- db: no space");
	NOTICE(HOLD, "", NULL);
	PASS(20);
	newest(4, "[recovery] xendeck c0: was: HA of c0 is on hold");
	newest(4, "kind: ha-on-hold");
	assert_null(notice_next(r.w.model, NOTICE_SENT, NULL));
}

static void
a_failed_backup_is_not_over_when_its_vm_is_lost(void **state)
{
	(void)state;
	fail_backup();
	incidentrig_cut(&r, 0);
	for (uint32_t host = 0; host < 2; host++)
		world_undef(&r.w, host, "db");
	incidentrig_boot(&r, 0, "second");
	PASS(300);
	assert_non_null(strstr(r.mails.p,
	    "No longer watched, or changed\n- db: no space"));
	assert_null(strstr(r.mails.p, "Over\n- db: no space"));
}

static void
an_older_problem_hides_no_incident(void **state)
{
	(void)state;
	NOTICE(BACKUP_MISSING, "db", "have vanished");
	PASS(70);
	reboot_h0();
	newest(2, "[alarm] xendeck c0: Act now: db: ");
	newest(2, ". Also: h0 went down");
}

static void
what_somebody_knows_is_listed_but_sends_nothing(void **state)
{
	const struct alarm *x;

	(void)state;
	fail_backup();
	acknowledge("backup");
	PASS(100);
	NOTICE(HOLD, "", "ops");
	PASS(20);
	newest(2, "No hurry: HA of c0 is on hold");
	newest(2, "db: no space (acknowledged by ops)");
	alarms_list(r.alarms, &x, 1);
	assert_true(alarms_silence(r.alarms, x->id, MONO_NEVER));
	r.w.wall_ms += 2 * DAY_MS;
	PASS(100);
	NOTICE(HOLD, "", NULL);
	PASS(20);
	newest(3, "[warning] xendeck c0: Today: db");
}

static void
a_gap_outlasts_the_death_of_guards_host(void **state)
{
	(void)state;
	take_memory(true);
	PASS(300);
	incidentrig_cut(&r, 1);
	incidentrig_restart(&r, 0);
	PASS(900);
	newest(2, "h1 is unreachable");
	newest(2, "it fits on no other host. Likewise web");
	incidentrig_boot(&r, 1, "second");
	PASS(900);
	assert_non_null(strstr(incidentrig_newest(&r), "Today: 2 VMs"));
	assert_non_null(strstr(incidentrig_newest(&r), "Next: Free memory"));
	assert_null(strstr(r.mails.p, "[recovery]"));
	assert_null(strstr(r.scripts.p, "recovery protection"));
}

static void
the_next_guard_sends_an_all_clear_that_never_arrived(void **state)
{
	(void)state;
	fail_backup();
	r.mail_fails = true;
	NOTICE(BACKUP_TRIED, "db", "");
	PASS(30);
	r.mail_fails = false;
	incidentrig_restart(&r, 0);
	PASS(100);
	newest(2, "[recovery] xendeck c0: nothing is open");
	incidentrig_restart(&r, 1);
	PASS(300);
	newest(2, "");
}

static void
a_restart_at_any_moment_loses_no_change(void **state)
{
	for (int seconds = 0; seconds < 2 * 20; seconds++) {
		NOTICE(HOLD, "", "ops");
		PASS(seconds / 2);
		incidentrig_restart(&r, seconds % 2 == 0);
		PASS(100);
		assert_in_range(r.nmails, 1, 2);
		newest(r.nmails, "No hurry: HA of c0 is on hold");
		NOTICE(HOLD, "", NULL);
		PASS(seconds / 2);
		incidentrig_restart(&r, 1);
		PASS(200);
		assert_in_range(r.nmails, 2, 4);
		newest(r.nmails, "[recovery]");
		tear_down(state);
		set_up(state);
	}
}

static void
a_replaced_mail_loses_no_news(void **state)
{
	(void)state;
	r.mail_fails = true;
	reboot_h0();
	NOTICE(HOLD, "", "ops");
	PASS(20);
	r.mail_fails = false;
	PASS(400);
	newest(1, "h0 went down at 08:01 and rebooted.");
	newest(1, "No hurry: HA of c0 is on hold");
}

static void
nor_does_the_next_guard(void **state)
{
	(void)state;
	r.mail_fails = true;
	reboot_h0();
	r.mail_fails = false;
	incidentrig_restart(&r, 0);
	PASS(200);
	newest(1, "[alarm] xendeck c0: No hurry: h0 went down");
}

static void
a_step_that_is_half_done_sends_nothing(void **state)
{
	(void)state;
	incidentrig_cut(&r, 0);
	NOTICE(DOWN, "h0", NOTICE_OFF);
	PASS(200);
	newest(r.nmails, "Act now: h0 failed");
	r.nmails = 0;
	incidentrig_start(&r, DB, 1);
	PASS(20);
	incidentrig_start(&r, WEB, 1);
	PASS(15);
	newest(1, "No hurry: h0 failed at 08:01; 2 VMs restarted on h1");
}

static void
an_all_clear_admits_another_incident(void **state)
{
	(void)state;
	incidentrig_cut(&r, 0);
	NOTICE(DOWN, "h0", NOTICE_OFF);
	PASS(2);
	incidentrig_start(&r, DB, 1);
	incidentrig_start(&r, WEB, 1);
	PASS(100);
	incidentrig_cut(&r, 1);
	incidentrig_boot(&r, 1, "second");
	PASS(5);
	incidentrig_start(&r, DB, 1);
	incidentrig_start(&r, WEB, 1);
	PASS(100);
	newest(r.nmails, "[alarm] xendeck c0: No hurry: h0 failed");
	newest(r.nmails, "The incident is over, but ");
	newest(r.nmails, "lost no writes.\n\nStill open: h0 failed");
}

static void
the_next_guard_repeats_no_all_clear(void **state)
{
	(void)state;
	reboot_h0();
	newest(1, "The incident is over");
	incidentrig_restart(&r, 0);
	PASS(200);
	newest(1, "");
}

static void
flapping_thins_out_and_never_rests_on_an_all_clear(void **state)
{
	(void)state;
	for (int i = 0; i < 120; i++) {
		NOTICE(HOLD, "", "ops");
		PASS(30);
		assert_non_null(strstr(incidentrig_newest(&r), "No hurry: HA"));
		NOTICE(HOLD, "", NULL);
		PASS(30);
	}
	assert_in_range(r.nmails, 7, 15);
	PASS(3600);
	assert_non_null(strstr(incidentrig_newest(&r), "[recovery]"));
}

/* One VM after another gets an alarm, every four seconds. */
static void
strike_vms(unsigned n)
{
	char name[16];

	for (unsigned i = 0; i < n; i++) {
		snprintf(name, sizeof name, "vm%u", i);
		world_def(&r.w, 0, name);
		NOTICE(BACKUP_TRIED, name, "no space");
		NOTICE(BACKUP, name, "");
		PASS(4);
	}
}

static void
a_storm_that_is_never_steady_is_sent(void **state)
{
	(void)state;
	x_replace(&r.w.conf.backups[0].match, "vm*");
	conf_index(&r.w.conf);
	strike_vms(60);
	newest(1, " more\n");
	assert_in_range(strlen(incidentrig_newest(&r)), 1, 1000);
	PASS(100);
	newest(2, "Today: 60 VMs have had no new backup");
}

static void
a_filtered_receiver_keeps_its_own_messages(void **state)
{
	(void)state;
	r.w.conf.reactions[0].alarms = x_strdup("backup ha-on-hold");
	fail_backup();
	NOTICE(HOLD, "", "ops");
	PASS(10);
	newest(2, "No hurry: HA of c0 is on hold");
	assert_null(strstr(incidentrig_newest(&r), "no space"));
	NOTICE(HOLD, "", NULL);
	PASS(10);
	newest(3, "[recovery]");
	r.w.wall_ms += DAY_MS;
	PASS(10);
	newest(4, "Today: db: no space");
}

static void
and_its_late_ones(void **state)
{
	(void)state;
	r.w.conf.reactions[0].messages = MESSAGES_ALARM;
	r.mail_fails = true;
	NOTICE(HOLD, "", "ops");
	PASS(10);
	NOTICE(HOLD, "", NULL);
	PASS(10);
	r.mail_fails = false;
	PASS(100);
	assert_non_null(strstr(r.mails.p, "Late, and no longer active: HA"));
	newest(2, "[recovery]");
}

static void
a_delayed_receiver_gets_one_mail_for_a_cause(void **state)
{
	static char agent[] = "fence_ipmilan";
	static struct conf_fence bmc = { .agent = agent };

	(void)state;
	r.w.conf.hosts[0].fences = &bmc;
	r.w.conf.hosts[0].nfences = 1;
	r.w.conf.reactions[0].after_ms = 300000;
	take_memory(true);
	PASS(400);
	newest(0, "");
	PASS(200);
	newest(1, "Today: 2 VMs have had no failover");
	take_memory(false);
	PASS(100);
	newest(2, "[recovery]");
}

/* The backups of 30 VMs fail, each with other words. */
static void
fail_in_turn(int seconds_apart)
{
	char name[16], why[32];

	x_replace(&r.w.conf.backups[0].match, "vm*");
	conf_index(&r.w.conf);
	for (int i = 0; i < 30; i++) {
		snprintf(name, sizeof name, "vm%d", i);
		snprintf(why, sizeof why, "chunk %c%c is missing", 'a' + i / 6,
		    'a' + i % 6);
		world_def(&r.w, 0, name);
		NOTICE(BACKUP_TRIED, name, why);
		NOTICE(BACKUP, name, "");
		PASS(seconds_apart);
	}
	PASS(100);
}

static void
many_causes_are_no_flood(void **state)
{
	for (int limit = 0; limit <= 10; limit += 10) {
		r.w.conf.reactions[0].limit = limit;
		fail_in_turn(60);
		assert_in_range(r.nmails, 4, limit == 0 ? 8 : 4);
		r.w.wall_ms += 3600000;
		PASS(10);
		assert_non_null(strstr(incidentrig_newest(&r),
		    "Today: 30 VMs"));
		tear_down(state);
		set_up(state);
	}
}

static void
a_repeat_is_one_mail_for_all_causes(void **state)
{
	(void)state;
	r.w.conf.reactions[0].repeat_ms = 7200000;
	fail_in_turn(0);
	newest(1, "Today: 30 VMs");
	r.w.wall_ms += 7200000;
	PASS(100);
	newest(2, "Today: 30 VMs");
}

static void
a_known_cause_hides_no_further_vm(void **state)
{
	(void)state;
	r.w.conf.reactions[0].limit = 10;
	x_replace(&r.w.conf.backups[0].match, "*");
	conf_index(&r.w.conf);
	NOTICE(BACKUP, "web", "");
	NOTICE(BACKUP_MISSING, "db", "have vanished");
	PASS(70);
	newest(1, "Act now: db: ");
	acknowledge("backup");
	NOTICE(BACKUP_MISSING, "web", "have vanished");
	PASS(70);
	r.w.wall_ms += 3600000;
	PASS(10);
	newest(2, "Act now: web: ");
}

static void
flap(int times, int calm_seconds)
{
	while (times-- > 0) {
		NOTICE(HOLD, "", "ops");
		PASS(30);
		NOTICE(HOLD, "", NULL);
		PASS(calm_seconds);
	}
}

static void
good_news_waits_only_until_the_flapping_has_stopped(void **state)
{
	(void)state;
	flap(4, 150);
	newest(8, "[recovery]");
	flap(100, 150);
	assert_in_range(r.nmails, 9, 30);
	PASS(470);
	newest(r.nmails, "[recovery]");
}

static void
an_all_clear_says_what_its_step_is_for(void **state)
{
	(void)state;
	reboot_h0();
	newest(1, "Next: xendeck acknowledge h0 (That only takes the incident");
}

static void
a_filtered_reminder_stands_for_all_vms(void **state)
{
	(void)state;
	r.w.conf.reactions[0].alarms = x_strdup("vm-down");
	world_undom(&r.w, 0, DB);
	world_undom(&r.w, 0, WEB);
	PASS(1200);
	newest(3, "Act now: 2 alarms still need you, such as: db");
	newest(3, "Next: xendeck start db web\n");
}

static void
a_vm_that_runs_twice_for_seconds_is_told(void **state)
{
	(void)state;
	world_dom(&r.w, 1, DB, DB, "db");
	PASS(6);
	world_undom(&r.w, 1, DB);
	PASS(100);
	assert_non_null(strstr(r.scripts.p, "alarm vm-twice"));
	assert_non_null(strstr(r.mails.p, "Act now: db RUNS TWICE"));
}

#define TEST(f) cmocka_unit_test_setup_teardown(f, set_up, tear_down)

int
main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(a_recovery_means_that_nothing_is_open),
		TEST(a_failed_backup_is_not_over_when_its_vm_is_lost),
		TEST(an_older_problem_hides_no_incident),
		TEST(what_somebody_knows_is_listed_but_sends_nothing),
		TEST(a_gap_outlasts_the_death_of_guards_host),
		TEST(the_next_guard_sends_an_all_clear_that_never_arrived),
		TEST(a_restart_at_any_moment_loses_no_change),
		TEST(a_replaced_mail_loses_no_news),
		TEST(nor_does_the_next_guard),
		TEST(a_step_that_is_half_done_sends_nothing),
		TEST(an_all_clear_admits_another_incident),
		TEST(the_next_guard_repeats_no_all_clear),
		TEST(flapping_thins_out_and_never_rests_on_an_all_clear),
		TEST(a_storm_that_is_never_steady_is_sent),
		TEST(a_filtered_receiver_keeps_its_own_messages),
		TEST(and_its_late_ones),
		TEST(a_delayed_receiver_gets_one_mail_for_a_cause),
		TEST(many_causes_are_no_flood),
		TEST(a_repeat_is_one_mail_for_all_causes),
		TEST(a_known_cause_hides_no_further_vm),
		TEST(good_news_waits_only_until_the_flapping_has_stopped),
		TEST(an_all_clear_says_what_its_step_is_for),
		TEST(a_filtered_reminder_stands_for_all_vms),
		TEST(a_vm_that_runs_twice_for_seconds_is_told),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
