/* Remedies are valid commands, and the console asks before it applies one. */
#include "core/model/dryrun.h"
#include "tests/lib/unit.h"

#include <ctype.h>
#include <string.h>

#include "core/protect/gap.h"
#include "tests/lib/scene.h"
#include "tui/call/remedycall.h"

static struct scene s;

static struct remedy
remedy_for(enum remedy_id id, const char *vm)
{
	return (struct remedy){ id,
		model_vm_alike(s.model, 0, &(struct uuid){ { 0 } }, vm),
		model_host(s.model, BETA), "snap.old..root" };
}

static void
every_remedy_is_a_command(void **state)
{
	(void)state;
	for (enum remedy_id id = REMEDY_NONE + 1; id < REMEDY_IDS; id++) {
		const struct remedy r = remedy_for(id, "web1");
		bool is_manual = remedy_infos[id].kind == REMEDY_IS_MANUAL;
		char line[REMEDY_TEXT];
		struct verb_call call;
		struct err err;

		assert_string_not_equal(remedy_text(line, &r, ":", s.model),
		    "");
		remedy_command(line, &r, s.model);
		if (is_manual &&
		    (line[0] == '\0' || strstr(line, "--help") != NULL))
			continue;
		if (remedycall_read(&call, s.app.nouns, line, &err) != 0 ||
		    verb_call_operands(&call, &err) != 0)
			fail_msg("%s: %s", line, err.msg);
		verb_call_free(&call);
	}
}

/* Such as ADDRESS, which the operator must replace. */
static bool
has_placeholder(const char *words)
{
	for (const char *at = words; (at = strchr(at, ' ')) != NULL; at++)
		if (isupper((unsigned char)at[1]))
			return true;
	return false;
}

/* A planner may refuse a remedy in this cluster's state, but not its form. */
static void
no_remedy_lacks_an_option(void **state)
{
	(void)state;
	for (enum remedy_id id = REMEDY_NONE + 1; id < REMEDY_IDS; id++) {
		const struct remedy r = remedy_for(id, "web1");
		const char *words = remedy_infos[id].words;
		char line[REMEDY_TEXT];
		struct err err;

		if (words[0] == '\0' || has_placeholder(words) ||
		    strstr(words, "--help") != NULL ||
		    strstr(words, "%I") != NULL)
			continue;
		remedy_command(line, &r, s.model);
		if (remedycall_check(s.app.nouns, line, s.model, &err) != 0 &&
		    err.kind == ERR_USAGE)
			fail_msg("%s: %s", line, err.msg);
	}
}

static void
every_gap_has_its_words(void **state)
{
	(void)state;
	for (enum gap_kind k = GAP_NONE + 1; k < GAP_KINDS; k++) {
		assert_in_range(strlen(gap_infos[k].word), 1, 11);
		assert_string_not_equal(gap_infos[k].sentence, "");
		for (enum gap_kind other = 0; other < k; other++)
			assert_string_not_equal(gap_infos[k].name,
			    gap_infos[other].name);
	}
}

static void
pause_vm(const char *name)
{
	scene_dom(&s, ALPHA, 90, 900, name)->flags = DOM_PAUSED;
	scene_pass(&s, 30, 0xf);
}

static void
a_name_stays_one_operand(void **state)
{
	static const char *const names[] = { "it's $(a) --yes %H", "--all" };

	(void)state;
	for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
		char line[REMEDY_TEXT];
		struct verb_call call;
		struct remedy r;

		pause_vm(names[i]);
		r = remedy_for(REMEDY_UNPAUSE, names[i]);
		remedy_command(line, &r, s.model);
		assert_int_equal(remedycall_read(&call, s.app.nouns, line,
				     NULL),
		    0);
		assert_ptr_equal(verb_call_vm(&call, s.model, NULL), r.vm);
		assert_int_equal(call.options.n, 0);
		verb_call_free(&call);
		scene_drop(&s, ALPHA, names[i]);
	}
}

static void
the_planner_vets_a_command(void **state)
{
	struct err err;

	(void)state;
	assert_int_equal(remedycall_check(s.app.nouns, "kill web2", s.model,
			     &err),
	    0);
	s.conf.clusters[0].read_only = true;
	assert_int_equal(remedycall_check(s.app.nouns, "kill web2", s.model,
			     &err),
	    -1);
	assert_non_null(strstr(err.msg, "read"));
}

static void
a_failback_needs_a_vm_to_move(void **state)
{
	struct err err;

	(void)state;
	assert_int_equal(remedycall_check(s.app.nouns, "failback alpha",
			     s.model, &err),
	    -1);
	assert_string_equal(err.msg, "no VM would move back");
	model_maintain(s.model,
	    &(struct maintenance_record){ s.conf.clusters[0].name, "beta",
		"web2", .was = "beta", .now = "alpha", .since_ms = 1 });
	assert_int_equal(remedycall_check(s.app.nouns, "failback beta", s.model,
			     &err),
	    0);
}

static int
refuse(const char *line, const struct model *m, struct err *err)
{
	(void)line;
	(void)m;
	return err_set(err, ERR_REFUSED, "no way");
}

static void
a_long_list_is_checked_to_its_end(void **state)
{
	const struct remedy slow = remedy_for(REMEDY_SCHEDULE, "web1");
	const struct remedy quick = remedy_for(REMEDY_BACK_UP, "web1");
	struct remedy_checks checks = { { 0 } };
	char text[REMEDY_TEXT];

	(void)state;
	dryrun_install(s.model, refuse);
	for (int row = 0; row < 10000; row++)
		assert_string_not_equal(remedy_row_obstacle(text, &quick,
					    &checks, s.model),
		    "");
	for (int row = 0; row < 100; row++)
		assert_string_not_equal(remedy_row_obstacle(text, &slow,
					    &checks, s.model),
		    "");
}

static void
a_long_error_keeps_its_command(void **state)
{
	struct err err;

	(void)state;
	remedy_refuse(&err, remedy_for(REMEDY_REPAIR, "web1"), s.model,
	    "%900s;", "why");
	assert_non_null(strstr(err.msg, " run xendeck repair web1"));
}

static void
enter_in_the_status_asks_even_if_it_is_harmless(void **state)
{
	(void)state;
	pause_vm("idle");
	scene_press(&s, ":status<Enter>/paused<Enter><Enter>");
	assert_int_equal(s.app.ui.act.stage, ACT_ASK);
	assert_int_equal(s.app.ui.act.order.action.kind, ACTION_UNPAUSE);
	assert_null(s.app.fx.plan);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		SCENE_TEST(every_remedy_is_a_command, &s),
		SCENE_TEST(no_remedy_lacks_an_option, &s),
		SCENE_TEST(every_gap_has_its_words, &s),
		SCENE_TEST(a_name_stays_one_operand, &s),
		SCENE_TEST(the_planner_vets_a_command, &s),
		SCENE_TEST(a_failback_needs_a_vm_to_move, &s),
		SCENE_TEST(a_long_list_is_checked_to_its_end, &s),
		SCENE_TEST(a_long_error_keeps_its_command, &s),
		SCENE_TEST(enter_in_the_status_asks_even_if_it_is_harmless, &s),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
