/* A mail says whether to get up, is repeated, and is true when it arrives. */
#include <string.h>

#include "core/model/dryrun.h"
#include "core/model/wanted.h"
#include "core/xen/hostsetup.h"
#include "tests/lib/incidentrig.h"
#include "tests/lib/unit.h"

static struct incidentrig r;

#define PASS(seconds) incidentrig_pass(&r, seconds)
#define NOTICE(kind, name, text)                                               \
	incidentrig_notice(&r, NOTICE_##kind, name, text)

#define CONFIRM                                                                \
	"Next: Make sure that h0 is off. Run xendeck failover h0 "             \
	"--confirm-down h0\n"

enum { HOUR = 60, DAY = 24 * HOUR }; /* in minutes */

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
	r.w.conf.hosts[0].fences = NULL;
	r.w.conf.hosts[0].nfences = 0;
	incidentrig_close(&r);
	return 0;
}

static void
give_h0_a_bmc(void)
{
	static char agent[] = "fence_ipmilan";
	static struct conf_fence bmc = { .agent = agent };

	r.w.conf.hosts[0].fences = &bmc;
	r.w.conf.hosts[0].nfences = 1;
}

static void
expect(const char *text, unsigned times)
{
	unsigned n = 0;

	for (const char *at = r.mails.p; (at = strstr(at, text)) != NULL; at++)
		n++;
	if (n != times)
		fail_msg("\"%s\" %u times, not %u, in:\n%s", text, n, times,
		    r.mails.p);
}

static void
pass_minutes(int minutes, int step)
{
	for (; minutes > 0; minutes -= step) {
		r.w.wall_ms += step * 60000 - 1000;
		PASS(1);
	}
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
lose_h0(void)
{
	incidentrig_cut(&r, 0);
	PASS(10);
	NOTICE(DOWN, "h0", NOTICE_OFF);
	PASS(2);
}

static void
restart_vms(void)
{
	incidentrig_start(&r, DB, 1);
	incidentrig_start(&r, WEB, 1);
	PASS(10);
}

static void
a_dead_bmc_needs_a_confirmation(void **state)
{
	(void)state;
	give_h0_a_bmc();
	incidentrig_cut(&r, 0);
	PASS(60);
	expect(
	    "[alarm] xendeck c0: Stand by: h0 is unreachable, with db and web",
	    1);
	expect("Next:", 0);
	NOTICE(UNFENCEABLE, "h0", "");
	PASS(30);
	expect("[alarm] xendeck c0: Act now: db and web cannot restart until "
	       "you confirm that h0 is off",
	    1);
	expect(CONFIRM, 1);
}

static void
a_guard_that_only_waits_wakes_nobody(void **state)
{
	(void)state;
	give_h0_a_bmc();
	incidentrig_cut(&r, 0);
	NOTICE(BLOCKER, "h0", "boot");
	NOTICE(TROUBLE, "h0",
	    "h0 is not fenced: it may be booting (boot_grace)");
	PASS(60);
	NOTICE(BLOCKER, "h0", "proof");
	NOTICE(TROUBLE, "h0",
	    "h0 is not fenced: waiting for its fence device to answer");
	PASS(60);
	assert_int_not_equal(r.nmails, 0);
	expect("Act now", 0);
}

/* As guard does, some time after h0 has gone. */
static void
await_boot_of_h0(int seconds)
{
	struct notice n;

	give_h0_a_bmc();
	incidentrig_cut(&r, 0);
	PASS(seconds);
	n = notice_now(r.w.model, NOTICE_AWAITED, 0, "h0", "");
	n.until_ms += 19 * 60000;
	notice_apply(r.w.model, &n);
	NOTICE(BLOCKER, "h0", "boot");
	NOTICE(TROUBLE, "h0",
	    "h0 is not fenced: it may be booting (boot_grace)");
}

static void
a_slow_boot_is_explained_and_wakes_nobody(void **state)
{
	(void)state;
	await_boot_of_h0(60);
	PASS(18 * 60);
	expect("Stand by: db and web wait for h0, which may be booting", 1);
	expect("To fail h0 over now, run: xendeck failover h0\n"
	       "That cuts its power",
	    1);
	PASS(3 * 60);
	expect("Act now", 0);
	PASS(5 * 60);
	expect("Act now", 1);
}

static void
nor_does_a_vm_that_was_seen_to_shut_down(void **state)
{
	const struct uuid id = world_uuid(DB);
	const struct wanted lost = wanted_now(r.w.model,
	    model_vm_alike(r.w.model, 0, &id, "db"), WANTED_LOST);

	(void)state;
	world_undom(&r.w, 0, DB);
	wanted_put(&lost, r.w.model, 0, "db",
	    &(struct notice_sink){ world_put_notice, &r.w });
	PASS(30);
	await_boot_of_h0(15);
	PASS(18 * 60);
	expect("Stand by: db and web wait for h0, which may be booting", 1);
	expect("Act now", 0);
	PASS(12 * 60);
	assert_non_null(strstr(r.mails.p, "Act now"));
	assert_non_null(strstr(r.scripts.p, "db: it is down, but should run"));
}

static void
a_slow_boot_is_explained_once(void **state)
{
	(void)state;
	await_boot_of_h0(15);
	PASS(5 * 60);
	expect("Stand by: db and web wait for h0, which may be booting", 1);
	NOTICE(AWAITED, "h0", NULL);
	NOTICE(BLOCKER, "h0", NULL);
	NOTICE(TROUBLE, "h0", "h0 is not fenced: its fence device fails");
	PASS(60);
	assert_non_null(strstr(r.mails.p, "its fence device fails"));
}

/* Guard's notices change one by one, and the alarms follow them later. */
static void
the_end_of_a_slow_boot_wakes_nobody(void **state)
{
	(void)state;
	await_boot_of_h0(15);
	PASS(7 * 60);
	NOTICE(AWAITED, "h0", NULL);
	PASS(1);
	incidentrig_boot(&r, 0, "second");
	PASS(1);
	NOTICE(TROUBLE, "h0", NULL);
	restart_vms();
	expect("Act now", 0);
	expect("kind: ha-blocked", 0);
}

static void
standing_by_has_a_limit(void **state)
{
	(void)state;
	give_h0_a_bmc();
	incidentrig_cut(&r, 0);
	PASS(340);
	expect("Act now", 1);
	expect("Next: xendeck failover h0\n", 1);
}

static void
a_slow_repeat_still_gets_the_call(void **state)
{
	(void)state;
	r.w.conf.reactions[0].repeat_ms = 12 * HOUR * 60000;
	give_h0_a_bmc();
	incidentrig_cut(&r, 0);
	PASS(340);
	pass_minutes(HOUR, 1);
	expect("Act now", 1);
}

static void
reminders_thin_out_and_spare_scripts(void **state)
{
	size_t scripts;

	(void)state;
	incidentrig_cut(&r, 0);
	PASS(300);
	scripts = r.scripts.len;
	expect(CONFIRM, 1);
	pass_minutes(12, 1);
	expect(CONFIRM, 2);
	incidentrig_restart(&r, 1);
	PASS(60);
	pass_minutes(25, 1);
	expect(CONFIRM, 2);
	pass_minutes(4 * HOUR, 1);
	expect(CONFIRM, 5);
	assert_int_equal(r.scripts.len, scripts);
	expect("xendeck acknowledge host-down", 5);
	acknowledge("host-down");
	pass_minutes(12 * HOUR, HOUR);
	expect(CONFIRM, 5);
}

static void
an_acknowledgement_does_not_cover_worse_news(void **state)
{
	size_t scripts;

	(void)state;
	r.w.conf.reactions[1].repeat_ms = 60000;
	give_h0_a_bmc();
	incidentrig_cut(&r, 0);
	PASS(60);
	acknowledge("host-down");
	PASS(60);
	scripts = r.scripts.len;
	NOTICE(UNFENCEABLE, "h0", "");
	PASS(30);
	expect(CONFIRM, 1);
	pass_minutes(16, 1);
	expect(CONFIRM, 2);
	acknowledge("host-down");
	pass_minutes(4 * HOUR, 10);
	expect(CONFIRM, 2);
	assert_null(strstr(r.scripts.p + scripts, "host-down"));
}

static void
nor_if_it_preceded_the_first_mail(void **state)
{
	(void)state;
	give_h0_a_bmc();
	incidentrig_cut(&r, 0);
	while (alarms_count_kind(r.alarms, ALARM_HOST_DOWN).loud[NOTE_ALARM] ==
	    0)
		PASS(1);
	acknowledge("host-down");
	PASS(60);
	expect("Subject:", 0);
	NOTICE(UNFENCEABLE, "h0", "");
	PASS(30);
	expect(CONFIRM, 1);
}

static void
nor_for_the_next_guard(void **state)
{
	(void)state;
	lose_h0();
	acknowledge("h0");
	PASS(120);
	expect("Act now: h0 failed", 1);
	incidentrig_restart(&r, 1);
	pass_minutes(20, 1);
	expect("Act now: h0 failed", 2);
	acknowledge("h0");
	pass_minutes(4 * HOUR, 10);
	expect("Act now: h0 failed", 2);
}

static void
reminders_share_one_mail(void **state)
{
	(void)state;
	world_undom(&r.w, 0, DB);
	PASS(180);
	world_undom(&r.w, 0, WEB);
	PASS(300);
	expect("Subject:", 2);
	buf_clear(&r.mails);
	pass_minutes(4 * HOUR, 1);
	expect("Subject:", 4);
	expect("Act now: 2 VMs are down. web", 4);
	expect(": db: it is down", 4);
	expect("Next: xendeck start web db\n", 4);
}

static void
weeks_without_a_peer_are_one_story(void **state)
{
	(void)state;
	lose_h0();
	NOTICE(PROMOTED, "db", "1799999890000");
	restart_vms();
	expect("No hurry: h0 failed", 1);
	expect("those of about 3 min", 1);
	pass_minutes(20 * DAY, HOUR);
	expect("Today: 2 VMs have had no failover since 15 January", 4);
	acknowledge("h0");
	pass_minutes(20 * DAY, HOUR);
	expect("Subject:", 5);
}

static void
stop_with_local_disk(unsigned vm, const char *name)
{
	struct obs_disk disk = { .vdev = "xvda", .target = "/dev/vg/disk" };

	for (uint32_t host = 0; host < 2; host++)
		world_undef(&r.w, host, name);
	/* Without any report of a set-up, all disks count as shared. */
	world_undef(&r.w, 0, "set-up");
	defset_add(&r.w.defs[0], &(struct def){ .name = "set-up" },
	    HOSTSETUP_PATH);
	defset_add(&r.w.defs[0],
	    &(struct def){ .name = name, .disks = &disk, .ndisks = 1 }, NULL);
	r.w.obs[0].doms[vm].flags |= DOM_SHUTDOWN;
	r.w.obs[0].doms[vm].reason = REASON_POWEROFF;
	PASS(1);
	world_undom(&r.w, 0, vm);
	PASS(5);
	NOTICE(WANTED, name, NULL);
	NOTICE(STOPPED, name, NOTICE_BY_OPERATOR);
	PASS(300);
	buf_clear(&r.mails);
}

static void
a_stopped_vm_waits_for_its_host(void **state)
{
	(void)state;
	stop_with_local_disk(WEB, "web");
	lose_h0();
	PASS(300);
	assert_non_null(strstr(r.scripts.p, "vm-lost"));
	expect("Act now: h0 failed", 1);
	expect("kind: vm-lost", 0);
}

static void
and_wakes_nobody_without_an_incident(void **state)
{
	(void)state;
	stop_with_local_disk(WEB, "web");
	stop_with_local_disk(DB, "db");
	lose_h0();
	PASS(300);
	expect("2 VMs are down", 0);
	expect("Today: db is lost\n", 1);
	expect("- web is lost", 1);
	expect("Act now", 0);
}

/* Whoever reinstalls h0 must know that. */
static void
the_incident_names_a_stopped_vm(void **state)
{
	(void)state;
	stop_with_local_disk(WEB, "web");
	lose_h0();
	incidentrig_start(&r, DB, 1);
	PASS(300);
	expect("Subject:", 1);
	expect("h0 also has the disks of the stopped VM web.", 1);
}

/* Only its backup shows that it exists, and it may have run until h0 failed. */
static void
an_unseen_vm_is_not_taken_as_stopped(void **state)
{
	(void)state;
	NOTICE(GUARD, "", NULL);
	lose_h0();
	restart_vms();
	NOTICE(RAN, "shop", "h0");
	NOTICE(BACKUP, "shop", "");
	PASS(300);
	assert_non_null(strstr(incidentrig_newest(&r),
	    "Act now: shop is lost"));
}

static void
a_backup_from_the_future_is_a_way_back(void **state)
{
	(void)state;
	NOTICE(GUARD, "", NULL);
	NOTICE(BACKUP, "shop", "");
	r.w.wall_ms -= 3600000;
	PASS(300);
	expect("Act now: shop is lost\n", 1);
	expect("\nshop is lost. Backup, of unknown age", 1);
	expect("Next: xendeck backup restore shop --start", 1);
}

static void
a_survivor_must_leave_maintenance(void **state)
{
	(void)state;
	give_h0_a_bmc();
	model_maintain(r.w.model,
	    &(struct maintenance_record){
		"c0", "h1", .who = "ops", .since_ms = r.w.wall_ms });
	lose_h0();
	PASS(120);
	expect("Act now: h0 failed", 1);
	expect("Next: xendeck maintenance h1 off", 1);
}

static void
a_waiting_mail_follows_the_result(void **state)
{
	(void)state;
	r.mail_fails = true;
	incidentrig_cut(&r, 0);
	NOTICE(TROUBLE, "h0", "h0 is not fenced; run xendeck failover h0");
	PASS(200);
	NOTICE(TROUBLE, "h0", NULL);
	NOTICE(DOWN, "h0", NOTICE_CONFIRMED);
	PASS(120);
	restart_vms();
	r.mail_fails = false;
	PASS(400);
	expect("No hurry: h0 failed", 1);
	expect("Act now", 0);
	expect("are down", 0);
	expect("xendeck failover", 0);
}

static int
refuse(const char *line, const struct model *m, struct err *err)
{
	(void)line;
	(void)m;
	return err_set(err, ERR_REFUSED, "no way");
}

static void
each_try_asks_the_planner(void **state)
{
	(void)state;
	r.mail_fails = true;
	incidentrig_cut(&r, 0);
	PASS(60);
	dryrun_install(r.w.model, refuse);
	r.mail_fails = false;
	PASS(60);
	expect(
	    "Next: Correct this first: no way. Then run: xendeck failover h0",
	    1);
	expect("--confirm-down", 0);
}

static void
a_flapping_host_is_one_story(void **state)
{
	static const char *const boots[] = { "b", "c", "d", "e", "f" };
	const char *run;

	(void)state;
	lose_h0();
	restart_vms();
	for (size_t i = 0; i < sizeof boots / sizeof *boots; i++) {
		incidentrig_boot(&r, 0, boots[i]);
		PASS(120);
		lose_h0();
		PASS(120);
	}
	incidentrig_boot(&r, 0, "last");
	PASS(700);
	assert_int_equal(alarms_incidents(r.alarms)->n, 1);
	expect("Subject:", 13);
	expect("[recovery] xendeck c0: h0 failed 6 times", 1);
	expect("h0 keeps failing", 1);
	run = strstr(r.scripts.p, "recovery incident");
	assert_non_null(run);
	assert_null(strstr(strchr(run, '\n'), " incident "));
}

static void
and_thins_out_over_hours(void **state)
{
	(void)state;
	lose_h0();
	restart_vms();
	for (int i = 0; i < 60; i++) {
		incidentrig_boot(&r, 0, i % 2 == 0 ? "b" : "c");
		PASS(120);
		lose_h0();
		PASS(120);
	}
	assert_in_range(r.nmails, 13, 25);
}

static void
a_relapse_that_hits_a_vm_is_news(void **state)
{
	(void)state;
	lose_h0();
	restart_vms();
	incidentrig_boot(&r, 0, "second");
	PASS(100);
	world_undom(&r.w, 1, DB);
	world_dom(&r.w, 0, DB, DB, "db");
	PASS(100);
	lose_h0();
	PASS(150);
	expect("Act now: h0 failed 2 times", 1);
	expect("\ndb is down.\n", 1);
}

static void
note_lost_jobs(void)
{
	const struct notice n = notice_now(r.w.model, NOTICE_LOST_JOBS, 0, "",
	    "guard moved during: migrate db");

	notice_apply(r.w.model, &n);
}

static void
broken_jobs_belong_to_the_incident(void **state)
{
	(void)state;
	note_lost_jobs();
	lose_h0();
	restart_vms();
	PASS(100);
	incidentrig_boot(&r, 0, "second");
	PASS(200);
	expect("guard moved during: migrate db", 1);
	expect("kind: job-unfinished", 0);
	assert_int_equal(alarms_count(r.alarms).active, 1);
}

static void
or_end_with_an_acknowledgement(void **state)
{
	(void)state;
	note_lost_jobs();
	PASS(100);
	expect("Run xendeck acknowledge job-unfinished", 1);
	acknowledge("job-unfinished");
	PASS(100);
	assert_int_equal(alarms_count(r.alarms).active, 0);
}

#define TEST(f) cmocka_unit_test_setup_teardown(f, set_up, tear_down)

int
main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(a_dead_bmc_needs_a_confirmation),
		TEST(a_guard_that_only_waits_wakes_nobody),
		TEST(a_slow_boot_is_explained_and_wakes_nobody),
		TEST(nor_does_a_vm_that_was_seen_to_shut_down),
		TEST(a_slow_boot_is_explained_once),
		TEST(the_end_of_a_slow_boot_wakes_nobody),
		TEST(standing_by_has_a_limit),
		TEST(a_slow_repeat_still_gets_the_call),
		TEST(reminders_thin_out_and_spare_scripts),
		TEST(an_acknowledgement_does_not_cover_worse_news),
		TEST(nor_if_it_preceded_the_first_mail),
		TEST(nor_for_the_next_guard),
		TEST(reminders_share_one_mail),
		TEST(weeks_without_a_peer_are_one_story),
		TEST(a_stopped_vm_waits_for_its_host),
		TEST(and_wakes_nobody_without_an_incident),
		TEST(the_incident_names_a_stopped_vm),
		TEST(an_unseen_vm_is_not_taken_as_stopped),
		TEST(a_backup_from_the_future_is_a_way_back),
		TEST(a_survivor_must_leave_maintenance),
		TEST(a_waiting_mail_follows_the_result),
		TEST(each_try_asks_the_planner),
		TEST(a_flapping_host_is_one_story),
		TEST(and_thins_out_over_hours),
		TEST(a_relapse_that_hits_a_vm_is_news),
		TEST(broken_jobs_belong_to_the_incident),
		TEST(or_end_with_an_acknowledgement),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
