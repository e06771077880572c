/* After --dry-run on the : line, no answer makes any command of the table act.
 */
#include "tests/lib/unit.h"

#include <stdio.h>
#include <string.h>

#include "tests/lib/scene.h"
#include "tests/lib/scene_look.h"

static struct scene s;

/* An order that waits for the hosts must still know that it is a dry run. */
static bool
could_act(void)
{
	const struct app *a = &s.app;

	return a->fx.plan != NULL || a->fx.maintain || a->fx.lend != NULL ||
	    (a->fx.edit && !a->editing.dry) ||
	    (a->fx.report != NULL && strstr(a->report, "--dry-run") == NULL) ||
	    (a->ui.act.stage != ACT_NONE && !a->ui.act.dry);
}

static bool
acts_after(const char *command, const char *options)
{
	char line[LINEEDIT_MAX];
	bool acts = false;

	scene_press(&s, "<Esc><Esc><Esc><Esc>:web1<Enter>");
	snprintf(line, sizeof line, ":%.*s %s", (int)strcspn(command, "\n"),
	    command, options);
	scene_type(&s, line);
	for (int i = 0; i < 3 && !acts; i++) {
		s.app.fx = (struct effects){ .quit = false };
		scene_press(&s, "<Enter>");
		acts = could_act();
	}
	return acts;
}

static void
check(const char *command)
{
	if (acts_after(command, "--dry-run") ||
	    acts_after(command, "--dry-run -y"))
		fail_msg("acts despite --dry-run: %s", command);
}

static void
no_command_acts(void **state)
{
	size_t acting = 0;

	(void)state;
	scene_free(&s);
	scene_init_demo(&s);
	FOR_EACH_VERB (v, s.app.nouns) {
		if (!verb_is_public(v))
			continue;
		check(v->name);
		for (const char *e = v->examples; e != NULL;
		     e = strchr(e, '\n')) {
			e += *e == '\n';
			check(e);
			acting += acts_after(e, "");
		}
	}
	assert_in_range(acting, 100, SIZE_MAX);
}

static void
plans_act_only_without_it(void **state)
{
	static const char *const commands[] = { "maintenance habicht on",
		"evacuate habicht", "reboot" };

	(void)state;
	scene_free(&s);
	scene_init_demo(&s);
	for (size_t i = 0; i < sizeof commands / sizeof *commands; i++) {
		if (!acts_after(commands[i], ""))
			fail_msg("%s: %s", commands[i], s.app.ui.msg);
		check(commands[i]);
	}
}

/* Else its refusal of a plain copy would have no way on. */
static void
a_move_of_disks_can_accept_its_risk(void **state)
{
	(void)state;
	FOR_EACH_VERB (v, s.app.nouns)
		if (verb_has_option(v, "--with-disks") &&
		    verb_has_option(v, "--yes") &&
		    !verb_has_option(v, "--no-encrypt"))
			fail_msg("%s lacks --no-encrypt", v->name);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		SCENE_TEST(no_command_acts, &s),
		SCENE_TEST(plans_act_only_without_it, &s),
		SCENE_TEST(a_move_of_disks_can_accept_its_risk, &s),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
