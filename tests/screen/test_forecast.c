/* The forecast's screen, on simulated hosts. */
#include "tests/lib/unit.h"

#include <locale.h>

#include "tests/lib/scene.h"
#include "tests/lib/scene_look.h"
#include "tui/console/app_cmd.h"
#include "tui/views/view.h"

#define SHOWS(text) assert_true(scene_shows(&s, text))

static struct scene s;

/* If a fails, b has room for db only after test is stopped, and none for big.
 */
static const char tight[] =
    "clusters = ( { name = \"c\"; hosts = ("
    "  { name = \"a\"; transport = \"sim\"; },"
    "  { name = \"b\"; transport = \"sim\"; } ); } );"
    "vms = ( { match = \"db\"; priority = 1; },"
    "  { match = \"test\"; priority = 9; } );"
    "simulator = { hosts = ( { name = \"a\"; memory = \"64 GiB\"; },"
    "  { name = \"b\"; memory = \"16 GiB\"; } ); vms = ("
    "  { name = \"db\"; host = \"a\"; memory = \"8 GiB\"; },"
    "  { name = \"big\"; host = \"a\"; memory = \"24 GiB\"; },"
    "  { name = \"test\"; host = \"b\"; memory = \"6 GiB\"; } ); };";

static int
setup(void **state)
{
	(void)state;
	scene_init_simulated(&s, tight, 8);
	scene_press(&s, ":outlook<Enter>");
	return 0;
}

static int
teardown(void **state)
{
	(void)state;
	scene_free(&s);
	return 0;
}

static void
it_opens_on_the_worst_host(void **state)
{
	(void)state;
	SHOWS("[If a fails] 1 down");
	SHOWS("If a fails: 1 VM stays down, 1 is stopped, 1 restarts");
	assert_true(scene_shows_at_cursor(&s, "big   stays down"));
	SHOWS("needs 24G");
	SHOWS("preempted by db");
	SHOWS("db    restarts    b   nothing");
	app_resize(&s.app, 70, 20);
	SHOWS("[a 1 down]");
	SHOWS("G of 16G");
	assert_false(scene_shows(&s, "G of 64G"));
}

static void
all_hosts_show_where_they_fit(void **state)
{
	(void)state;
	SHOWS("1 stays down: big");
	SHOWS("1 is stopped: test");
	SHOWS("G/16G");
	SHOWS("If b fails ok");
	SHOWS("1 restarts: test");
	SHOWS("G/64G");
	scene_press(&s, "iadd new 64GiB 16<Enter>");
	SHOWS("2 restart: db, big");
	assert_false(scene_shows(&s, "stays down"));
}

static void
a_larger_screen_gets_the_other_plans(void **state)
{
	(void)state;
	app_resize(&s.app, 60, 15);
	assert_false(s.app.ui.forecast.cases[1].is_ready);
	app_resize(&s.app, 160, 45);
	SHOWS("Computing the plan");
	scene_serve(&s);
	SHOWS("1 restarts: test");
	SHOWS("CPU of big");
}

static void
keys_choose_the_host(void **state)
{
	(void)state;
	scene_press(&s, "<Right>");
	SHOWS("If b fails: 1 VM restarts, only by hand");
	scene_press(&s, "<Tab>");
	SHOWS("If a fails");
	scene_press(&s, "<Esc>:test<Enter>:forecast<Enter>");
	SHOWS("If b fails");
}

static void
enter_opens_the_remedy(void **state)
{
	(void)state;
	scene_press(&s, "<Enter>");
	assert_int_equal(app_layer(&s.app)->view, VIEW_FORM);
	assert_string_equal(s.app.ui.form.form.values[0].text, "big");
	scene_press(&s, "<Esc><End><Enter>");
	SHOWS("Add a fence device");
	assert_null(s.app.fx.plan);
}

static void
commands_mean_the_selected_vm(void **state)
{
	(void)state;
	scene_press(&s, ":stop<Enter>");
	SHOWS("Shut down big");
}

static void
a_scenario_changes_it(void **state)
{
	(void)state;
	scene_press(&s, "iadd new 64GiB 16<Enter>");
	SHOWS("If a fails: 2 VMs restart");
	SHOWS("big  restarts  new");
}

/* They are solved in the same place. */
static void
a_plan_and_the_forecast_stay_apart(void **state)
{
	(void)state;
	scene_press(&s, ":plan evacuate b<Enter>");
	SHOWS("Plan: evacuate b");
	scene_pass(&s, 1, 0);
	scene_press(&s, "<Esc>");
	SHOWS("If a fails: 1 VM stays down");
	scene_press(&s, ":plan evacuate b<Enter>:outlook<Enter><Esc>");
	assert_int_equal(ui_context(&s.app.ui), CTX_HOME);
}

static void
options_get_the_report(void **state)
{
	(void)state;
	scene_press(&s, ":outlook --json<Enter>");
	assert_string_equal(s.app.report, "forecast --json");
}

static void
every_size_has_the_result(void **state)
{
	(void)state;
	for (int h = SCREEN_MIN_H; h <= 60; h += 1 + h / 20)
		for (int w = SCREEN_MIN_W; w <= 200; w += 20) {
			app_resize(&s.app, w, h);
			SHOWS("If a fails: 1 VM stays down");
			assert_true(scene_shows_at_cursor(&s, "big"));
		}
}

int
main(void)
{
#define TEST(f) cmocka_unit_test_setup_teardown(f, setup, teardown)
	const struct CMUnitTest tests[] = {
		TEST(it_opens_on_the_worst_host),
		TEST(all_hosts_show_where_they_fit),
		TEST(a_larger_screen_gets_the_other_plans),
		TEST(keys_choose_the_host),
		TEST(enter_opens_the_remedy),
		TEST(commands_mean_the_selected_vm),
		TEST(a_scenario_changes_it),
		TEST(a_plan_and_the_forecast_stay_apart),
		TEST(options_get_the_report),
		TEST(every_size_has_the_result),
	};

	if (setlocale(LC_ALL, "C.UTF-8") == NULL)
		return 1;
	return cmocka_run_group_tests(tests, NULL, NULL);
}
