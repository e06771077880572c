/* Keys that once did something else than the screen suggested. */
#include "tests/lib/unit.h"

#include <string.h>

#include "core/base/mem.h"
#include "core/config/conf_errors.h"
#include "tests/lib/scene.h"
#include "tests/lib/scene_look.h"
#include "tui/console/app_cmd.h"
#include "tui/views/view.h"

static struct scene s;

static bool
has_touched_a_vm(void)
{
	const struct app *a = &s.app;

	return a->ui.act.stage != ACT_NONE || a->fx.plan != NULL ||
	    a->fx.edit || a->fx.copy != NULL || a->ui.marks.n > 0 ||
	    app_layer(&s.app)->view == VIEW_VMCONSOLE ||
	    app_layer(&s.app)->view == VIEW_DETAIL || scene_shows(&s, "test1");
}

static void
no_key_finds_a_vm_behind_a_mistyped_filter(void **state)
{
	for (size_t i = 0; i < keymap_ndefaults; i++) {
		const struct binding *b = &keymap_defaults[i];

		/* The others leave the filter, or show all VMs anyway. */
		if ((b->contexts & CTX_HOME) == 0 || b->cmd == CMD_BACK ||
		    (b->cmd >= CMD_TAB && b->cmd <= CMD_TAB_LAST) ||
		    b->cmd == CMD_PROTECTION || b->cmd == CMD_JOBS)
			continue;
		scene_teardown(state);
		scene_setup(state);
		scene_press(&s, ":test1<Enter>/tset<Enter>");
		scene_pass(&s, 1, 0xf);
		assert_int_equal(s.app.rows.n, 0);
		scene_keys(&s, (const uint32_t[]){ b->key[0], 0 });
		if (has_touched_a_vm())
			fail_msg("%s has found the VM", b->name);
	}
}

static void
a_new_filter_replaces_the_old_one(void **state)
{
	(void)state;
	scene_press(&s, "/web<Enter>/mail<Enter>");
	assert_string_equal(s.app.ui.filter_text, "mail");
	scene_press(&s, "/ host:beta<Enter>");
	assert_string_equal(s.app.ui.filter_text, "mail host:beta");
	scene_press(&s, "/<Left>x<Enter>");
	assert_string_equal(s.app.ui.filter_text, "mail host:betxa");
	scene_press(&s, "/<Enter>");
	assert_string_equal(s.app.ui.filter_text, "mail host:betxa");
}

static void
marks_behind_the_filter_are_refused(void **state)
{
	static const char *const keys[] = { "d", "K", ":stop<Enter>",
		":protect<Enter>", ":unprotect --backup<Enter>" };

	(void)state;
	scene_press(&s, ":web1<Enter> :mail<Enter> /mail<Enter>");
	for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
		scene_press(&s, keys[i]);
		assert_int_equal(ui_context(&s.app.ui), CTX_HOME);
		assert_true(scene_shows(&s, "the filter hides 1 marked VM"));
	}
	scene_press(&s, "<Esc>d");
	assert_int_equal(s.app.ui.act.order.n, 2);
}

static void
marks_behind_a_tabs_filter_are_refused(void **state)
{
	static const char *const keys[] = { "r", ":stop<Enter>",
		":protect<Enter>", ":unprotect --backup<Enter>" };

	(void)state;
	scene_press(&s, ":web1<Enter> :mail<Enter> 9");
	scene_pass(&s, 1, 0xf);
	scene_press(&s, "/mail<Enter>");
	for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
		scene_press(&s, keys[i]);
		assert_int_equal(s.app.ui.act.stage, ACT_NONE);
		assert_true(scene_shows(&s, "the filter hides 1 marked VM"));
	}
	scene_press(&s, "<Esc>:stop<Enter>");
	assert_int_equal(s.app.ui.act.order.n, 2);
}

static void
the_wall_opens_and_closes(void **state)
{
	(void)state;
	scene_command(&s, "wall", "q quits");
	assert_true(scene_shows(&s, "alpha live"));
	scene_press(&s, "d");
	assert_int_equal(ui_context(&s.app.ui), CTX_WALL);
	scene_press(&s, "q");
	assert_int_equal(ui_context(&s.app.ui), CTX_HOME);
	assert_false(s.app.fx.quit);
}

static void
configured_keys_win_over_new_defaults(void **state)
{
	static const char *const own[][2] = { { "events-pane", "e" },
		{ "go-to-time", "b" }, { "tree", "@" }, { "sort", "^E" } };
	struct conf_errors errs = { 0 };

	(void)state;
	for (size_t i = 0; i < sizeof own / sizeof own[0]; i++) {
		struct conf_key *k = conf_add_key(&s.conf);

		x_replace(&k->action, own[i][0]);
		x_replace(&k->keys, own[i][1]);
	}
	keymap_check(&s.conf, &errs);
	assert_int_equal(errs.n, 0);
	keymap_free(&s.app.keys);
	keymap_init(&s.app.keys, &s.conf);
	assert_int_equal(keymap_find(&s.app.keys, CTX_HOME, 'e', false)->cmd,
	    CMD_EVENTS_PANE);
	assert_int_equal(keymap_find(&s.app.keys, CTX_HOME, 'b', false)->cmd,
	    CMD_GOTO);
}

static void
a_name_keeps_its_case(void **state)
{
	(void)state;
	scene_command(&s, "failover alpha", "alpha is up");
}

static void
the_steps_wait_behind_a_key(void **state)
{
	(void)state;
	scene_press(&s, ":test1<Enter>d");
	assert_false(scene_shows(&s, "xl shutdown"));
	scene_press(&s, "d");
	assert_true(scene_shows(&s, "xl shutdown"));
	scene_press(&s, "y");
	assert_non_null(s.app.fx.plan);
}

static void
numbers_in_names_are_sorted_as_numbers(void **state)
{
	(void)state;
	scene_dom(&s, ALPHA, 50, 50, "web10");
	scene_pass(&s, 1, 0xf);
	scene_press(&s, ":web2<Enter>j");
	assert_string_equal(scene_selected(&s), "web10");
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		SCENE_TEST(no_key_finds_a_vm_behind_a_mistyped_filter, &s),
		SCENE_TEST(a_new_filter_replaces_the_old_one, &s),
		SCENE_TEST(marks_behind_the_filter_are_refused, &s),
		SCENE_TEST(marks_behind_a_tabs_filter_are_refused, &s),
		SCENE_TEST(the_wall_opens_and_closes, &s),
		SCENE_TEST(configured_keys_win_over_new_defaults, &s),
		SCENE_TEST(a_name_keeps_its_case, &s),
		SCENE_TEST(the_steps_wait_behind_a_key, &s),
		SCENE_TEST(numbers_in_names_are_sorted_as_numbers, &s),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
