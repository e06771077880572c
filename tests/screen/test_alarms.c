/* What an operator does about alarms in the console. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "core/alarms/alarm.h"
#include "core/model/debtindex.h"
#include "tests/lib/scene.h"
#include "tests/lib/scene_failure.h"
#include "tests/lib/scene_look.h"
#include "tui/term/input.h"
#include "tui/views/view.h"

static struct scene s;

#define KEYS(...) scene_keys(&s, (const uint32_t[]){ __VA_ARGS__, 0 })

static void
crash(int host, const char *name)
{
	struct obs_dom *d = scene_find(&s, host, name);

	d->flags = DOM_SHUTDOWN;
	d->reason = REASON_CRASH;
	scene_pass(&s, 1, 0xf);
}

/* The line of the status, right after it was told. */
static void
news_are_told_once(void **state)
{
	(void)state;
	assert_false(app_alarm_news(&s.app));
	crash(ALPHA, "web1");
	crash(BETA, "mail");
	assert_true(app_alarm_news(&s.app));
	assert_true(scene_shows(&s, "\n !! mail crashed on beta\n"));
	assert_false(app_alarm_news(&s.app));
	KEYS('j'); /* any key: it has been read */
	assert_false(scene_shows(&s, "!! mail crashed"));
}

static void
ack_goes_on_to_the_next(void **state)
{
	(void)state;
	crash(ALPHA, "web1");
	crash(ALPHA, "web2");
	crash(BETA, "mail");
	assert_true(scene_shows(&s, "!! 3 CRASHED"));
	KEYS('a', 'a');
	assert_true(scene_shows_at_cursor(&s, "web2 crashed on alpha"));
	KEYS('a', 'a');
	assert_true(scene_shows(&s, "\n   acked "));
	assert_false(scene_shows(&s, "!! 3 CRASHED"));
	assert_true(scene_shows(&s, "  3 CRASHED"));
	assert_int_equal(alarms_count(s.alarms).acked, 3);
}

/* A slip must not silence for good what nobody looks after. */
static void
ack_is_taken_back(void **state)
{
	(void)state;
	crash(ALPHA, "web1");
	KEYS('a', 'a');
	assert_int_equal(alarms_count(s.alarms).acked, 1);
	KEYS('a');
	assert_true(scene_shows(&s, "web1 is no longer acknowledged"));
	assert_int_equal(alarms_count(s.alarms).acked, 0);
	assert_true(scene_shows(&s, "!! 1 CRASHED"));
}

static void
enter_only_tells(void **state)
{
	(void)state;
	crash(ALPHA, "web1");
	KEYS('a', KEYC_ENTER);
	assert_int_equal(alarms_count(s.alarms).acked, 0);
	assert_true(scene_shows(&s, "web1 crashed on alpha."));
	assert_true(scene_shows(&s, "Its console may show why"));
	KEYS(KEYC_ESC, 'a');
	assert_int_equal(alarms_count(s.alarms).acked, 1);
	KEYS(KEYC_ENTER);
	assert_true(scene_shows(&s, "Acknowledged by"));
}

/* Who has started its VMs elsewhere does not read that they may still run there, and
 * is told to start them elsewhere. */
static void
all_runs_elsewhere(void **state)
{
	static const struct {
		const char *name;
		unsigned uuid;
	} vms[] = { { "mail", 5 }, { "win2022", 6 }, { "北京-cache", 7 } };

	(void)state;
	scene_link(&s, BETA, LINK_DOWN, "no route to host", NULL);
	scene_pass(&s, 40, 0xf & ~(1u << BETA));
	KEYS('a', KEYC_ENTER);
	assert_true(scene_shows(&s, "Its VMs may still run."));
	KEYS(KEYC_ESC, KEYC_ESC);
	for (uint32_t i = 0; i < 3; i++) {
		assert_true(model_swear(s.model, BETA, vms[i].name, s.wall_ms));
		scene_dom(&s, GAMMA, 30 + i, vms[i].uuid, vms[i].name);
	}
	scene_pass(&s, 5, 0xf & ~(1u << BETA));
	KEYS('a', KEYC_ENTER);
	assert_false(scene_shows(&s, "may still run"));
	assert_true(scene_shows(&s, "Its VMs run elsewhere"));
}

/* Nor is all well in the seconds before it is an alarm. */
static void
silent_for_seconds(void **state)
{
	(void)state;
	scene_link(&s, BETA, LINK_DOWN, "no route to host", NULL);
	scene_pass(&s, 3, 0xf & ~(1u << BETA));
	KEYS('a');
	assert_false(scene_shows(&s, "current or past alarms"));
	assert_true(scene_shows(&s, "No alarm, but beta is unreachable."));
}

/* It is on both hosts, whichever of them the alarm was noted for. */
static void
twice_is_on_both(void **state)
{
	(void)state;
	scene_dom(&s, GAMMA, 30, 5, "mail");
	scene_pass(&s, 5, 0xf);
	KEYS('a', KEYC_ENTER);
	assert_true(scene_shows(&s, "mail RUNS TWICE: on beta (domain "));
	assert_false(scene_shows(&s, "is or was on"));
}

static void
selection_follows_its_alarm(void **state)
{
	(void)state;
	crash(ALPHA, "web1");
	crash(ALPHA, "web2");
	KEYS('a', 'j');
	assert_true(scene_shows_at_cursor(&s, "web1 crashed on alpha"));
	crash(BETA, "mail"); /* comes in above */
	assert_true(scene_shows_at_cursor(&s, "web1 crashed on alpha"));
	KEYS('k');
	assert_true(scene_shows_at_cursor(&s, "web2 crashed on alpha"));
	KEYS(KEYC_HOME);
	assert_true(scene_shows_at_cursor(&s, "mail crashed on beta"));
	KEYS('G');
	assert_true(scene_shows_at_cursor(&s, "web1 crashed on alpha"));
}

static void
silence_for_a_time(void **state)
{
	(void)state;
	crash(ALPHA, "web1");
	KEYS('a', 's');
	assert_true(scene_shows(&s, "Silence for"));
	KEYS(KEYC_ESC);
	assert_int_equal(alarms_count(s.alarms).silenced, 0);
	KEYS('s', KEYC_ENTER);
	assert_true(scene_shows(&s, "web1 crashed on alpha (silenced until"));
	assert_true(scene_shows(&s, "14:24:21)"));
	scene_pass(&s, 601, 0xf);
	assert_int_equal(alarms_count(s.alarms).silenced, 0);
	KEYS('s', 'G', KEYC_ENTER);
	scene_pass(&s, 3600, 0xf);
	assert_int_equal(alarms_count(s.alarms).silenced, 1);
}

static void
all_at_once(void **state)
{
	(void)state;
	KEYS('a', 'A');
	assert_true(scene_shows(&s, "nothing to acknowledge."));
	KEYS('s');
	assert_true(scene_shows(&s, ":silence VM"));
	crash(ALPHA, "web1");
	crash(ALPHA, "web2");
	KEYS('A', 'y');
	assert_true(scene_shows(&s, "2 alarms acknowledged."));
	assert_int_equal(alarms_count(s.alarms).acked, 2);
}

/* To the row, whatever hides it. */
static void
jump(void **state)
{
	(void)state;
	crash(BETA, "mail");
	KEYS('[');
	scene_type(&s, "/web\r");
	KEYS('a', 'o');
	assert_int_equal(s.app.ui.nlayers, 1);
	assert_true(s.app.ui.sel.kind == ROW_VM);
	assert_string_equal(model_vm(s.model, s.app.ui.sel.id)->name, "mail");
	scene_link(&s, GAMMA, LINK_REFUSED, "its key changed", NULL);
	scene_pass(&s, 1, 0x3);
	KEYS('t', 'a', 'o'); /* hosts have no row in the list */
	assert_int_equal(s.app.ui.nlayers, 1);
	assert_true(s.app.ui.sel.kind == ROW_HOST);
	assert_int_equal(s.app.ui.sel.id, GAMMA);
}

static void
jump_to_a_dormant_one(void **state)
{
	(void)state;
	scene_define(&s, GAMMA, scene_find(&s, ALPHA, "db-primary")->uuid.b[15],
	    "db-primary");
	scene_undefine(&s, GAMMA, "old-mail");
	scene_drop(&s, ALPHA, "db-primary");
	scene_pass(&s, 20, 0xf);
	KEYS('a', 'o');
	assert_true(s.app.ui.sel.kind == ROW_VM);
	assert_string_equal(model_vm(s.model, s.app.ui.sel.id)->name,
	    "db-primary");
	assert_true(scene_shows(&s, "stopped"));
}

/* Tab finds rows whose state is well, and the status line says what it is. */
static void
figures_are_trouble(void **state)
{
	(void)state;
	scene_find(&s, GAMMA, "ns1")->mem_kb = 27 * 1024 * 1024;
	scene_pass(&s, 70, 0xf);
	KEYS('g', KEYC_TAB);
	assert_true(s.app.ui.sel.kind == ROW_HOST);
	assert_int_equal(s.app.ui.sel.id, GAMMA);
	assert_true(scene_shows(&s,
	    "\n gamma: 100 % of its memory in use, limit"));
	KEYS('a', 'a', KEYC_ESC, 'g', KEYC_TAB);
	assert_true(scene_shows(&s, "No row is in trouble"));
}

static void
crash_in(struct scene *of, int host, const char *name)
{
	struct obs_dom *d = scene_find(of, host, name);

	d->flags = DOM_SHUTDOWN;
	d->reason = REASON_CRASH;
	scene_pass(of, 1, 0xf);
}

/* At another moment the same alarm has another number, and that number is
 * another alarm's. */
static void
other_moment(void **state)
{
	struct scene then, before;

	(void)state;
	crash(ALPHA, "web1");
	crash(BETA, "mail");
	scene_init(&then);
	crash_in(&then, BETA, "mail");
	crash_in(&then, ALPHA, "web1");
	KEYS('a', 'j');
	assert_true(scene_shows_at_cursor(&s, "web1 crashed on alpha"));
	KEYS('s');
	app_rebind(&s.app, then.model, then.alarms);
	KEYS(KEYC_ENTER);
	assert_true(scene_shows(&s, "web1 crashed on alpha (silenced until"));
	assert_true(scene_shows(&s, "14:24:22)"));
	assert_int_equal(alarms_count(then.alarms).silenced, 1);
	assert_int_equal(alarms_count(s.alarms).silenced, 0);
	/* One that is not there cannot be silenced. */
	KEYS('s');
	scene_init(&before);
	app_rebind(&s.app, before.model, before.alarms);
	assert_int_equal(s.app.ui.menu, MENU_NONE);
	app_rebind(&s.app, s.model, s.alarms);
	scene_free(&before);
	scene_free(&then);
}

/* Nobody takes care of what has been. */
static void
past_is_not_acknowledged(void **state)
{
	(void)state;
	crash(ALPHA, "web1");
	s.app.ui.time.mode = TIME_PAST;
	KEYS('a', 'a');
	assert_true(scene_shows(&s, "You are viewing the past"));
	KEYS('A', 'y', 's');
	assert_int_equal(s.app.ui.menu, MENU_NONE);
	assert_int_equal(alarms_count(s.alarms).acked, 0);
	s.app.ui.time.mode = TIME_NOW;
	KEYS('A', 'y');
	assert_int_equal(alarms_count(s.alarms).acked, 1);
}

/* What is folded hides its rows, not what is wrong with them. */
static void
folds_hide_no_alarm(void **state)
{
	(void)state;
	crash(ALPHA, "web1");
	assert_false(scene_shows(&s, "\n! \xe2\x96\xbe" "alpha"));
	KEYS('[');
	assert_true(scene_shows(&s, "\n! \xe2\x96\xb8" "alpha"));
	assert_false(scene_shows(&s, "\n! \xe2\x96\xb8" "beta"));
	KEYS('g', '-');
	assert_true(scene_shows(&s, "prod (10)                  !"));
	KEYS('a', 'a', KEYC_ESC);
	assert_true(scene_shows(&s, "prod (10)                  \xc2\xb7"));
}

/* Nor does a key say that all is well while an alarm is out of sight. */
static void
hidden_alarms_are_counted(void **state)
{
	(void)state;
	scene_find(&s, GAMMA, "ns1")->mem_kb = 27 * 1024 * 1024;
	scene_pass(&s, 70, 0xf);
	scene_type(&s, "/web\r");
	KEYS(KEYC_TAB);
	assert_true(scene_shows(&s, "1 in trouble is filtered out"));
}

static void
nothing_without_alarms(void **state)
{
	(void)state;
	s.app.alarms = NULL;
	assert_false(app_alarm_news(&s.app));
	KEYS('a', 'a', 'A', 'y', 's', 'o', 'j', 'k', 'G', 'g', KEYC_PGDN, 'o');
	assert_true(scene_shows(&s, "T shows the history"));
	KEYS('q');
	assert_int_equal(s.app.ui.nlayers, 1);
}

static void
ack_all_asks_first(void **state)
{
	(void)state;
	crash(ALPHA, "web1");
	scene_press(&s, "aA");
	assert_true(scene_shows(&s, "Acknowledge all alarms?"));
	scene_press(&s, "<Enter>A");
	crash(BETA, "mail");
	scene_press(&s, "y");
	assert_int_equal(alarms_count(s.alarms).acked, 0);
	scene_press(&s, "Ay");
	assert_int_equal(alarms_count(s.alarms).acked, 2);
}

static void
a_surge_asks_first(void **state)
{
	(void)state;
	scene_notice(&s, NOTICE_SURGE, "web1", "20260921T110000Z 5000 9 70 0");
	scene_pass(&s, 2, 0xf);
	scene_press(&s, "aa");
	assert_true(scene_shows(&s, "Release the held backups?"));
	scene_press(&s, "<Enter>");
	assert_int_equal(alarms_count(s.alarms).acked, 0);
	scene_press(&s, "ay");
	assert_int_equal(alarms_count(s.alarms).acked, 1);
}

static void
mixed_disks_ask_first(void **state)
{
	struct debt d;

	(void)state;
	debt_init(&d);
	d.id = "key-1-1";
	d.vm = "web1";
	d.uuid = scene_find(&s, ALPHA, "web1")->uuid;
	d.host = "alpha";
	d.state = DEBT_LEFT;
	d.disks = DEBT_MIXED;
	debtindex_note(s.model, &(struct hostdebt){ .is_ours = true, .d = d });
	scene_pass(&s, 70, 0xf);
	assert_int_equal(alarms_count(s.alarms).active, 1);
	scene_press(&s, "aAy");
	assert_int_equal(alarms_count(s.alarms).acked, 0);
	scene_press(&s, "a");
	assert_true(scene_shows(&s, "Keep the half-changed disks?"));
	assert_true(scene_shows(&s, "yes, give up their repair"));
	scene_press(&s, "<Enter>");
	assert_int_equal(alarms_count(s.alarms).acked, 0);
	scene_press(&s, "ay");
	assert_int_equal(alarms_count(s.alarms).acked, 1);
}

static void
details_take_the_keys(void **state)
{
	(void)state;
	crash(ALPHA, "web1");
	scene_press(&s, "a<Enter>a");
	assert_int_equal(alarms_count(s.alarms).acked, 1);
	scene_press(&s, "<Enter>:list<Enter>a");
	assert_int_equal(alarms_count(s.alarms).acked, 1);
}

static void
a_link_error_ends_with_its_cause(void **state)
{
	(void)state;
	scene_link(&s, DELTA, LINK_DOWN, "cannot connect", NULL);
	scene_pass(&s, 1, 0x7);
	assert_true(scene_shows(&s, "cannot connect"));
	scene_link(&s, DELTA, LINK_LIVE, NULL, NULL);
	scene_pass(&s, 2, 0xf);
	assert_false(scene_shows(&s, "cannot connect"));
}

int
main(void)
{
#define T(f) SCENE_TEST(f, &s)
	const struct CMUnitTest tests[] = {
		T(news_are_told_once),
		T(ack_goes_on_to_the_next),
		T(ack_is_taken_back),
		T(a_link_error_ends_with_its_cause),
		T(details_take_the_keys),
		T(ack_all_asks_first),
		T(enter_only_tells),
		T(a_surge_asks_first),
		T(mixed_disks_ask_first),
		T(enter_only_tells),
		T(all_runs_elsewhere),
		T(silent_for_seconds),
		T(twice_is_on_both),
		T(selection_follows_its_alarm),
		T(silence_for_a_time),
		T(all_at_once),
		T(jump),
		T(jump_to_a_dormant_one),
		T(figures_are_trouble),
		T(other_moment),
		T(past_is_not_acknowledged),
		T(folds_hide_no_alarm),
		T(hidden_alarms_are_counted),
		T(nothing_without_alarms),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
