/* One table entry is enough to put a command into the console. */
#include <stdio.h>

#include "tests/lib/scene_look.h"
#include "tests/lib/unit.h"
#include "tui/call/parse.h"
#include "tui/session/target.h"

static struct scene s;

static int
plan_freeze(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	const char *reason = verb_call_option(call, "--reason");
	struct targets t = { 0 };
	struct action a;
	bool many;

	if (targets_add(&t, m, call->args.v[0], &many, err) != 0)
		return -1;
	action_init(&a, ACTION_PAUSE, t.v[0]);
	targets_free(&t);
	snprintf(out->warning, sizeof out->warning, "Reason: %s",
	    reason != NULL ? reason : "none");
	return action_plan(&out->plan, &a, m, err);
}

static bool
fits(const struct vm *vm, const struct model *m)
{
	(void)m;
	return vm_runs(vm);
}

static const struct verb_option options[] = {
	{ "--reason", "TEXT", .alias = "-r", .help = "why" },
	{ .name = NULL },
};
static const char *const aliases[] = { "chill", NULL };
static const struct verb freeze = {
	.name = "ice freeze",
	.also = aliases,
	.title = "Freeze a VM",
	.operands = { OPERAND_VM },
	.options = options,
	.help = "freeze a VM",
	.plan = plan_freeze,
	.subjects = FOR_VM,
	.fits = fits,
};
static const struct verb *const commands[] = { &freeze, NULL };
static const struct noun noun = { .name = "ice", .commands = commands };
static const struct noun *const table[] = { &noun, NULL };

static void
line_confirms_then_runs(void **state)
{
	(void)state;
	s.app.nouns = table;
	scene_command(&s, "ice freeze web1 --reason=heat", "Reason: heat");
	app_key(&s.app, 'd');
	assert_true(scene_shows(&s, "xl pause"));
	assert_null(s.app.fx.plan);
	app_key(&s.app, 'y');
	assert_non_null(s.app.fx.plan);
	assert_int_equal(s.app.fx.plan->steps[0].req.op, REQ_PAUSE);
}

static void
aliases_and_errors(void **state)
{
	(void)state;
	s.app.nouns = table;
	scene_command(&s, "chill web1 --hot", "Unknown option '--hot'");
	scene_command(&s, "chill web1 -r", "Missing TEXT after --reason");
	scene_command(&s, "chill web1 --yes=no", "--yes takes no value");
	scene_command(&s, "chill", "missing VM");
	scene_press(&s, "<Esc>");
	scene_command(&s, "chill -r 'a b' web1", "Reason: a b");
}

static void
menu_and_completion(void **state)
{
	(void)state;
	s.app.nouns = table;
	scene_press(&s, ":ice f<Tab>");
	assert_true(scene_shows(&s, ":ice freeze"));
	scene_press(&s, "<Esc>:web1<Enter>x");
	assert_true(scene_shows(&s, "Freeze a VM"));
	scene_press(&s, "<Enter>--rea<Tab>");
	assert_true(scene_shows(&s, ":ice freeze web1 --reason"));
}

static void
shell_words_find_subcommands(void **state)
{
	char ice[] = "ice", verb[] = "freeze", chill[] = "chill";
	char *const words[] = { ice, verb, chill };

	(void)state;
	assert_null(parse_find(table, words, 1).verb);
	assert_ptr_equal(parse_find(table, words, 3).verb, &freeze);
	assert_int_equal(parse_find(table, words, 3).used, 2);
	assert_ptr_equal(parse_find(table, words + 2, 1).verb, &freeze);
	assert_int_equal(parse_find(table, words + 2, 1).used, 1);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		SCENE_TEST(line_confirms_then_runs, &s),
		SCENE_TEST(aliases_and_errors, &s),
		SCENE_TEST(menu_and_completion, &s),
		cmocka_unit_test(shell_words_find_subcommands),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
