/* The silence of a VM holds back its alarms for a time, and only some. */
#include <string.h>

#include "core/alarms/silence.h"
#include "core/base/mem.h"
#include "tests/lib/incidentrig.h"
#include "tests/lib/unit.h"

static struct incidentrig r;

#define PASS(seconds) incidentrig_pass(&r, seconds)

static void
note(enum notice_kind kind, const char *name, const char *text)
{
	const struct notice n = notice_now(r.w.model, kind, 0, name, text);

	notice_apply(r.w.model, &n);
}

/* 0 ends it. */
static void
silence(const char *vm, int seconds)
{
	notice_apply(r.w.model,
	    &(struct notice){ NOTICE_SILENCE, 0, vm, "anna",
		seconds > 0 ? r.w.wall_ms + seconds * 1000 : 0 });
}

static int
set_up(void **state)
{
	struct conf_backup *rule;

	(void)state;
	incidentrig_open(&r);
	rule = conf_add_backup(&r.w.conf);
	rule->match = x_strdup("*");
	rule->every_ms = 86400000;
	rule->test_ms = 0;
	conf_index(&r.w.conf);
	note(NOTICE_BACKUP, "db", "");
	note(NOTICE_BACKUP, "web", "");
	PASS(300);
	buf_clear(&r.mails);
	buf_clear(&r.scripts);
	silence("db", 900);
	return 0;
}

static int
tear_down(void **state)
{
	(void)state;
	incidentrig_close(&r);
	return 0;
}

static bool
is_mailed(const char *text)
{
	return r.mails.len > 0 && strstr(r.mails.p, text) != NULL;
}

static void
fail_quietly(void)
{
	note(NOTICE_BACKUP_TRIED, "db", "borg has failed");
	PASS(300);
	assert_int_equal(alarms_count(r.alarms).silenced, 1);
	assert_int_equal(r.mails.len + r.scripts.len, 0);
}

static void
what_holds_at_the_end_is_sent(void **state)
{
	(void)state;
	fail_quietly();
	incidentrig_restart(&r, 1);
	PASS(500);
	assert_false(is_mailed("borg has failed"));
	PASS(200);
	assert_true(is_mailed("borg has failed"));
}

static void
it_can_be_ended_early(void **state)
{
	(void)state;
	fail_quietly();
	silence("db", 0);
	PASS(60);
	assert_true(is_mailed("borg has failed"));
}

static void
what_has_passed_is_never_sent(void **state)
{
	(void)state;
	fail_quietly();
	note(NOTICE_BACKUP_TRIED, "db", "");
	PASS(900);
	assert_int_equal(alarms_count(r.alarms).silenced, 0);
	assert_int_equal(r.mails.len + r.scripts.len, 0);
}

static void
other_vms_and_lost_data_are_sent(void **state)
{
	(void)state;
	note(NOTICE_BACKUP_TRIED, "web", "borg has failed");
	note(NOTICE_BACKUP_MISSING, "db", "backups have vanished");
	PASS(300);
	assert_true(is_mailed("borg has failed"));
	assert_true(is_mailed("backups have vanished"));
}

static void
a_second_copy_is_sent(void **state)
{
	(void)state;
	incidentrig_start(&r, DB, 1);
	PASS(60);
	assert_true(is_mailed("RUNS TWICE"));
}

/* Of the gaps that cannot wait, only a VM that is down can be planned. */
static void
no_urgent_gap_is_covered(void **state)
{
	(void)state;
	for (enum gap_kind k = 0; k < GAP_KINDS; k++)
		if (gap_infos[k].urgency == GAP_ACT_NOW)
			assert_int_equal(silence_may_cover(&(struct alarm){
					     .kind = ALARM_BACKUP, .gap = k }),
			    k == GAP_DOWN);
}

#define TEST(f) cmocka_unit_test_setup_teardown(f, set_up, tear_down)

int
main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(what_holds_at_the_end_is_sent),
		TEST(it_can_be_ended_early),
		TEST(what_has_passed_is_never_sent),
		TEST(other_vms_and_lost_data_are_sent),
		TEST(a_second_copy_is_sent),
		cmocka_unit_test(no_urgent_gap_is_covered),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
