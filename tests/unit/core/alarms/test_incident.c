/* Incidents, from the hosts' reports to the mails. */
#include <stdio.h>
#include <string.h>

#include "core/alarms/alarm_advice.h"
#include "core/alarms/incident_review.h"
#include "core/base/mem.h"
#include "tests/lib/incidentrig.h"
#include "tests/lib/unit.h"

static struct incidentrig r;

#define PASS(seconds) incidentrig_pass(&r, seconds)
#define NOTICE(kind, name, text)                                               \
	incidentrig_notice(&r, NOTICE_##kind, name, text)

static int
set_up(void **state)
{
	(void)state;
	incidentrig_open(&r);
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
has(const struct buf *b, const char *text)
{
	if (strstr(b->p, text) == NULL)
		fail_msg("no \"%s\" in:\n%s", text, b->p);
}

static void
mailed(unsigned n, const char *text)
{
	if (r.nmails != n)
		fail_msg("%u mails, not %u:\n%s", r.nmails, n, r.mails.p);
	has(&r.mails, text);
}

static size_t
loud(enum alarm_kind kind)
{
	struct alarm_kind_counts n = alarms_count_kind(r.alarms, kind);

	return n.loud[NOTE_WARNING] + n.loud[NOTE_ALARM];
}

static int
acknowledge(const char *name)
{
	struct buf done = BUF_INIT(BUF_UNLIMITED);
	int rc = alarms_ack_named(r.alarms, name, "ops", &done, NULL);

	buf_free(&done);
	return rc;
}

/* db starts on h1 from its replica of 08:00:30. web has not started yet. */
static void
lose_h0(void)
{
	incidentrig_cut(&r, 0);
	NOTICE(GUARD, "", "no other host can take over");
	PASS(35);
	NOTICE(DOWN, "h0", NOTICE_OFF);
	PASS(2);
	NOTICE(PROMOTED, "db", "1800000030000");
	incidentrig_start(&r, DB, 1);
	PASS(10);
}

static void
repair_h0(void)
{
	struct notice kept;

	incidentrig_boot(&r, 0, "second");
	PASS(60);
	NOTICE(GUARD, "", "");
	kept = notice_now(r.w.model, NOTICE_KEPT, 0, "h0/db", "db-lost");
	notice_apply(r.w.model, &kept);
	PASS(60);
}

/* web restarts on the same disks. No report of h0 has shown the VM "new". */
static void
lose_h0_with_a_third_vm(const char *promoted, struct buf *summary)
{
	incidentrig_cut(&r, 0);
	NOTICE(DOWN, "h0", NOTICE_OFF);
	NOTICE(INCIDENT_VM, "failure-0-1/web", "running none 1 0 h0 h1 -");
	NOTICE(INCIDENT_VM, "failure-0-1/db", "running none 1 0 h0 h1 -");
	NOTICE(INCIDENT, "failure-0-1",
	    "failure 1 0 0 1800000040000 1800000050000 0 0 h0");
	PASS(40);
	NOTICE(PROMOTED, "new", promoted);
	if (promoted != NULL)
		world_dom(&r.w, 1, 9, 9, "new");
	PASS(10);
	incident_summary(summary, alarms_incidents(r.alarms)->v, r.w.model);
}

static void
no_older_disk_is_denied(void **state)
{
	static const struct {
		const char *promoted, *says;
	} cases[] = {
		{ NULL, "No disk went back" },
		{ "1800000030000 h0", "new lost writes" },
		{ "0", "2 VMs restarted" },
	};

	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct buf summary = BUF_INIT(BUF_UNLIMITED);

		lose_h0_with_a_third_vm(cases[i].promoted, &summary);
		has(&summary, cases[i].says);
		if (cases[i].promoted != NULL)
			assert_null(strstr(summary.p, "No disk went back"));
		buf_free(&summary);
		tear_down(state);
		set_up(state);
	}
}

static void
a_failover_reports_the_restore_that_it_undoes(void **state)
{
	(void)state;
	NOTICE(REWOUND, "db", "restore");
	lose_h0();
	NOTICE(UNDONE, "db", "2023-12-31T02:00:00Z");
	incidentrig_start(&r, WEB, 1);
	PASS(60);
	mailed(1, "db lost a restore or rollback");
	has(&r.mails, "The failover has undone its last restore");
	has(&r.mails, "xendeck rewind db --to 2023-12-31T02:00:00Z --start");
}

static void
but_advises_no_snapshot_that_stayed_behind(void **state)
{
	(void)state;
	NOTICE(REWOUND, "db", "rollback");
	lose_h0();
	NOTICE(UNDONE, "db", "2023-12-31T02:00:00Z");
	incidentrig_start(&r, WEB, 1);
	PASS(60);
	mailed(1, "choose a point to go back to. Run xendeck rewind db\n");
}

static void
only_their_number_ends_old_incidents(void **state)
{
	char id[32], name[48], text[80];

	(void)state;
	for (int i = 1; i <= 101; i++) {
		snprintf(id, sizeof id, "crash-0-%d", i);
		snprintf(name, sizeof name, "%s/db", id);
		snprintf(text, sizeof text, "crash %d 1 0 %d %d %d %d db", i, i,
		    i, i, i);
		NOTICE(INCIDENT_VM, name, "running none 0 0 h0 h0 -");
		NOTICE(INCIDENT, id, text);
		NOTICE(INCIDENT_ACK, id, "ops");
	}
	r.w.wall_ms += 400 * INT64_C(86400000);
	PASS(10);
	assert_int_equal(alarms_incidents(r.alarms)->n, 100);
	assert_null(incidents_find(alarms_incidents(r.alarms), 0, "crash-0-1"));
}

static void
a_failover_is_one_mail_and_its_repair_two(void **state)
{
	(void)state;
	lose_h0();
	mailed(0, "");
	incidentrig_start(&r, WEB, 1);
	PASS(600);
	mailed(1, "h0 failed at 08:01");
	has(&r.mails,
	    "db restarted on h1 at 08:01, and lost its writes after 08:00:30");
	has(&r.mails, "web restarted on h1 at 08:01, and lost no writes");
	has(&r.mails, "Next: Repair h0");
	has(&r.scripts, "alarm host-down");
	has(&r.scripts, "alarm ha-not-armed");
	assert_int_equal(loud(ALARM_HA_UNARMED), 0);
	repair_h0();
	has(&r.mails,
	    "[warning] xendeck c0: No hurry: h0 failed at 08:01 and is back");
	mailed(3, "kept on h0 as db-lost");
	has(&r.scripts, "recovery host-down");
	assert_int_equal(loud(ALARM_INCIDENT), 0);
	assert_int_equal(alarms_count(r.alarms).active, 1);
	assert_int_equal(acknowledge("h1"), -1);
	assert_int_equal(acknowledge("h0"), 0);
	PASS(30);
	assert_int_equal(alarms_count(r.alarms).active, 0);
	r.w.wall_ms += 86400000;
	PASS(10);
	mailed(3, "no other alarm");
	/* The clock alone deletes no record. */
	assert_non_null(notice_next(r.w.model, NOTICE_INCIDENT_VM, NULL));
	assert_int_equal(alarms_count(r.alarms).active, 0);
	assert_true(incident_is_history(alarms_incidents(r.alarms)->v,
	    r.w.model));
	assert_null(notice_next(r.w.model, NOTICE_SENT, NULL));
}

static void
an_all_clear_admits_a_vm_that_waits_for_its_start(void **state)
{
	(void)state;
	lose_h0();
	incidentrig_start(&r, WEB, 1);
	PASS(600);
	world_def(&r.w, 1, "late");
	NOTICE(STOPPED, "late", NOTICE_INTERRUPTED);
	repair_h0();
	has(&r.mails, "not every VM has started yet");
}

static void
a_vm_that_stays_down_is_not_hidden(void **state)
{
	(void)state;
	lose_h0();
	acknowledge("");
	NOTICE(LEFT_DOWN, "web", "cannot start web: no memory");
	PASS(60);
	mailed(1, "web is down, db restarted on h1");
	has(&r.mails, "cannot start web: no memory");
	assert_int_equal(loud(ALARM_HA_TROUBLE), 1);
	repair_h0();
	mailed(2, "and is back; web is down");
	NOTICE(LEFT_DOWN, "web", NULL);
	incidentrig_start(&r, WEB, 0);
	PASS(60);
	mailed(3, "web restarted on h0");
}

static void
a_failover_that_hangs_is_reported(void **state)
{
	(void)state;
	NOTICE(STARTING, "web", "h1");
	lose_h0();
	PASS(180);
	mailed(1, "web is starting on h1");
}

static void
a_confirmed_start_is_a_failover(void **state)
{
	struct notice n;

	(void)state;
	incidentrig_cut(&r, 0);
	PASS(10);
	n = notice_now(r.w.model, NOTICE_ABANDONED, 0, "h0", "");
	notice_apply(r.w.model, &n);
	incidentrig_start(&r, WEB, 1);
	PASS(100);
	mailed(1, "An operator has confirmed");
	has(&r.mails, "db is down, web restarted on h1");
}

static void
a_restore_is_not_called_lossless(void **state)
{
	(void)state;
	lose_h0();
	NOTICE(PROMOTED, "web", "0");
	incidentrig_start(&r, WEB, 1);
	PASS(10);
	mailed(1, "web may have lost writes");
}

static void
a_reboot_after_a_failover_loses_no_more(void **state)
{
	const struct incident *i;

	(void)state;
	lose_h0();
	NOTICE(PROMOTED, "db", "1800000030000");
	incidentrig_cut(&r, 1);
	PASS(60);
	incidentrig_boot(&r, 1, "second");
	PASS(5);
	incidentrig_start(&r, DB, 1);
	PASS(10);
	i = alarms_incidents(r.alarms)->v;
	assert_int_equal(alarms_incidents(r.alarms)->n, 2);
	i += i->kind == INCIDENT_FAILURE;
	assert_int_equal(incident_vm(i, "db")->loss, LOSS_NONE);
}

static void
what_outlasts_the_repair_is_sent(void **state)
{
	(void)state;
	lose_h0();
	incidentrig_start(&r, WEB, 1);
	PASS(10);
	incidentrig_boot(&r, 0, "second");
	PASS(630);
	mailed(3, "kind: ha-not-armed");
	has(&r.mails, "but 1 other alarm is active");
}

static void
a_host_that_fails_again_is_news(void **state)
{
	(void)state;
	lose_h0();
	incidentrig_start(&r, WEB, 1);
	PASS(10);
	incidentrig_boot(&r, 0, "second");
	PASS(15);
	incidentrig_cut(&r, 0);
	PASS(700);
	mailed(2, "New\n- h0 is unreachable");
}

static void
a_blocked_fence_is_sent(void **state)
{
	(void)state;
	incidentrig_cut(&r, 0);
	NOTICE(TROUBLE, "h0", "h0 is not fenced: its device fails");
	PASS(100);
	mailed(2, "its device fails");
	has(&r.mails, "h0 had db and web, which may still run");
}

static void
a_setting_restores_each_alarm(void **state)
{
	(void)state;
	r.w.conf.reactions[0].messages = MESSAGES_ALARM;
	lose_h0();
	mailed(2, "kind: ha-not-armed");
}

static void
a_filter_gets_what_it_names(void **state)
{
	(void)state;
	r.w.conf.reactions[0].alarms = x_strdup("host-down");
	lose_h0();
	PASS(300);
	mailed(1, "kind: host-down");
}

static void
a_power_cut_is_one_mail(void **state)
{
	(void)state;
	incidentrig_cut(&r, 0);
	incidentrig_cut(&r, 1);
	PASS(600);
	incidentrig_boot(&r, 1, "second");
	incidentrig_restart(&r, 1);
	PASS(50);
	incidentrig_boot(&r, 0, "second");
	PASS(10);
	incidentrig_start(&r, DB, 0);
	incidentrig_start(&r, WEB, 0);
	PASS(300);
	mailed(1, "All hosts went down at 08:01");
	has(&r.mails, "db restarted on h0 at 08:12, and lost no writes");
}

static void
an_absent_host_hides_no_second_power_cut(void **state)
{
	static const char *const boots[] = { "second", "third" };

	(void)state;
	incidentrig_cut(&r, 0);
	for (size_t i = 0; i < 2; i++) {
		incidentrig_cut(&r, 1);
		PASS(100);
		incidentrig_boot(&r, 1, boots[i]);
		NOTICE(DOWN, "h0", NOTICE_OFF);
		incidentrig_restart(&r, 1);
		PASS(20);
		incidentrig_start(&r, DB, 1);
		incidentrig_start(&r, WEB, 1);
		PASS(600);
	}
	mailed(2, "h1 went down");
}

static void
new_reasons_and_late_starts_are_sent(void **state)
{
	(void)state;
	incidentrig_cut(&r, 0);
	NOTICE(DOWN, "h0", NOTICE_OFF);
	PASS(200);
	mailed(1, "2 VMs are down");
	NOTICE(LEFT_DOWN, "web", "cannot start web: no memory");
	PASS(200);
	mailed(2, "no memory");
	incidentrig_start(&r, DB, 1);
	PASS(200);
	incidentrig_restart(&r, 1);
	PASS(200);
	mailed(3, "db restarted on h1");
}

static void
xendomains_does_not_hide_a_reboot(void **state)
{
	(void)state;
	incidentrig_cut(&r, 0);
	PASS(20);
	incidentrig_boot(&r, 0, "second");
	world_dom(&r.w, 0, DB, 77, "db");
	world_dom(&r.w, 0, WEB, 78, "web");
	PASS(100);
	mailed(1, "h0 went down at 08:01 and rebooted");
	has(&r.mails, "2 VMs restarted");
	has(&r.scripts, "recovery incident");
}

static void
crash_db(void)
{
	r.w.obs[0].doms[DB].flags = DOM_SHUTDOWN;
	r.w.obs[0].doms[DB].reason = REASON_CRASH;
}

static void
a_crash_loop_is_one_incident(void **state)
{
	const struct obs_dom running = r.w.obs[0].doms[DB];

	(void)state;
	for (int i = 0; i < 20; i++) {
		crash_db();
		PASS(3);
		r.w.obs[0].doms[DB] = running;
		PASS(57);
	}
	mailed(1, "db crashed on h0 at 08:01");
	crash_db();
	PASS(30);
	mailed(2, "db crashed 21 times");
	has(&r.mails, "Next: xendeck kill db");
	assert_int_equal(alarms_incidents(r.alarms)->n, 1);
	r.w.obs[0].doms[DB] = running;
	PASS(50 * 60);
	crash_db();
	PASS(3);
	assert_int_equal(alarms_incidents(r.alarms)->n, 2);
}

static void
a_renamed_vm_is_followed(void **state)
{
	(void)state;
	crash_db();
	PASS(30);
	assert_int_equal(alarms_count(r.alarms).loud[NOTE_ALARM], 1);
	acknowledge("db");
	assert_int_equal(alarms_count(r.alarms).acked, 2);
	NOTICE(RENAMED, "db2", "db");
	world_undom(&r.w, 0, DB);
	world_dom(&r.w, 0, 9, DB, "db2");
	PASS(30);
	mailed(2, "db restarted on h0");
}

static void
maintenance_is_quiet_for_a_day(void **state)
{
	(void)state;
	incidentrig_restart(&r, 0);
	model_maintain(r.w.model,
	    &(struct maintenance_record){
		"c0", "h1", .who = "ops", .since_ms = r.w.wall_ms });
	PASS(5);
	incidentrig_cut(&r, 1);
	NOTICE(GUARD, "", "no other host can take over");
	PASS(600);
	assert_int_equal(loud(ALARM_HA_UNARMED), 0);
	incidentrig_boot(&r, 1, "second");
	PASS(600);
	mailed(0, "");
	r.w.wall_ms += 86400000;
	PASS(20);
	mailed(1, "Next: xendeck maintenance h1 off");
}

static void
a_move_of_guard_repeats_nothing(void **state)
{
	(void)state;
	NOTICE(HOLD, "", "ops");
	PASS(10);
	incidentrig_restart(&r, 0);
	PASS(100);
	mailed(1, "on hold");
	NOTICE(HOLD, "", NULL);
	PASS(10);
	incidentrig_restart(&r, 1);
	PASS(100);
	mailed(2, "event: recovery");
}

static void
the_next_guard_sends_what_never_arrived(void **state)
{
	(void)state;
	r.mail_fails = true;
	NOTICE(HOLD, "", "ops");
	PASS(10);
	r.mail_fails = false;
	incidentrig_restart(&r, 0);
	PASS(100);
	mailed(1, "on hold");
	incidentrig_restart(&r, 1);
	PASS(100);
	mailed(1, "");
}

static void
an_old_outbox_sends_nothing_untrue(void **state)
{
	(void)state;
	r.mail_fails = true;
	NOTICE(HOLD, "", "ops");
	PASS(20);
	NOTICE(HOLD, "", NULL);
	r.mail_fails = false;
	incidentrig_restart(&r, 1);
	PASS(100);
	mailed(1, "[recovery] xendeck c0: was: HA of c0 is on hold");
}

static void
a_recalled_mail_has_the_whole_story(void **state)
{
	(void)state;
	r.mail_fails = true;
	lose_h0();
	incidentrig_start(&r, WEB, 1);
	PASS(10);
	r.mail_fails = false;
	incidentrig_restart(&r, 1);
	PASS(100);
	mailed(1, "lost its writes after 08:00:30");
}

static void
a_removed_receiver_leaves_nothing_to_another(void **state)
{
	struct conf_reaction *second = &r.w.conf.reactions[1];

	(void)state;
	second->type = REACT_MAIL;
	second->to = x_strdup("gone@example.net");
	r.mail_fails = true;
	NOTICE(HOLD, "", "ops");
	PASS(10);
	second->type = REACT_POPUP;
	r.mail_fails = false;
	incidentrig_restart(&r, 1);
	PASS(100);
	mailed(1, "on hold");
}

static void
lost_protection_of_many_is_one_mail(void **state)
{
	(void)state;
	FOR_EACH_VM (vm, r.w.model)
		model_set_refuge(r.w.model, vm->id,
		    (struct vm_refuge){ true, 0, .to = MODEL_NONE });
	PASS(120);
	mailed(0, "");
	PASS(120);
	incidentrig_restart(&r, 0);
	PASS(600);
	mailed(1, "Today: 2 VMs have had no failover since 08:01");
}

static bool
has_logged(const char *text)
{
	const struct log_entry *e;

	for (size_t i = 0; (e = model_log(r.w.model, i)) != NULL; i++)
		if (strstr(e->text, text) != NULL)
			return true;
	return false;
}

/* The target reports the rename before the source reports the end. */
static void
a_long_migration_does_not_run_twice(void **state)
{
	struct obs_dom *d = world_dom(&r.w, 1, 9, DB, "db--incoming");

	(void)state;
	d->flags = DOM_PAUSED;
	PASS(30);
	d->name = "db";
	d->flags = 0;
	world_send(&r.w, 1);
	assert_false(has_logged("TWICE"));
	PASS(10);
	assert_int_equal(loud(ALARM_VM_TWICE), 1);
}

static void
the_log_waits_for_the_proof_of_another_process(void **state)
{
	(void)state;
	incidentrig_cut(&r, 0);
	PASS(10);
	world_dom(&r.w, 1, DB, DB, "db");
	world_dom(&r.w, 1, WEB, WEB, "web");
	PASS(3);
	assert_int_equal(model_nconflicts(r.w.model, CONFLICT_MAYBE), 2);
	model_swear(r.w.model, 0, "db", r.w.wall_ms);
	PASS(10);
	assert_false(has_logged("db: MAY RUN TWICE"));
	assert_true(has_logged("web: MAY RUN TWICE"));
}

#define TEST(f) cmocka_unit_test_setup_teardown(f, set_up, tear_down)

int
main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(a_failover_is_one_mail_and_its_repair_two),
		TEST(no_older_disk_is_denied),
		TEST(but_advises_no_snapshot_that_stayed_behind),
		TEST(only_their_number_ends_old_incidents),
		TEST(an_all_clear_admits_a_vm_that_waits_for_its_start),
		TEST(a_failover_reports_the_restore_that_it_undoes),
		TEST(a_vm_that_stays_down_is_not_hidden),
		TEST(a_failover_that_hangs_is_reported),
		TEST(a_confirmed_start_is_a_failover),
		TEST(a_restore_is_not_called_lossless),
		TEST(a_reboot_after_a_failover_loses_no_more),
		TEST(what_outlasts_the_repair_is_sent),
		TEST(a_host_that_fails_again_is_news),
		TEST(a_blocked_fence_is_sent),
		TEST(a_setting_restores_each_alarm),
		TEST(a_filter_gets_what_it_names),
		TEST(a_power_cut_is_one_mail),
		TEST(an_absent_host_hides_no_second_power_cut),
		TEST(new_reasons_and_late_starts_are_sent),
		TEST(xendomains_does_not_hide_a_reboot),
		TEST(a_crash_loop_is_one_incident),
		TEST(a_renamed_vm_is_followed),
		TEST(maintenance_is_quiet_for_a_day),
		TEST(a_move_of_guard_repeats_nothing),
		TEST(the_next_guard_sends_what_never_arrived),
		TEST(an_old_outbox_sends_nothing_untrue),
		TEST(a_recalled_mail_has_the_whole_story),
		TEST(a_removed_receiver_leaves_nothing_to_another),
		TEST(lost_protection_of_many_is_one_mail),
		TEST(a_long_migration_does_not_run_twice),
		TEST(the_log_waits_for_the_proof_of_another_process),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
