/* No alarm hides another: health items, and a hold. Metrics show the same. */
#include <string.h>

#include "core/alarms/alarm.h"
#include "core/model/notice.h"
#include "core/monitor/escalation.h"
#include "core/monitor/metrics.h"
#include "core/xen/hostsetup.h"
#include "tests/lib/unit.h"
#include "tests/lib/world.h"

static struct world w;
static struct alarms *a;

static int
set_up(void **state)
{
	(void)state;
	world_init(&w, 1, 1);
	w.hold_defs = true;
	w.conf.alarms.min_duration_ms = w.conf.alarms.min_interval_ms = 0;
	a = alarms_new(&w.conf);
	return 0;
}

static int
tear_down(void **state)
{
	(void)state;
	alarms_free(a);
	world_free(&w);
	return 0;
}

static void
poll_with(const char *setup)
{
	const struct def_file f = { HOSTSETUP_PATH, setup, strlen(setup), -1 };
	struct mono next = MONO_NEVER;

	world_pass(&w, 1000);
	world_send(&w, 0);
	world_report(&w, 0, &f, 1);
	alarms_update(a, w.model, w.now, model_wall_ms(w.model), &next);
}

static size_t
loud(enum alarm_kind kind)
{
	struct alarm_kind_counts n = alarms_count_kind(a, kind);

	return n.loud[NOTE_WARNING] + n.loud[NOTE_ALARM];
}

static bool
has_metric(const char *text)
{
	struct buf out;
	bool found;

	buf_init(&out, METRICS_MAX);
	metrics_put(&out, w.model, a);
	found = strstr(out.p, text) != NULL;
	buf_free(&out);
	return found;
}

#define RAID     "health\traid md0\tcritical 1 of 2 disks\n"
#define DRBD     "health\tdrbd r0\tcritical split brain\n"
#define ISCSI(n) "health\tiscsi san\tcritical session" #n " is FAILED\n"

static void
each_item_has_its_alarm(void **state)
{
	struct alarm_record r;

	(void)state;
	poll_with(RAID);
	assert_int_equal(alarms_ack_all(a, "anna", w.now,
			     model_wall_ms(w.model)),
	    1);
	assert_true(alarms_take_record(a, &r));
	alarms_heard(a, &r, w.now, model_wall_ms(w.model));
	poll_with(RAID DRBD);
	assert_int_equal(loud(ALARM_HEALTH), 1);
	assert_string_equal(alarms_about(a, 0, MODEL_NONE)->item, "drbd r0");
	poll_with(DRBD ISCSI(1));
	assert_int_equal(alarms_count(a).active, 2);
	poll_with(DRBD ISCSI(1) ISCSI(2));
	assert_int_equal(loud(ALARM_HEALTH), 3);
}

static void
forget(void *arg, const struct span *s)
{
	(void)arg;
	(void)s;
}

static void
react(void *arg, const struct conf_reaction *r, const struct notification *n,
    const struct alarm *x)
{
	(void)r;
	(void)x;
	buf_printf(arg, "%s %s %s; ", n->event, n->level, n->item);
}

static void
an_item_that_gets_worse_has_not_recovered(void **state)
{
	static const char *const polls[] = {
		"health\tdrbd r0\twarning Connecting\n", DRBD, DRBD RAID, RAID
	};
	struct quotas quotas = { .history = { forget, NULL } };
	struct buf sent;
	struct escalation e = { w.model, a, NULL, &quotas, { forget, &sent },
		.react = react };

	(void)state;
	conf_add_reaction(&w.conf)->type = REACT_POPUP;
	buf_init(&sent, 1000);
	for (size_t i = 0; i < sizeof polls / sizeof polls[0]; i++) {
		poll_with(polls[i]);
		escalation_turn(&e);
	}
	assert_string_equal(sent.p,
	    "alarm warning drbd r0; alarm alarm drbd r0; ended warning drbd "
	    "r0; alarm alarm raid md0; recovery alarm drbd r0; ");
	buf_free(&sent);
	escalation_free(&e);
	quotas_free(&quotas);
}

static void
keep_text(void *arg, const struct conf_reaction *r,
    const struct notification *n, const struct alarm *x)
{
	(void)r;
	(void)x;
	buf_printf(arg, "%s; ", n->text);
}

static void
each_reason_of_a_blocked_failover_is_sent_once(void **state)
{
	static const char *const reasons[] = { "booting", "9 s old", "10 s old",
		"booting", "confirm it" };
	struct quotas quotas = { .history = { forget, NULL } };
	struct buf sent;
	struct escalation e = { w.model, a, NULL, &quotas, { forget, &sent },
		.react = keep_text };

	(void)state;
	conf_add_reaction(&w.conf)->type = REACT_POPUP;
	buf_init(&sent, 1000);
	for (size_t i = 0; i < sizeof reasons / sizeof reasons[0]; i++) {
		notice_apply(w.model,
		    &(struct notice){ NOTICE_TROUBLE, 0, "h0", reasons[i],
			model_wall_ms(w.model) + 100000 });
		for (int second = 0; second < 60; second++) {
			poll_with("");
			escalation_turn(&e);
		}
	}
	assert_string_equal(sent.p,
	    "[alarm] booting; [alarm] 9 s old; [alarm] confirm it; ");
	buf_free(&sent);
	escalation_free(&e);
	quotas_free(&quotas);
}

static void
publish(enum notice_kind kind, const char *text, int64_t ms)
{
	notice_apply(w.model,
	    &(struct notice){ kind, 0, "", text, model_wall_ms(w.model) + ms });
	poll_with("");
}

static void
a_hold_warns_and_hides_nothing(void **state)
{
	(void)state;
	w.conf.clusters[0].on_host_down = ON_AUTO;
	notice_follow(w.model);
	publish(NOTICE_GUARD, "", 30000);
	assert_true(has_metric("xendeck_ha_armed{cluster=\"c0\"} 1\n"));
	publish(NOTICE_HOLD, "anna", 30000);
	assert_int_equal(loud(ALARM_HA_HOLD), 1);
	assert_int_equal(loud(ALARM_HA_UNARMED), 0);
	assert_true(has_metric("xendeck_ha_armed{cluster=\"c0\"} 0\n"));
	assert_true(has_metric("xendeck_ha_on_hold{cluster=\"c0\"} 1\n"));
	publish(NOTICE_GUARD, "", 0);
	assert_int_equal(loud(ALARM_HA_HOLD), 1);
	assert_int_equal(loud(ALARM_HA_UNARMED), 1);
	publish(NOTICE_HOLD, "anna", 0);
	assert_int_equal(loud(ALARM_HA_HOLD), 0);
}

static void
a_vm_of_a_dead_host_is_not_up(void **state)
{
	(void)state;
	world_dom(&w, 0, 1, 1, "web");
	poll_with("");
	assert_true(has_metric("\"h0\"} 1\n# HELP xendeck_vm_vcpus"));
	world_pass(&w, w.conf.stale_ms + 60000);
	assert_true(has_metric("\"h0\"} 0\n# HELP xendeck_vm_vcpus"));
	assert_false(has_metric("xendeck_vm_vcpus{"));
}

#define TEST(f) cmocka_unit_test_setup_teardown(f, set_up, tear_down)

int
main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(each_item_has_its_alarm),
		TEST(an_item_that_gets_worse_has_not_recovered),
		TEST(each_reason_of_a_blocked_failover_is_sent_once),
		TEST(a_hold_warns_and_hides_nothing),
		TEST(a_vm_of_a_dead_host_is_not_up),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
