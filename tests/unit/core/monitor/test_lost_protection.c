/* Lost protection is one mail with reminders, and no gap hides another. */
#include <string.h>

#include "core/alarms/urgency.h"
#include "core/base/mem.h"
#include "tests/lib/incidentrig.h"
#include "tests/lib/unit.h"

static struct incidentrig r;

#define PASS(seconds) incidentrig_pass(&r, seconds)

enum { DAY_MS = 86400000 };

static void
note(enum notice_kind kind, const char *name, const char *text)
{
	const struct notice n = notice_now(r.w.model, kind, 0, name, text);

	notice_apply(r.w.model, &n);
}

static int
set_up(void **state)
{
	static char agent[] = "fence_ipmilan";
	static struct conf_fence bmc = { .agent = agent };
	struct conf_backup *rule;

	(void)state;
	incidentrig_open(&r);
	for (size_t i = 0; i < 2; i++) {
		struct conf_host *h = &r.w.conf.hosts[i];

		h->fences = &bmc;
		h->nfences = 1;
	}
	rule = conf_add_backup(&r.w.conf);
	rule->match = x_strdup("*");
	rule->every_ms = DAY_MS;
	rule->test_ms = 0;
	conf_index(&r.w.conf);
	note(NOTICE_BACKUP, "db", "");
	note(NOTICE_BACKUP, "web", "");
	return 0;
}

static int
tear_down(void **state)
{
	(void)state;
	for (size_t i = 0; i < 2; i++) {
		r.w.conf.hosts[i].fences = NULL;
		r.w.conf.hosts[i].nfences = 0;
	}
	incidentrig_close(&r);
	return 0;
}

static unsigned
count(const struct buf *in, const char *text)
{
	unsigned n = 0;

	for (const char *at = in->p; (at = strstr(at, text)) != NULL; at++)
		n++;
	return n;
}

static void
expect(const struct buf *in, const char *text, unsigned times)
{
	if (count(in, text) != times)
		fail_msg("\"%s\" not %u times in:\n%s", text, times, in->p);
}

static void
pass_days(int days)
{
	for (int hours = 0; hours < days * 24; hours += 6) {
		r.w.wall_ms += DAY_MS / 4 - 10000;
		PASS(10);
	}
}

static void
acknowledge_all(void)
{
	alarms_ack_all(r.alarms, "ops", r.w.now, r.w.wall_ms);
}

static void
take_memory(bool is_short)
{
	FOR_EACH_VM (vm, r.w.model)
		model_set_refuge(r.w.model, vm->id,
		    (struct vm_refuge){
			true, 0, .to = is_short ? MODEL_NONE : 1 });
}

/* --- Every pair of gaps --- */

struct pair {
	enum gap_kind kinds[2];
	bool is_taken[GAP_KINDS];
};

static void
open_both(void *arg, struct gap *g)
{
	const struct pair *p = arg;

	gap_open(g, p->kinds[0], 1, "", r.w.model);
	gap_open(g, p->kinds[1], 1, "", r.w.model);
}

static void
take(void *arg, const struct gap *g)
{
	((struct pair *)arg)->is_taken[g->kind] = true;
}

static void
no_gap_hides_another(void **state)
{
	(void)state;
	for (enum gap_kind a = GAP_NONE + 1; a < GAP_KINDS; a++)
		for (enum gap_kind b = GAP_NONE + 1; b < GAP_KINDS; b++) {
			struct pair p = { .kinds = { a, b } };

			gap_for_each(model_vm_at(r.w.model, 0), open_both, take,
			    &p);
			assert_true(p.is_taken[a]);
			if (gap_shares_alarm(a, b)) {
				assert_int_equal(gap_infos[a].urgency,
				    gap_infos[b].urgency);
				continue;
			}
			assert_true(p.is_taken[b]);
			assert_string_not_equal(gap_infos[a].name,
			    gap_infos[b].name);
		}
}

static const struct fault {
	enum notice_kind kind; /* NOTICE_KINDS: h1 lacks memory */
	const char *name, *text, *lead;
} faults[] = {
	{ NOTICE_BACKUP_TRIED, "db", "borg has failed", "Today: db has had" },
	{ NOTICE_BACKUP_MISSING, "db", "backups have vanished", "Act now: " },
	{ NOTICE_BACKUP_DAMAGED, "db", "a chunk is bad", "Today: db has had" },
	{ NOTICE_BACKUP_TESTED, "db", "it did not boot", "Today: db has had" },
	{ NOTICE_REPLICA_TRIED, "h1/db", "no space", "Today: db has had" },
	{ NOTICE_GUARD, "", "cannot fence h0", "Today: 2 VMs have had" },
	{ NOTICE_KINDS, "", "it fits on no other", "Today: 2 VMs have had" },
};

static void
strike(const struct fault *f)
{
	if (f->kind == NOTICE_KINDS)
		take_memory(true);
	else if (f->kind == NOTICE_GUARD || f->kind == NOTICE_HOLD)
		incidentrig_notice(&r, f->kind, f->name, f->text);
	else if (f->kind == NOTICE_ABSENT)
		incidentrig_cut(&r, 1);
	else
		note(f->kind, f->name, f->text);
	PASS(210);
}

static void
begin_fault(const struct fault *f)
{
	buf_clear(&r.mails);
	strike(f);
	expect(&r.mails, "Subject:", 1);
	expect(&r.mails, f->lead, 1);
	assert_non_null(strstr(r.mails.p, f->text));
}

static void
a_known_fault_hides_no_later_one(void **state)
{
	const size_t n = sizeof faults / sizeof *faults;

	for (size_t i = 0; i < n * n; i++) {
		if (i / n == i % n)
			continue;
		begin_fault(&faults[i / n]);
		acknowledge_all();
		begin_fault(&faults[i % n]);
		assert_int_equal(alarms_count(r.alarms).active,
		    2 + (i / n == n - 1 || i % n == n - 1));
		tear_down(state);
		set_up(state);
	}
}

/* --- One mail --- */

static void
half_a_year_without_backups(void **state)
{
	(void)state;
	note(NOTICE_BACKUP_TRIED, "db", "the store of db is gone");
	PASS(20);
	note(NOTICE_BACKUP_TRIED, "web", "the store of web is gone");
	PASS(200);
	expect(&r.mails, "Subject:", 1);
	expect(&r.mails,
	    "[warning] xendeck c0: Today: 2 VMs have had no new backup since "
	    "08:01. web: the store",
	    1);
	pass_days(90);
	incidentrig_restart(&r, 0);
	PASS(100);
	pass_days(90);
	assert_in_range(r.nmails, 25, 32);
	expect(&r.mails, "since 15 January (", r.nmails - 1);
	expect(&r.scripts, "alarm backup", 2);
	assert_int_equal(alarms_count(r.alarms).loud[NOTE_ALARM], 0);

	buf_clear(&r.mails);
	acknowledge_all();
	pass_days(20);
	expect(&r.mails, "Subject:", 0);
}

static void
a_recovery_waits_for_the_last_vm(void **state)
{
	(void)state;
	note(NOTICE_BACKUP_TRIED, "db", "no space");
	PASS(200);
	note(NOTICE_BACKUP_TRIED, "web", "no space");
	PASS(200);
	expect(&r.mails, "Subject:", 2);
	expect(&r.mails, "Today: 2 VMs", 1);
	note(NOTICE_BACKUP_TRIED, "db", "");
	PASS(200);
	expect(&r.mails, "Over\n- db: no space\n\nStill open: web: no space",
	    1);
	note(NOTICE_BACKUP_TRIED, "web", "");
	PASS(200);
	expect(&r.mails, "Subject: [recovery]", 1);
	expect(&r.scripts, "recovery backup", 2);
}

static void
a_script_runs_once_for_the_gaps_of_one_kind(void **state)
{
	(void)state;
	note(NOTICE_BACKUP_TRIED, "db", "the store is gone");
	PASS(100);
	note(NOTICE_BACKUP_TESTED, "db", "cannot read the store");
	PASS(100);
	incidentrig_restart(&r, 1);
	PASS(100);
	note(NOTICE_BACKUP_TRIED, "db", "");
	PASS(200);
	expect(&r.scripts, "\n", 1);
	note(NOTICE_BACKUP_TESTED, "db", "");
	PASS(200);
	expect(&r.scripts, "\n", 2);
	expect(&r.scripts, "recovery backup", 1);
}

static void
a_finding_outlasts_the_absence_of_a_host(void **state)
{
	(void)state;
	incidentrig_restart(&r, 0);
	take_memory(true);
	PASS(300);
	incidentrig_cut(&r, 1);
	PASS(600);
	incidentrig_boot(&r, 1, "second");
	PASS(900);
	expect(&r.scripts, "alarm protection", 2);
	expect(&r.scripts, "recovery protection", 0);
	expect(&r.mails, "was: db", 0);
	take_memory(false);
	PASS(300);
	expect(&r.scripts, "recovery protection", 2);
}

static void
a_forgotten_hold_is_lost_protection(void **state)
{
	(void)state;
	r.w.conf.backups[0].every_ms = 0;
	incidentrig_notice(&r, NOTICE_HOLD, "", "ops");
	PASS(100);
	expect(&r.mails, "No hurry", 1);
	pass_days(2);
	expect(&r.mails, "Today: 2 VMs have had no failover since 15 Jan", 1);
}

/* --- A new guard --- */

static const struct fault lasting[] = {
	{ NOTICE_GUARD, "", .text = "cannot fence h0" },
	{ NOTICE_HOLD, "", .text = "ops" },
	{ NOTICE_ABSENT, .name = "h1" },
	{ NOTICE_KINDS, .name = "" },
	{ NOTICE_BACKUP_TRIED, "db", .text = "borg has failed" },
};

/* Guard starts again on h0, after three days of that fault. It was on h1 if it
 * moves. */
static void
restart_after(const struct fault *f, bool moves, bool is_acknowledged)
{
	if (f->kind != NOTICE_BACKUP_TRIED)
		r.w.conf.backups[0].every_ms = 0;
	else
		note(NOTICE_BACKUP_TRIED, "web", f->text);
	incidentrig_restart(&r, moves && f->kind != NOTICE_ABSENT);
	strike(f);
	pass_days(1);
	if (is_acknowledged)
		acknowledge_all();
	pass_days(2);
	buf_clear(&r.mails);
	incidentrig_restart(&r, 0);
	PASS(300);
}

static bool
is_today(const void *arg, const struct alarm *x)
{
	(void)arg;
	return urgency_of(r.alarms, x, r.w.model) == URGENCY_TODAY;
}

static void
a_loss_keeps_its_age(void **state)
{
	for (size_t i = 0; i < 2 * sizeof lasting / sizeof *lasting; i++) {
		restart_after(&lasting[i / 2], i % 2 == 1, false);
		assert_non_null(alarms_worst(r.alarms, is_today, NULL));
		pass_days(4);
		expect(&r.mails, "Subject:", 1);
		assert_non_null(strstr(r.mails.p, " since 15 January ("));
		tear_down(state);
		set_up(state);
	}
}

static void
an_acknowledgement_lasts_as_long_as_its_fault(void **state)
{
	for (size_t i = 0; i < 2 * sizeof lasting / sizeof *lasting; i++) {
		restart_after(&lasting[i / 2], i % 2 == 1, true);
		pass_days(10);
		expect(&r.mails, "Subject:", 0);
		assert_string_equal(
		    alarms_worst(r.alarms, is_today, NULL)->acked_by, "ops");
		tear_down(state);
		set_up(state);
	}
}

static void
an_old_acknowledgement_hides_no_relapse(void **state)
{
	(void)state;
	restart_after(&lasting[0], false, true);
	incidentrig_notice(&r, NOTICE_GUARD, "", "");
	PASS(100);
	incidentrig_restart(&r, 0);
	buf_clear(&r.mails);
	r.w.wall_ms += DAY_MS;
	strike(&lasting[0]);
	expect(&r.mails, "Subject: [warning] xendeck c0: Today", 1);
}

/* --- Words --- */

static void
each_failing_store_is_named(void **state)
{
	static char names[][8] = { "on-h0", "on-h1" }, place[] = "/mnt";
	struct conf_store stores[] = { { names[0], .location = place },
		{ names[1], .location = place } };

	(void)state;
	r.w.conf.stores = stores;
	r.w.conf.nstores = 2;
	r.w.conf.backups[0].stores = x_strdup("on-h0 on-h1");
	note(NOTICE_BACKUP_TRIED, "on-h0/db", "no space");
	note(NOTICE_BACKUP_TRIED, "on-h1/db", "no space");
	PASS(100);
	r.w.conf.stores = NULL;
	r.w.conf.nstores = 0;
	assert_non_null(strstr(r.mails.p, "\ndb: in store on-h0: no space\n"));
	assert_non_null(strstr(r.mails.p, "- db: in store on-h1: no space\n"));
}

static void
a_reinstalled_host_has_no_disks(void **state)
{
	(void)state;
	incidentrig_cut(&r, 0);
	for (uint32_t host = 0; host < 2; host++) {
		world_undef(&r.w, host, "db");
		world_undef(&r.w, host, "web");
	}
	incidentrig_boot(&r, 0, "second");
	PASS(200);
	assert_non_null(strstr(r.mails.p, "as its disks are gone from h0"));
	expect(&r.mails, "disks are on", 0);
}

static void
nobody_stands_by_for_a_guard_that_has_given_up(void **state)
{
	(void)state;
	incidentrig_cut(&r, 0);
	incidentrig_notice(&r, NOTICE_TROUBLE, "h0", "cannot start db");
	PASS(120);
	assert_int_not_equal(r.nmails, 0);
	expect(&r.mails, "Act now", r.nmails);
}

static void
a_start_that_hangs_gets_a_command(void **state)
{
	(void)state;
	incidentrig_cut(&r, 0);
	PASS(10);
	incidentrig_notice(&r, NOTICE_DOWN, "h0", NOTICE_OFF);
	note(NOTICE_STARTING, "db", "h1");
	note(NOTICE_STARTING, "web", "h1");
	PASS(400);
	expect(&r.mails, "Act now", 1);
	expect(&r.mails, "Next: xendeck failover h0", 1);
}

static void
a_late_mail_promises_no_running_vm(void **state)
{
	(void)state;
	r.mail_fails = true;
	incidentrig_cut(&r, 0);
	incidentrig_boot(&r, 0, "second");
	PASS(10);
	incidentrig_start(&r, DB, 0);
	incidentrig_start(&r, WEB, 0);
	PASS(30);
	world_undom(&r.w, 0, DB);
	PASS(60);
	r.mail_fails = false;
	PASS(100);
	assert_non_null(strstr(r.mails.p, "2 VMs restarted"));
	expect(&r.mails, "all run again", 0);
}

static void
a_refused_login_hides_running_vms(void **state)
{
	(void)state;
	r.off[0] = true;
	world_link(&r.w, 0, LINK_REFUSED, "the host key has changed");
	PASS(120);
	assert_non_null(strstr(r.mails.p, "Act now: h0 needs attention"));
}

#define TEST(f) cmocka_unit_test_setup_teardown(f, set_up, tear_down)

int
main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(no_gap_hides_another),
		TEST(a_known_fault_hides_no_later_one),
		TEST(half_a_year_without_backups),
		TEST(a_recovery_waits_for_the_last_vm),
		TEST(a_script_runs_once_for_the_gaps_of_one_kind),
		TEST(a_finding_outlasts_the_absence_of_a_host),
		TEST(a_forgotten_hold_is_lost_protection),
		TEST(a_loss_keeps_its_age),
		TEST(an_acknowledgement_lasts_as_long_as_its_fault),
		TEST(an_old_acknowledgement_hides_no_relapse),
		TEST(each_failing_store_is_named),
		TEST(a_reinstalled_host_has_no_disks),
		TEST(nobody_stands_by_for_a_guard_that_has_given_up),
		TEST(a_start_that_hangs_gets_a_command),
		TEST(a_late_mail_promises_no_running_vm),
		TEST(a_refused_login_hides_running_vms),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
