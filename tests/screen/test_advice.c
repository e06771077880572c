/* What is suggested when hosts die, come back, join or have too much to do; that P
 * begins with it; and that the configuration can do without. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "core/model/notice.h"
#include "core/planner/advice.h"
#include "core/base/mem.h"
#include "tests/lib/scene.h"
#include "tests/lib/scene_look.h"
#include "tui/views/menu.h"

static struct scene s;
static struct advice a;

static enum reorg_goal
chosen(void)
{
	return menu_goal(&s.app.ui, s.app.ui.menu_at);
}

static void
dead_host(void **state)
{
	(void)state;
	assert_false(advice_about(&a, s.model, BETA, false));
	scene_pass(&s, 12, 0xf & ~(1u << BETA));
	assert_false(advice_about(&a, s.model, BETA, false));
	scene_link(&s, BETA, LINK_DOWN, "no sign of life for 12 s", NULL);
	scene_pass(&s, 60, 0xf & ~(1u << BETA));
	assert_false(advice_about(&a, s.model, BETA, false));
	assert_true(advice_about(&a, s.model, BETA, true));
	assert_int_equal(a.goal, REORG_DOWN);
	assert_int_equal(a.vms, 3);
	assert_true(scene_shows(&s, "beta is down with 3 VMs"));
	scene_press(&s, ":beta<Enter>P");
	assert_int_equal(chosen(), REORG_DOWN);
	scene_press(&s, "<Esc><Home>P");
	assert_int_equal(s.app.ui.sel.kind, ROW_CLUSTER);
	assert_int_equal(chosen(), REORG_DOWN);
	assert_int_equal(s.app.ui.menu_host, BETA);
	s.conf.clusters[0].on_host_down = ON_NOTHING;
	assert_false(advice_about(&a, s.model, BETA, true));
}

/* Whoever sees it go down does not wait for the alarm, nor look for its row. */
static void
dead_for_seconds(void **state)
{
	(void)state;
	scene_link(&s, BETA, LINK_DOWN, "no route to host", NULL);
	scene_pass(&s, 3, 0xf & ~(1u << BETA));
	assert_int_equal(alarms_count(s.alarms).active, 0);
	scene_press(&s, "<Home>P");
	assert_int_equal(s.app.ui.sel.kind, ROW_CLUSTER);
	assert_int_equal(s.app.ui.menu_host, BETA);
	assert_int_equal(chosen(), REORG_DOWN);
}

/* db-primary belongs there and runs on alpha. A host that was not booted has not been
 * away, whatever its link did. */
static void
host_is_back(void **state)
{
	(void)state;
	assert_false(advice_about(&a, s.model, BETA, false));
	s.obs[BETA].host.uptime_s = 100;
	scene_pass(&s, 1, 0xf);
	assert_true(advice_about(&a, s.model, BETA, false));
	assert_int_equal(a.goal, REORG_RETURN);
	assert_int_equal(a.vms, 1);
	/* web1 was started on alpha when beta died. */
	model_maintain(s.model, &(struct maintenance_record){
		.cluster = "prod", .host = "beta", .vm = "web1",
		.uuid = "ab000000-0000-0000-0000-000000000001",
		.was = "beta", .now = "alpha", .since_ms = 1000 });
	assert_true(advice_about(&a, s.model, BETA, false));
	assert_int_equal(a.vms, 2);
	model_maintain(s.model, &(struct maintenance_record){
		.cluster = "prod", .host = "beta", .vm = "web1",
		.uuid = "ab000000-0000-0000-0000-000000000001" });
	assert_true(advice_about(&a, s.model, BETA, false));
	scene_press(&s, ":beta<Enter>P");
	assert_int_equal(chosen(), REORG_RETURN);
	s.conf.clusters[0].on_host_back = ON_NOTHING;
	assert_false(advice_about(&a, s.model, BETA, false));
	/* One that was rebooted in its maintenance stays empty until that is over. */
	s.conf.clusters[0].on_host_back = ON_SUGGEST;
	assert_true(advice_about(&a, s.model, BETA, false));
	scene_press(&s, "<Esc>:maintenance beta on<Enter><Enter>prod<Enter>");
	assert_false(advice_about(&a, s.model, BETA, false));
}

/* It says when, and does not tempt by day. */
static void
later_is_soon_enough(void **state)
{
	char text[200];

	(void)state;
	s.conf.clusters[0].move_window = x_strdup("22:00-06:00");
	s.obs[BETA].host.uptime_s = 100;
	scene_pass(&s, 1, 0xf);
	assert_true(advice_about(&a, s.model, BETA, false));
	advice_text(text, sizeof text, &a, s.model);
	assert_string_equal(text, "beta is back: 1 VM can fail back from 22:00 "
	    "on");
	assert_true(advice_about(&a, s.model, ALPHA, true));
	advice_text(text, sizeof text, &a, s.model);
	assert_string_equal(text, "alpha is overloaded: the hosts of prod can "
	    "be balanced from 22:00 on");
	s.conf.vms[0].move_window = x_strdup("Mon-Sun");
	assert_true(advice_about(&a, s.model, ALPHA, true));
	assert_string_equal(a.later, "");
}

static void
host_is_new(void **state)
{
	(void)state;
	scene_drop(&s, GAMMA, "ns1");
	scene_drop(&s, GAMMA, "Zoë's böx");
	scene_pass(&s, 60, 0xf);
	assert_false(advice_about(&a, s.model, GAMMA, false));
	s.obs[GAMMA].host.uptime_s = 100;
	scene_pass(&s, 1, 0xf);
	assert_true(advice_about(&a, s.model, GAMMA, false));
	assert_int_equal(a.goal, REORG_BALANCE);
	s.conf.clusters[0].on_host_joined = ON_NOTHING;
	assert_false(advice_about(&a, s.model, GAMMA, false));
}

static void
too_much_to_do(void **state)
{
	(void)state;
	assert_true(advice_about(&a, s.model, ALPHA, true));
	assert_int_equal(a.goal, REORG_BALANCE);
	/* Nobody could take anything. */
	assert_false(advice_about(&a, s.model, DELTA, true));
	s.conf.clusters[0].on_overload = ON_NOTHING;
	assert_false(advice_about(&a, s.model, ALPHA, true));
}

/* What the menu begins with changes with the host: a letter means one thing. */
static void
letters_choose(void **state)
{
	(void)state;
	scene_press(&s, ":beta<Enter>Pe");
	assert_true(scene_shows(&s, "Plan: evacuate beta"));
	scene_press(&s, "<Esc>:beta<Enter>Pd");
	assert_true(scene_shows(&s, "Plan: fail over beta"));
	scene_press(&s, "<Esc>:web1<Enter>x");
	assert_true(s.app.ui.palette.is_open);
	scene_press(&s, "<Esc> :beta<Enter>x"); /* what is marked comes first */
	assert_true(s.app.ui.palette.is_open);
}

static void
no_forecast_while_connecting(void **state)
{
	(void)state;
	scene_free(&s);
	scene_init_empty(&s);
	scene_dom(&s, ALPHA, 50, 50, "shop");
	scene_link(&s, ALPHA, LINK_LIVE, NULL, NULL);
	scene_pass(&s, 1, 1u << ALPHA);
	assert_false(s.prospects.clusters[0].known);
	assert_false(s.prospects.hosts[ALPHA].known);
	scene_link(&s, BETA, LINK_DOWN, "no route", NULL);
	scene_link(&s, GAMMA, LINK_DOWN, "no route", NULL);
	scene_pass(&s, 1, 1u << ALPHA);
	assert_true(scene_shows(&s, "no N+1"));
}

static void
power_is_off(void **state)
{
	struct notice off;

	(void)state;
	scene_drop(&s, DELTA, s.obs[DELTA].doms[1].name);
	scene_pass(&s, 30, 0xf);
	scene_link(&s, DELTA, LINK_DOWN, "no route", NULL);
	scene_pass(&s, 60, 0x7);
	off = notice_now(s.model, NOTICE_DOWN, 1, "delta", NOTICE_OFF);
	notice_apply(s.model, &off);
	assert_true(scene_shows(&s, "O Power on"));
	scene_press(&s, "a<Enter>");
	assert_true(scene_shows(&s, "verified that its power is off"));

	scene_press(&s, "<Esc><Esc>");
	scene_link(&s, BETA, LINK_DOWN, "no route", NULL);
	scene_pass(&s, 60, 0x5);
	off = notice_now(s.model, NOTICE_DOWN, 0, "beta", NOTICE_OFF);
	notice_apply(s.model, &off);
	assert_true(scene_shows(&s, "power is off; its VMs are down"));
	assert_true(scene_shows(&s, "O Failover"));
}

int
main(void)
{
#define TEST(f) SCENE_TEST(f, &s)
	const struct CMUnitTest tests[] = {
		TEST(dead_host),
		TEST(dead_for_seconds),
		TEST(no_forecast_while_connecting),
		TEST(power_is_off),
		TEST(host_is_back),
		TEST(later_is_soon_enough),
		TEST(host_is_new),
		TEST(too_much_to_do),
		TEST(letters_choose),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
