/* Screens that show the same fact must use the same word and the same scale. */
#include <stdio.h>
#include <string.h>

#include "tests/lib/scene_failure.h"
#include "tests/lib/scene_look.h"
#include "tests/lib/unit.h"
#include "tui/term/text.h"

#define SHOWS(text) assert_true(scene_shows(&s, text))
#define LACKS(text) assert_false(scene_shows(&s, text))

static struct scene s;

static void
vms_are_down_only_once_their_host_is_proven_off(void **state)
{
	(void)state;
	app_resize(&s.app, 120, 40);
	scene_link(&s, BETA, LINK_DOWN, "no route to host", NULL);
	scene_pass(&s, 35, SCENE_SURVIVORS);
	SHOWS("run? ");
	scene_fail(&s);
	scene_pass(&s, 100, SCENE_SURVIVORS);
	LACKS("run? ");
	SHOWS("is DOWN");
	LACKS("mail is down");
	scene_press(&s, ":mail<Enter><Enter>");
	SHOWS("beta is off");
	LACKS("may or may not be running");
}

static void
a_requested_stop_is_stopped(void **state)
{
	(void)state;
	scene_notice(&s, NOTICE_STOPPED, "web1", NOTICE_BY_OPERATOR);
	scene_drop(&s, ALPHA, "web1");
	scene_pass(&s, 1, 0xf);
	SHOWS("web1: stopped on alpha");
	LACKS("gone");
	scene_drop(&s, ALPHA, "web2");
	scene_pass(&s, 1, 0xf);
	SHOWS("web2: is gone from alpha");
}

static void
the_header_shows_maintenance(void **state)
{
	(void)state;
	LACKS("maint");
	scene_define_all(&s);
	scene_pass(&s, 2, 0xf);
	scene_press(&s, ":maintenance alpha on<Enter><Enter>prod<Enter>1");
	for (int w = SCREEN_MIN_W; w <= 200; w++) {
		app_resize(&s.app, w, 24);
		assert_true(scene_shows(&s, "1 in maintenance") ||
		    scene_shows(&s, "1 maint"));
	}
}

static void
a_plan_counts_memory_as_the_tree_does(void **state)
{
	char all[TEXT_MAX], want[2 * TEXT_MAX];

	(void)state;
	app_resize(&s.app, 120, 40);
	scene_define_all(&s);
	scene_pass(&s, 2, 0xf);
	text_kib(all, model_host(s.model, ALPHA)->facts.mem_kb);
	snprintf(want, sizeof want, "/%s │", all);
	scene_command(&s, "plan evacuate alpha", want);
	LACKS(" 0M/");
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		SCENE_TEST(vms_are_down_only_once_their_host_is_proven_off, &s),
		SCENE_TEST(a_requested_stop_is_stopped, &s),
		SCENE_TEST(the_header_shows_maintenance, &s),
		SCENE_TEST(a_plan_counts_memory_as_the_tree_does, &s),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
