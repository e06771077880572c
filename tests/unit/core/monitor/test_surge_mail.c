/* A surge is one mail, and its alarm lasts until somebody acknowledges it. */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "core/alarms/alarm_priv.h"
#include "core/base/utc.h"
#include "core/model/hold.h"
#include "core/model/surgestate.h"
#include "tests/lib/incidentrig.h"
#include "tests/lib/unit.h"

static struct incidentrig r;

enum { HOUR_S = 3600 };

static void
apply(void *arg, const struct notice *n)
{
	(void)arg;
	notice_apply(r.w.model, n);
}

static void
pass_hours(int hours)
{
	for (int i = 0; i < hours; i++) {
		r.w.wall_ms += (HOUR_S - 20) * INT64_C(1000);
		incidentrig_pass(&r, 20);
	}
}

static int64_t
now_s(void)
{
	return r.w.wall_ms / 1000;
}

/* A backup that begins now holds that point. */
static void
report(const char *vm, const char *id, int64_t held_s)
{
	char text[80];

	snprintf(text, sizeof text, "%s %" PRId64 " 146800640 70", id, held_s);
	surgestate_put(r.w.model, 0, vm, text, r.w.wall_ms,
	    &(struct notice_sink){ apply, NULL });
	pass_hours(1);
}

static void
write_records(void)
{
	struct alarm_record record;
	struct notice n;

	while (alarms_take_record(r.alarms, &record))
		if (notice_read(&n, &r.w.conf, record.what, record.until_ms,
			"ops"))
			apply(NULL, &n);
	pass_hours(1);
}

static void
acknowledge(const char *name)
{
	struct buf done = BUF_INIT(BUF_UNLIMITED);

	alarms_ack_named(r.alarms, name, "ops", &done, NULL);
	buf_free(&done);
	write_records();
}

static int64_t
held_of(const char *vm)
{
	return surgestate_news(r.w.model, 0, vm).held_s;
}

static void
expect_mail(const char *text)
{
	if (strstr(r.mails.p, text) == NULL)
		fail_msg("no \"%s\" in:\n%s", text, r.mails.p);
}

static int
set_up(void **state)
{
	(void)state;
	incidentrig_open(&r);
	pass_hours(2);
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
it_is_one_mail(void **state)
{
	const int64_t held_s = now_s() - HOUR_S;

	(void)state;
	report("db", "1T1Z", held_s);
	assert_int_equal(r.nmails, 1);
	expect_mail("db: 70 % of its data (140G) changed after the backup of");
	expect_mail("xendeck rewind db --to 1T1Z");
	expect_mail("xendeck acknowledge surge db");

	report("db", "1T2Z", held_s + 60); /* from another store */
	incidentrig_restart(&r, 0);
	pass_hours(30);
	incidentrig_restart(&r, 1);
	pass_hours(30);
	assert_int_equal(held_of("db"), held_s);
	assert_int_equal(alarms_count(r.alarms).active, 1);

	acknowledge("surge db");
	report("db", "1T2Z", held_s + 60); /* its job had begun already */
	incidentrig_pass(&r, 60);
	assert_int_equal(held_of("db"), 0);
	assert_int_equal(alarms_count(r.alarms).active, 0);
	assert_int_equal(r.nmails, 1);

	report("db", "1T3Z", now_s() - HOUR_S);
	assert_int_equal(r.nmails, 2);
	expect_mail("xendeck rewind db --to 1T3Z");
}

static void
report_further(int64_t held_s, int64_t further_s)
{
	char text[80];

	snprintf(text, sizeof text, "1T1Z %" PRId64 " 0 0 %" PRId64, held_s,
	    further_s);
	surgestate_put(r.w.model, 0, "db", text, r.w.wall_ms,
	    &(struct notice_sink){ apply, NULL });
	pass_hours(1);
}

static void
an_old_alarm_hides_no_attack(void **state)
{
	const int64_t held_s = now_s() - HOUR_S;
	char id[SURGE_ID], command[80];
	int64_t further_s;

	(void)state;
	report("db", "1T1Z", held_s);
	assert_int_equal(r.nmails, 1);
	pass_hours(2);
	further_s = now_s() - HOUR_S;
	report_further(held_s, further_s);
	assert_int_equal(r.nmails, 2);
	snprintf(command, sizeof command, "xendeck rewind db --to %s",
	    surge_id(id, further_s));
	expect_mail(command);

	report_further(held_s, further_s + 60); /* from another store */
	report("db", "1T1Z", held_s);
	assert_int_equal(held_of("db"), held_s);
	assert_int_equal(alarms_count(r.alarms).active, 2);

	apply(NULL,
	    (struct notice[]){
		notice_now(r.w.model, NOTICE_REWOUND, 0, "db", "restore") });
	pass_hours(2);
	report_further(held_s, now_s() - HOUR_S); /* it is infected again */
	assert_int_equal(r.nmails, 3);

	acknowledge("surge db");
	assert_int_equal(held_of("db"), further_s);
	acknowledge("surge db");
	assert_int_not_equal(held_of("db"), 0);
	acknowledge("surge db");
	incidentrig_pass(&r, 60);
	assert_int_equal(alarms_count(r.alarms).active, 0);
	assert_int_equal(r.nmails, 5); /* two of them say what is still open */
}

static void
an_attack_on_the_restored_point_is_a_new_mail(void **state)
{
	const int64_t good_s = now_s() - HOUR_S, found_s = now_s();
	char id[SURGE_ID], time[UTC_TEXT], text[120];

	(void)state;
	report("db", surge_id(id, good_s), good_s);
	incidentrig_notice(&r, NOTICE_REWOUND_TO, "db",
	    utc_text(time, good_s * 1000));
	pass_hours(1);
	buf_free(&r.mails);
	buf_init(&r.mails, BUF_UNLIMITED);
	snprintf(text, sizeof text,
	    "%s %" PRId64 " 0 0 %" PRId64 "=%" PRId64 " /%" PRId64, id, good_s,
	    found_s, good_s, now_s());
	surgestate_put(r.w.model, 0, "db", text, r.w.wall_ms,
	    &(struct notice_sink){ apply, NULL });
	pass_hours(1);
	assert_int_equal(r.nmails, 2);
	snprintf(text, sizeof text, "Run xendeck rewind db --to %s", id);
	expect_mail(text);
}

static void
acknowledge_one(const char *item)
{
	uint64_t id = 0;

	for (size_t i = 0; i < r.alarms->nlive; i++)
		if (r.alarms->live[i]->kind == ALARM_SURGE &&
		    strcmp(r.alarms->live[i]->item, item) == 0)
			id = r.alarms->live[i]->id;
	assert_true(alarms_ack(r.alarms, id, "ops", r.w.now, r.w.wall_ms));
	write_records();
}

static void
one_alarm_releases_no_other(void **state)
{
	const int64_t first_s = now_s() - HOUR_S;
	int64_t later_s[2];
	char id[SURGE_ID];

	(void)state;
	report("db", "1T1Z", first_s);
	for (size_t i = 0; i < 2; i++) {
		pass_hours(2);
		later_s[i] = now_s() - HOUR_S;
		report_further(first_s, later_s[i]);
	}
	assert_int_equal(alarms_count(r.alarms).active, 3);
	acknowledge_one(surge_id(id, later_s[1]));
	assert_int_equal(held_of("db"), first_s);
	acknowledge_one("1T1Z");
	assert_int_equal(held_of("db"), later_s[0]);
	acknowledge_one(surge_id(id, later_s[0]));
	assert_int_equal(held_of("db"), 0);
}

static void
it_holds_every_vm_until_it_was_found(void **state)
{
	const int64_t found_s = now_s();
	char text[80];

	(void)state;
	snprintf(text, sizeof text, "1T1Z %" PRId64 " 0 0 /%" PRId64,
	    found_s - INT64_C(9) * HOUR_S, found_s);
	surgestate_put(r.w.model, 0, "db", text, r.w.wall_ms,
	    &(struct notice_sink){ apply, NULL });
	pass_hours(50);
	assert_int_equal(hold_until_s(r.w.model, 0, "web"), found_s);
	assert_int_equal(hold_until_s(r.w.model, 1, "web"), 0);
	acknowledge("surge db");
	assert_int_equal(hold_until_s(r.w.model, 0, "web"), 0);
}

static void
the_notice_of_0_5_0_stays_open(void **state)
{
	const struct notice n =
	    notice_now(r.w.model, NOTICE_SURGE, 0, "db", "1T1Z 5000 9 70 0");

	(void)state;
	apply(NULL, &n);
	assert_int_equal(held_of("db"), 5000);
	assert_int_equal(hold_until_s(r.w.model, 0, "db"), 5000 + HOUR_S);
}

/* Its backup reads everything, so only what is new to the store counts. */
static void
a_failover_explains_no_surge(void **state)
{
	const struct notice n =
	    notice_now(r.w.model, NOTICE_PROMOTED, 0, "db", "h0");

	(void)state;
	apply(NULL, &n);
	assert_int_equal(surgestate_news(r.w.model, 0, "db").reverted_s, 0);
}

static void
only_its_own_acknowledgement_releases_it(void **state)
{
	const int64_t held_s = now_s() - HOUR_S;

	(void)state;
	report("db", "1T1Z", held_s);
	report("web", "1T1Z", held_s);
	acknowledge("");
	acknowledge("db");
	acknowledge("backup");
	alarms_ack_all(r.alarms, "ops", r.w.now, r.w.wall_ms);
	write_records();
	acknowledge("surge web");
	assert_int_equal(held_of("db"), held_s);
	assert_int_equal(held_of("web"), 0);
	acknowledge("surge");
	assert_int_equal(held_of("db"), 0);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(it_is_one_mail, set_up,
		    tear_down),
		cmocka_unit_test_setup_teardown(an_old_alarm_hides_no_attack,
		    set_up, tear_down),
		cmocka_unit_test_setup_teardown(
		    an_attack_on_the_restored_point_is_a_new_mail, set_up,
		    tear_down),
		cmocka_unit_test_setup_teardown(one_alarm_releases_no_other,
		    set_up, tear_down),
		cmocka_unit_test_setup_teardown(
		    it_holds_every_vm_until_it_was_found, set_up, tear_down),
		cmocka_unit_test_setup_teardown(the_notice_of_0_5_0_stays_open,
		    set_up, tear_down),
		cmocka_unit_test_setup_teardown(a_failover_explains_no_surge,
		    set_up, tear_down),
		cmocka_unit_test_setup_teardown(
		    only_its_own_acknowledgement_releases_it, set_up,
		    tear_down),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
