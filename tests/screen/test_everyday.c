/* Everyday changes in the console: to marked VMs, to rules, and pending ones.
 */
#include "tests/lib/unit.h"

#include "core/base/mem.h"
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
	assert_int_equal(s.app.ui.sort, table_find("cpubar"));
}

static void
rules_lead_to_the_form(void **state)
{
	(void)state;
	scene_press(&s, ":prod<Enter>xrules<Enter>");
	app_sheet_follow(&s.app);
	assert_true(scene_shows(&s, "PRIORITY"));
	scene_press(&s, "r");
	assert_true(scene_shows(&s, "Start and placement"));
}

static void
simulate_rules(void)
{
	scene_free(&s);
	scene_init_simulated(&s,
	    "vms = ({ match = \"ns1\"; forbidden_hosts = [\"h3\"]; });"
	    "groups = ({ name = \"dns\"; keep = \"apart\";"
	    "  vms = [\"ns1\", \"ns2\"]; });"
	    "simulator = { hosts = ({ name = \"h1\"; }, { name = \"h2\"; },"
	    "  { name = \"h3\"; }, { name = \"h4\"; });"
	    "  vms = ({ name = \"ns1\"; host = \"h1\"; },"
	    "  { name = \"ns2\"; host = \"h2\"; },"
	    "  { name = \"web\"; host = \"h4\"; }); };",
	    5);
}

static void
hosts_that_break_a_rule_are_not_ok(void **state)
{
	(void)state;
	simulate_rules();
	scene_press(&s, ":ns1<Enter>m");
	assert_true(scene_shows(&s, ">h4  ok"));
	assert_true(scene_shows(&s, "h2  avoid  breaks a rule"));
	assert_true(scene_shows(&s, "h3  avoid  a rule forbids it"));
	scene_press(&s, "<Down>");
	assert_true(scene_shows(&s, "keeps ns1 apart from ns2"));
	scene_press(&s, "<Esc> :ns2<Enter> m");
	assert_true(scene_shows(&s, "h4   avoid  breaks a rule"));
}

static void
form_edits_the_saved_partners(void **state)
{
	(void)state;
	simulate_rules();
	scene_press(&s, ":rule set ns1<Enter>");
	assert_true(scene_shows(&s, "Apart from   ns2"));
	assert_true(scene_shows(&s, "Nothing to do"));
	scene_press(&s, "<Down>web");
	assert_string_equal(verb_call_option(&s.app.ui.form.form.call,
				"--apart-from"),
	    "none,web");
	scene_press(&s, "<Esc>:rule set ns1 ns2<Enter>");
	assert_true(scene_shows(&s, "Apart from   each-other"));
	scene_press(&s, "<Esc>:rule set ns1 web<Enter><Down>ns2");
	assert_string_equal(verb_call_option(&s.app.ui.form.form.call,
				"--apart-from"),
	    "ns2");
}

static void
settings_have_rules_and_globals(void **state)
{
	(void)state;
	simulate_rules();
	x_replace(&s.conf.heartbeat, "https://example.org/token");
	scene_press(&s, "8");
	app_sheet_follow(&s.app);
	assert_true(scene_shows(&s, "Forbidden hosts: h3"));
	assert_true(scene_shows(&s, "VMs: ns1 ns2; Placement: apart"));
	scene_press(&s, "/host_cpu_for<Enter>");
	assert_true(scene_shows(&s, "Host CPU alarm after"));
	scene_press(&s, "<Esc>/heartbeat<Enter>");
	assert_true(scene_shows(&s, "(hidden)"));
	assert_false(scene_shows(&s, "token"));
	scene_press(&s, "<Esc>/refresh<Enter><Enter>");
	assert_true(scene_shows(&s, "Key          refresh"));
}

static void
open_list_at(const char *tab, const char *search)
{
	scene_press(&s, tab);
	app_sheet_follow(&s.app);
	scene_press(&s, search);
}

static void
actions_in_a_list_mean_its_row(void **state)
{
	(void)state;
	simulate_rules();
	open_list_at(":ns1<Enter>9", "/web<Enter>x");
	assert_false(scene_shows(&s, "unpause"));
	scene_press(&s, "stop<Enter>");
	assert_int_equal(s.app.ui.act.order.n, 1);
	assert_string_equal(model_vm(s.model, s.app.ui.act.order.v[0].vm)->name,
	    "web");
	open_list_at("<Esc>8", "/h4<Enter>xmaintenance<Enter>");
	assert_true(scene_shows(&s, "evacuate h4"));
	open_list_at("9", "/web<Enter>xconsole<Enter>");
	assert_string_equal(scene_selected(&s), "web");
}

static void
plan_counts_no_reserve_as_used(void **state)
{
	(void)state;
	simulate_rules();
	for (int64_t kb = 0; kb <= 2 << 20; kb += 2 << 20) {
		s.conf.hosts[3].reserve_kb = kb;
		app_resize(&s.app, 80, 15);
		scene_command(&s, "plan evacuate h4", "5.0G -> 4.0G of");
		app_resize(&s.app, 160, 45);
		assert_true(scene_shows(&s, " 5.0G/"));
		assert_true(scene_shows(&s, " 4.0G/"));
	}
}

static void
rules_of_several_vms(void **state)
{
	(void)state;
	simulate_rules();
	open_list_at("9", "r<Up>web");
	assert_true(scene_shows(&s, "VM           web "));
	scene_press(&s, "<Down><Up>,ns2");
	assert_true(scene_shows(&s, "VM           web,ns2"));
	scene_press(&s, "<Esc>  ");
	assert_true(scene_shows(&s, "*  ns2"));
	scene_press(&s, "r");
	assert_true(scene_shows(&s, "Apart from   each-other"));
	scene_press(&s, "<Esc>xstop<Enter>");
	assert_int_equal(s.app.ui.act.order.n, 2);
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
		SCENE_TEST(hosts_that_break_a_rule_are_not_ok, &s),
		SCENE_TEST(form_edits_the_saved_partners, &s),
		SCENE_TEST(settings_have_rules_and_globals, &s),
		SCENE_TEST(rules_of_several_vms, &s),
		SCENE_TEST(actions_in_a_list_mean_its_row, &s),
		SCENE_TEST(plan_counts_no_reserve_as_used, &s),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
