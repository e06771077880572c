/* The alarm of a difference, and its hold, last until somebody acknowledges
 * what they were shown. */
#include <stdlib.h>
#include <string.h>

#include "core/alarms/alarm_priv.h"
#include "core/model/difference.h"
#include "core/model/hold.h"
#include "tests/lib/incidentrig.h"
#include "tests/lib/unit.h"

static struct incidentrig r;

enum { HOUR_S = 3600, MIB = 1 << 20 };

static void
apply(void *arg, const struct notice *n)
{
	(void)arg;
	notice_apply(r.w.model, n);
}

static const struct notice_sink sink = { apply, NULL };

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

/* Returns at_s. */
static int64_t
report(enum difference_kind kind, enum difference_side bad, int64_t at_s)
{
	struct difference d =
	    difference_new(kind, at_s, "root", "alpha", "beta");

	d.bad = bad;
	d.point = "db-differed";
	difference_add(&d, (struct range){ 8 * MIB, 4 * MIB });
	difference_put(r.w.model, 0, "db", d, &sink);
	pass_hours(1);
	return at_s;
}

static int64_t
report_now(void)
{
	return report(DIFFERENCE_REPLICA, DIFFERENCE_HOST, now_s());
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
}

static void
expect_open(size_t alarms, int64_t held_s)
{
	write_records();
	assert_int_equal(alarms_count(r.alarms).active, alarms);
	assert_int_equal(hold_until_s(r.w.model, 0, "db"), held_s);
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
only_its_own_acknowledgement_ends_it(void **state)
{
	const int64_t at_s = report_now();

	(void)state;
	expect_mail("within 4M at offset 8 MiB");
	expect_mail("the data on alpha has gone bad");
	expect_mail("xendeck rewind db --to db-differed");
	assert_int_equal(hold_until_s(r.w.model, 0, "web"), 0);
	incidentrig_restart(&r, 0);
	pass_hours(50);
	acknowledge("");
	acknowledge("db");
	alarms_ack_all(r.alarms, "ops", model_now(r.w.model), r.w.wall_ms);
	expect_open(1, at_s);
	acknowledge("difference db");
	expect_open(0, 0);

	/* A store or a host still has its traces. */
	report(DIFFERENCE_EARLIER, DIFFERENCE_EITHER, at_s);
	expect_open(0, 0);
}

static void
an_acknowledgement_covers_no_later_one(void **state)
{
	const int64_t first_s = report_now();
	int64_t second_s;

	(void)state;
	acknowledge("difference db");
	second_s = report_now(); /* before the journal has the above */
	write_records();
	assert_int_equal(hold_until_s(r.w.model, 0, "db"), second_s);
	acknowledge("difference db");
	expect_open(0, 0);

	/* The clock was set back. */
	report(DIFFERENCE_BACKUP, DIFFERENCE_EITHER, first_s);
	expect_open(1, second_s + 1);
}

/* As the console does. */
static void
acknowledge_one(int64_t at_s)
{
	uint64_t id = 0;

	for (size_t i = 0; i < r.alarms->nlive; i++)
		if (r.alarms->live[i]->kind == ALARM_DIFFERENCE &&
		    strtoll(r.alarms->live[i]->item, NULL, 10) == at_s)
			id = r.alarms->live[i]->id;
	assert_true(alarms_ack(r.alarms, id, "ops", r.w.now, r.w.wall_ms));
	write_records();
}

static void
one_alarm_releases_no_other(void **state)
{
	(void)state;
	for (int first = 0; first < 2; first++) {
		int64_t at_s[2];

		at_s[0] = report_now();
		at_s[1] = report_now();
		acknowledge_one(at_s[first]);
		assert_int_equal(hold_until_s(r.w.model, 0, "db"), at_s[1]);
		acknowledge_one(at_s[1 - first]);
		expect_open(0, 0);
	}
}

/* Else a mirror that differs every week would fill the store. */
static void
the_hold_has_a_bound(void **state)
{
	int64_t held_s = 0;

	(void)state;
	for (int i = 0; i < DIFFERENCE_KEPT; i++)
		held_s = report_now();
	report_now();
	assert_int_equal(hold_until_s(r.w.model, 0, "db"), held_s);

	/* Nothing but the backups has the other version of this one. */
	held_s = report(DIFFERENCE_BACKUP, DIFFERENCE_EITHER, now_s());
	assert_int_equal(hold_until_s(r.w.model, 0, "db"), held_s);
	acknowledge("difference db");
	expect_open(0, 0);
}

static void
a_bad_copy_is_never_advised(void **state)
{
	(void)state;
	report(DIFFERENCE_MIRROR, DIFFERENCE_PEER, now_s());
	expect_mail("the data on beta has gone bad");
	expect_mail("xendeck acknowledge difference db");
	assert_null(strstr(r.mails.p, "rewind"));
}

static void
a_purged_copy_is_not_advised(void **state)
{
	struct difference_state s;

	(void)state;
	report_now();
	difference_forget_point(r.w.model, 0, "db-differed", &sink);
	assert_true(difference_state_of(&s, r.w.model, 0, "db"));
	assert_string_equal(s.v[0].point, "");
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int
main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(only_its_own_acknowledgement_ends_it),
		TEST(an_acknowledgement_covers_no_later_one),
		TEST(one_alarm_releases_no_other),
		TEST(the_hold_has_a_bound),
		TEST(a_bad_copy_is_never_advised),
		TEST(a_purged_copy_is_not_advised),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
