/* One table entry is enough to put a command into the console. */
#include <stdio.h>

#include "tests/lib/scene_look.h"
#include "tests/lib/unit.h"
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

	if (call->args.n != 1)
		return err_set(err, ERR_USAGE, "expected one VM");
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
	{ "--reason", "-r", "TEXT", "why" },
	{ .name = NULL },
};
static const char *const aliases[] = { "chill", NULL };
static const struct verb freeze = {
	.name = "ice freeze",
	.aliases = aliases,
	.args = "VM",
	.options = options,
	.help = "freeze a VM",
	.plan = plan_freeze,
	.subjects = FOR_VM,
	.fits = fits,
};
static const struct verb *const table[] = { &freeze, NULL };

static void
line_confirms_then_runs(void **state)
{
	(void)state;
	s.app.verbs = table;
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
	s.app.verbs = table;
	scene_command(&s, "chill web1 --hot", "Unknown option '--hot'");
	scene_command(&s, "chill web1 -r", "Missing TEXT after --reason");
	scene_command(&s, "chill web1 --yes=no", "--yes takes no value");
	scene_command(&s, "chill", "expected one VM");
	scene_press(&s, "<Esc>");
	scene_command(&s, "chill -r 'a b' web1", "Reason: a b");
}

static void
menu_and_completion(void **state)
{
	(void)state;
	s.app.verbs = table;
	scene_press(&s, ":ice f<Tab>");
	assert_true(scene_shows(&s, ":ice freeze"));
	scene_press(&s, "<Esc>:web1<Enter>x");
	assert_true(scene_shows(&s, "freeze a VM"));
	scene_press(&s, "<Enter>--rea<Tab>");
	assert_true(scene_shows(&s, ":ice freeze web1 --reason"));
}

static void
shell_words_find_subcommands(void **state)
{
	const char *const words[] = { "ice", "freeze", "chill", "web1" };
	size_t used;

	(void)state;
	assert_null(verb_match_words(table, words, 1, &used));
	assert_ptr_equal(verb_match_words(table, words, 3, &used), &freeze);
	assert_int_equal(used, 2);
	assert_ptr_equal(verb_match_words(table, words + 2, 2, &used), &freeze);
	assert_int_equal(used, 1);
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
