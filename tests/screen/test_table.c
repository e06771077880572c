/* The command table: all of it can be reached in the console, from the row that
 * it applies to. */
#include "tests/lib/unit.h"

#include <stdio.h>
#include <string.h>

#include "tests/lib/scene.h"
#include "tests/lib/scene_look.h"
#include "tui/call/verb_act_parse.h"
#include "tui/console/app_cmd.h"
#include "tui/console/command_row.h"
#include "tui/views/keymap.h"

static struct scene s;

/* Other programs than the console, and output for programs. */
static const char shell_only[] = " init guard record replay rehearse watch "
				 "metrics convert pacemaker export completion ";

/* They change the view, or need a file or a name that no row has. Likewise
 * the entries of the settings, which tab 8 lists. */
static const char without_row[] =
    " set filter find save-filter sort help if theme keep stop-time goto speed "
    "list top run apply vm list host list pool show volume show ";

static bool
is_in(const char *list, const struct verb *v)
{
	char word[80];

	snprintf(word, sizeof word, " %s ", v->name);
	return strstr(list, word) != NULL;
}

static void
every_command_works_on_the_line(void **state)
{
	char line[100];

	(void)state;
	FOR_EACH_VERB (v, s.app.nouns) {
		if (v->help == NULL)
			continue;
		scene_press(&s, "<Esc><Esc><Esc>:web1<Enter>");
		snprintf(line, sizeof line, ":%s<Enter>", v->name);
		scene_press(&s, line);
		if (strstr(s.app.ui.msg, "is not a command") != NULL ||
		    (strstr(s.app.ui.msg, "in a shell") != NULL) !=
			is_in(shell_only, v))
			fail_msg(":%s says \"%s\"", v->name, s.app.ui.msg);
	}
}

static void
every_command_is_in_a_menu(void **state)
{
	(void)state;
	FOR_EACH_VERB (v, s.app.nouns) {
		if (v->help == NULL || is_in(shell_only, v) ||
		    v->use_of != NULL || v->section != CONF_TOP)
			continue;
		if (v->subjects == 0 && !is_in(without_row, v))
			fail_msg("no row offers %s", v->name);
		if (v->key != NULL)
			assert_non_null(keymap_named(&s.app.keys, v->key));
	}
}

static void
assert_offered(const char *const *names)
{
	const struct palette *p = &s.app.ui.palette;

	for (; *names != NULL; names++) {
		const struct palette_entry *e;
		long i = 0;

		while ((e = palette_hit(p, i)) != NULL &&
		    strcmp(e->verb->name, *names) != 0)
			i++;
		if (e == NULL)
			fail_msg("%s lacks %s", s.app.ui.whom, *names);
	}
}

static void
menu_of_a_vm_has_the_everyday(void **state)
{
	(void)state;
	scene_press(&s, ":old-mail<Enter>x");
	assert_offered((const char *const[]){ "start", "create", "clone",
	    "backup create", "backup restore", "snapshot create",
	    "snapshot rollback", "set", "edit", "delete", NULL });
}

static void
first_screen_has_the_most_used(void **state)
{
	static const char *const rows[] = { " console ", " stop ", " migrate ",
		" snapshot create ", " backup create ", " protect ", " set ",
		" clone ", " delete " };

	(void)state;
	scene_press(&s, ":old-mail<Enter>x");
	assert_true(scene_shows(&s, " start "));
	for (size_t i = 3; i < sizeof rows / sizeof *rows; i++)
		assert_true(scene_shows(&s, rows[i]));
	scene_press(&s, "<Esc>:web1<Enter>x");
	for (size_t i = 0; i < 3; i++)
		assert_true(scene_shows(&s, rows[i]));
}

static void
typing_narrows_the_list(void **state)
{
	(void)state;
	scene_press(&s, ":web1<Enter>x");
	assert_false(scene_shows(&s, " kill "));
	scene_press(&s, "power cut");
	assert_true(scene_shows(&s, "> K Power a VM off"));
	scene_press(&s, "<Enter>");
	assert_int_equal(s.app.ui.act.order.action.kind, ACTION_KILL);
	assert_null(s.app.fx.plan);
}

static void
rows_supply_arguments(void **state)
{
	(void)state;
	scene_press(&s, ":beta<Enter>xfence<Enter>");
	assert_string_equal(s.app.ui.line.text, "fence beta ");
	scene_press(&s, "<Esc>xevac<Enter>");
	assert_true(scene_shows(&s, "Plan: evacuate beta"));
	scene_press(&s, "<Esc>:lab<Enter>xfit<Enter>");
	assert_string_equal(s.app.ui.line.text, "fit --cluster lab ");
	scene_press(&s, "<Esc>xoutlook<Enter>");
	assert_true(scene_shows(&s, "Forecast for lab"));
	scene_press(&s, ":web1<Enter>:preflight<Enter>");
	assert_string_equal(s.app.report, "preflight web1");
}

static void
namesakes_are_told_apart(void **state)
{
	struct command_row row;

	(void)state;
	scene_dom(&s, DELTA, 50, 50, "web1");
	scene_pass(&s, 1, 0xf);
	scene_press(&s, ":lab/web1<Enter>");
	command_row(&s.app, &row);
	assert_string_equal(row.about.vm, "lab/web1");
}

/* It would run without a question if it were typed in full. */
static void
what_a_row_supplied_is_confirmed(void **state)
{
	(void)state;
	scene_press(&s, ":lab<Enter>xha resume<Enter>");
	assert_null(s.app.fx.plan);
	assert_int_equal(s.app.ui.act.stage, ACT_ASK);
	assert_string_equal(s.app.ui.act.call.args.v[0], "lab");
}

static void
list_pools(struct listing *out, const struct verb_call *call,
    const struct model *m)
{
	static const char *const columns[] = { "pool", NULL };
	static const struct listing_key keys[] = {
		{ .key = '+', .label = "Volume", .command = "grow" },
		{ .key = 0 }
	};

	(void)call;
	(void)m;
	out->columns = columns;
	out->keys = keys;
	listing_row(out);
	listing_text(out, "san");
	listing_about(out,
	    &(struct subject){ .kind = FOR_POOL,
		.cluster = "prod",
		.host = "beta",
		.pool = "san" });
}

static int
plan_nothing(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	(void)out;
	(void)m;
	return err_set(err, ERR_FAILED, "%s goes to %s", call->args.v[0],
	    verb_call_option(call, "--on"));
}

static void
lists_have_menu_and_help(void **state)
{
	static const struct verb_option options[] = { { "--on", "HOST", IS_HOST,
							  .help = "where" },
		{ "--pool", "NAME", IS_POOL, .help = "in which" },
		{ .name = NULL } };
	static const struct verb pools = {
		.name = "pools", .help = "list pools", .list = list_pools
	};
	static const struct verb grow = { .name = "grow",
		.operands = { { .name = "NAME" } },
		.title = "Add a volume",
		.help = "add a volume",
		.options = options,
		.subjects = FOR_POOL,
		.plan = plan_nothing };
	static const struct verb *const commands[] = { &pools, &grow, NULL };
	static const struct noun noun = { .commands = commands };
	static const struct noun *const table[] = { &noun, NULL };

	(void)state;
	s.app.nouns = table;
	scene_press(&s, ":pools<Enter>?");
	assert_true(scene_shows(&s,
	    "Keys: pools\n +             add a volume"));
	scene_press(&s, "<Esc>x");
	assert_true(scene_shows(&s, "san on beta: actions"));
	scene_press(&s, "<Enter>");
	assert_string_equal(s.app.ui.line.text, "grow --on beta --pool san ");
	scene_press(&s, "<Esc>:grow data<Enter>");
	assert_true(scene_shows(&s, "data goes to beta"));
	scene_press(&s, "<Esc>:grow data --on alpha<Enter>");
	assert_true(scene_shows(&s, "data goes to alpha"));
}

static void
help_is_searched(void **state)
{
	(void)state;
	scene_press(&s, "?/BACKUP restore");
	assert_true(scene_shows(&s, "restore a VM from its backup"));
	assert_false(scene_shows(&s, "one line up"));
	scene_press(&s, "zzz<Enter>");
	assert_true(scene_shows(&s, "Nothing matches"));
	scene_press(&s, "<Esc>?");
	assert_true(scene_shows(&s, "all actions"));
}

static void
key_bar_offers_the_everyday(void **state)
{
	(void)state;
	assert_true(scene_shows(&s, "A Create  P Plan  x Actions"));
	scene_link(&s, GAMMA, LINK_DOWN, "no route to it", NULL);
	scene_pass(&s, 40, 0xb);
	assert_true(scene_shows(&s, "O Failover"));
	assert_true(scene_shows(&s, "A Create  P Plan  x Actions"));
}

static void
dry_runs_can_be_verbose(void **state)
{
	(void)state;
	scene_press(&s, ":ha resume lab --dry-run<Enter>");
	assert_null(strstr(s.app.ui.output, "true"));
	scene_press(&s, ":ha resume lab --dry-run --verbose<Enter>");
	assert_non_null(strstr(s.app.ui.output, "true"));
}

static void
new_and_released_spellings(void **state)
{
	(void)state;
	scene_command(&s, "stop web1", "Shuts web1 on alpha down");
	scene_command(&s, "migrate web1 beta --cold", "web1");
	assert_int_equal(s.app.ui.act.order.action.kind, ACTION_MOVE);
	scene_command(&s, "failback alpha", "Plan: fail back alpha");
	scene_command(&s, "plan failback beta", "Plan: fail back beta");
}

static void
near_misses(void **state)
{
	(void)state;
	scene_command(&s, "volume crate x", "did you mean \"volume create\"?");
	scene_press(&s, ":prune");
	assert_true(scene_shows(&s, ">   Prune old backups"));
	scene_press(&s, "<Esc>");
	scene_command(&s, "template frob", "template: list, add, delete");
}

static void
noun_and_verb_work_on_the_line(void **state)
{
	(void)state;
	scene_command(&s, "vm stop web1", "Shuts web1 on alpha down");
	scene_command(&s, "vms restart web1", "web1");
	assert_int_equal(s.app.ui.act.order.action.kind, ACTION_REBOOT);
	scene_command(&s, "host drain beta", "Plan: evacuate beta");
	scene_press(&s, "<Esc>:web1<Enter>");
	scene_command(&s, "rule delete", "missing VM");
	scene_command(&s, "backup frobnicate", "The verbs of backup");
	scene_command(&s, "disk add web1", "Missing SIZE");
}

static void
a_host_has_a_shell(void **state)
{
	(void)state;
	scene_press(&s, ":beta<Enter>xssh<Enter>");
	assert_true(s.app.fx.login);
	assert_int_equal(s.app.fx.host, BETA);
	s.conf.read_only = true;
	scene_press(&s, "c");
	assert_false(s.app.fx.login);
	s.conf.read_only = false;
	s.conf.hosts[BETA].transport = TRANSPORT_SIM;
	scene_press(&s, "c");
	assert_false(s.app.fx.login);
}

/* They take the terminal, run on, or print a format of their own. */
static const char without_json[] =
    " console rehearse watch wall vnc run edit record guard completion convert "
    "metrics backup sheet acknowledge cluster stop bug-report ";

static void
every_command_keeps_the_contract_for_scripts(void **state)
{
	(void)state;
	FOR_EACH_VERB (v, s.app.nouns) {
		static char format[] = "--format=json";
		struct verb_call call;

		if (!verb_is_public(v) || v->use_of != NULL)
			continue;
		if (verb_has_option(v, "--yes") !=
		    verb_has_option(v, "--if-needed"))
			fail_msg("%s and --if-needed", v->name);
		if (verb_call_read(&call, v, 1, (char *[]){ format }, NULL) !=
			0 &&
		    !is_in(without_json, v))
			fail_msg("%s takes no --format json", v->name);
		verb_call_free(&call);
	}
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		SCENE_TEST(every_command_works_on_the_line, &s),
		SCENE_TEST(every_command_is_in_a_menu, &s),
		SCENE_TEST(every_command_keeps_the_contract_for_scripts, &s),
		SCENE_TEST(menu_of_a_vm_has_the_everyday, &s),
		SCENE_TEST(typing_narrows_the_list, &s),
		SCENE_TEST(first_screen_has_the_most_used, &s),
		SCENE_TEST(rows_supply_arguments, &s),
		SCENE_TEST(namesakes_are_told_apart, &s),
		SCENE_TEST(what_a_row_supplied_is_confirmed, &s),
		SCENE_TEST(lists_have_menu_and_help, &s),
		SCENE_TEST(help_is_searched, &s),
		SCENE_TEST(key_bar_offers_the_everyday, &s),
		SCENE_TEST(dry_runs_can_be_verbose, &s),
		SCENE_TEST(new_and_released_spellings, &s),
		SCENE_TEST(near_misses, &s),
		SCENE_TEST(noun_and_verb_work_on_the_line, &s),
		SCENE_TEST(a_host_has_a_shell, &s),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
