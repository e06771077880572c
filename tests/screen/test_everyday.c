/* Everyday changes in the console: to marked VMs, to rules, and pending ones.
 */
#include "tests/lib/unit.h"

#include "tests/lib/scene.h"
#include "tests/lib/scene_look.h"
#include "tui/console/app_sheet.h"
#include "tui/table/table.h"

static struct scene s;

static void
mark_two(void)
{
	scene_define_all(&s);
	scene_pass(&s, 2, 0xf);
	scene_go_to(&s, "web1");
	scene_press(&s, " ");
	scene_go_to(&s, "web2");
	scene_press(&s, " ");
}

static void
marked_vms_get_a_choice_of_host(void **state)
{
	(void)state;
	mark_two();
	scene_press(&s, "m");
	assert_true(scene_shows(&s, "each goes where it fits best"));
	scene_press(&s, "<Down><Enter>");
	assert_true(scene_shows(&s, "None of them has to move to alpha"));
	scene_press(&s, "<Down><Enter>");
	assert_int_equal(s.app.ui.act.order.action.to, BETA);
	assert_int_equal(s.app.ui.act.order.nplanned, 2);
	scene_press(&s, "<Esc>m<Enter>");
	assert_int_equal(s.app.ui.act.order.action.to, MODEL_NONE);
	assert_int_equal(s.app.ui.act.order.nplanned, 2);
}

static void
priority_finds_the_rules_of_marked_vms(void **state)
{
	(void)state;
	mark_two();
	scene_press(&s, "xprio<Enter>");
	assert_true(scene_shows(&s, "Start order"));
	assert_true(scene_shows(&s, "and 1 more"));
}

static void
tree_marks_pending_changes(void **state)
{
	struct obs_dom *web = scene_find(&s, ALPHA, "web1");

	(void)state;
	web->ndisks = web->nnics = 0; /* as in its definition */
	scene_define_all(&s);
	scene_pass(&s, 2, 0xf);
	assert_false(scene_shows(&s, "web1 (pending)"));
	web->mem_kb /= 2;
	scene_pass(&s, 2, 0xf);
	assert_true(scene_shows(&s, "web1 (pending)"));
}

static void
typing_selects_in_the_sort_menu(void **state)
{
	(void)state;
	scene_press(&s, "smem<Enter>");
	assert_int_equal(s.app.ui.sort, table_find("memory"));
	scene_press(&s, "sdisk wr<Enter>");
	assert_int_equal(s.app.ui.sort, table_find("wr"));
	scene_press(&s, "sx<BkSp>cpu<Enter>");
	assert_int_equal(s.app.ui.sort, table_find("cpu"));
}

static void
rules_lead_to_the_form(void **state)
{
	(void)state;
	scene_press(&s, ":prod<Enter>xrules<Enter>");
	app_sheet_follow(&s.app);
	assert_true(scene_shows(&s, "PRIORITY"));
	scene_press(&s, "e");
	assert_true(scene_shows(&s, "Start and placement"));
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		SCENE_TEST(marked_vms_get_a_choice_of_host, &s),
		SCENE_TEST(priority_finds_the_rules_of_marked_vms, &s),
		SCENE_TEST(tree_marks_pending_changes, &s),
		SCENE_TEST(typing_selects_in_the_sort_menu, &s),
		SCENE_TEST(rules_lead_to_the_form, &s),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
