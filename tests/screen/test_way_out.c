/* A refusal that names a remedy offers it. */
#include "tests/lib/unit.h"

#include <string.h>

#include "core/jobs/jobs.h"
#include "core/model/inventory.h"
#include "tests/lib/scene_look.h"
#include "tui/call/way_out.h"
#include "tui/console/app_cmd.h"

static struct scene s;

#define LISTED                                                                 \
	"alpha\tlisted\nbeta\tlisted\ngamma\tlisted\ndelta\tlisted\n\tlisted"  \
	"\n"
#define SHOWS(text) assert_true(scene_shows(&s, text))

static void
refusals_are_read(void **state)
{
	static const struct {
		const char *refusal;
		enum way_out_kind kind;
		const char *text;
	} cases[] = {
		{ "a runs; shut it down first: xendeck stop a", WAY_OUT_FIRST,
		    "stop a" },
		{ "a has a replica. First run: xendeck replica delete a --on "
		  "b.",
		    WAY_OUT_FIRST, "replica delete a --on b" },
		{ "to start it, run: xendeck start a.b, or wait",
		    WAY_OUT_INSTEAD, "start a.b" },
		{ "Run `xendeck ha enable` to get that", WAY_OUT_INSTEAD,
		    "ha enable" },
		{ "first: xendeck stop 'it'\\''s, b'; then go on",
		    WAY_OUT_INSTEAD, "stop 'it'\\''s, b'" },
		{ "run: xendeck notify add --mail ADDRESS", WAY_OUT_DRAFT,
		    "notify add --mail ADDRESS" },
		{ "--stop: a is running", WAY_OUT_OPTION, "--stop" },
		{ "a is running. Add --stop.", WAY_OUT_OPTION, "--stop" },
		{ "add --with-disks", .kind = WAY_OUT_NONE },
		{ "add --yes", .kind = WAY_OUT_NONE },
		{ "run: xendeck delete a --yes", .kind = WAY_OUT_NONE },
		{ "run: xendeck failover b --confirm-down b",
		    .kind = WAY_OUT_NONE },
		{ "run: xendeck init", .kind = WAY_OUT_NONE },
		{ "run: xendeck stop 'cut sh", .kind = WAY_OUT_NONE },
		{ "b: xendeck runs there, and xendeck update would end it",
		    .kind = WAY_OUT_NONE },
		{ "a is lost\nb runs; first: xendeck stop b",
		    .kind = WAY_OUT_NONE },
	};
	const struct verb *v = noun_command(s.app.nouns, "snapshot rollback");

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct way_out way;

		way_out_find(&way, cases[i].refusal, v, s.app.nouns);
		if (way.kind != cases[i].kind)
			fail_msg("%s: kind %d", cases[i].refusal, way.kind);
		if (way.kind != WAY_OUT_NONE)
			assert_string_equal(way.text, cases[i].text);
	}
}

static void
refuse_to_delete(void)
{
	scene_define_all(&s);
	scene_pass(&s, 2, 0xf);
	inventory_read(s.model, LISTED, strlen(LISTED));
	scene_press(&s, ":delete web1<Enter>");
	SHOWS("Enter previews \"stop web1\"");
	scene_press(&s, "<Enter>");
	assert_null(s.app.fx.plan);
	assert_int_equal(s.app.ui.act.stage, ACT_CONFIRM);
	assert_int_equal(s.app.ui.act.order.action.kind, ACTION_SHUTDOWN);
}

/* As the console does it. */
static void
begin_job(void)
{
	assert_non_null(s.app.fx.plan);
	s.app.jobs = s.jobs = jobs_new(&s.conf, "7f3a2c91");
	s.app.ui.act.job =
	    jobs_add(s.jobs, s.app.fx.plan, "anna", s.now, s.wall_ms);
	s.app.fx.plan = NULL;
}

static void
end_job(void)
{
	struct mono next = MONO_NEVER;
	struct job_effect e;

	jobs_cancel(s.jobs, s.app.ui.act.job);
	for (int i = 0; i < 4; i++) {
		jobs_turn(s.jobs, s.model, s.now, s.wall_ms, &next);
		while (jobs_take(s.jobs, &e))
			if (e.type == JOB_WRITE)
				jobs_written(s.jobs, e.seq, NULL, s.now);
	}
	assert_true(app_action_follow(&s.app));
	assert_int_equal(s.app.fx.inventory.parts, WANT_POOLS);
	assert_true(app_action_follow(&s.app));
}

static void
deleting_waits_for_the_stop_and_then_asks(void **state)
{
	(void)state;
	refuse_to_delete();
	scene_press(&s, "web1<Enter>");
	begin_job();
	scene_press(&s, "yweb1<Enter>");
	assert_null(s.app.fx.plan);
	SHOWS("Waiting for the end of \"stop web1\"");
	scene_drop(&s, ALPHA, "web1");
	scene_pass(&s, 2, 0xf);
	end_job();
	assert_null(s.app.fx.plan);
	assert_string_equal(s.app.ui.act.call.verb->name, "delete");
	SHOWS("Type web1 to confirm");
}

static void
a_remedy_that_did_nothing_is_refused_again(void **state)
{
	(void)state;
	refuse_to_delete();
	scene_press(&s, "web1<Enter>");
	begin_job();
	end_job();
	SHOWS("web1 is running on alpha");
	scene_press(&s, "<Esc>");
	SHOWS("Nothing else was done");
}

static void
esc_forgets_the_refused_command(void **state)
{
	(void)state;
	refuse_to_delete();
	scene_press(&s, "<Esc>:stop web1<Enter>web1<Enter>");
	assert_non_null(s.app.fx.plan);
	assert_int_equal(s.app.ui.act.stage, ACT_NONE);
	refuse_to_delete();
	scene_press(&s, "web1<Enter>");
	begin_job();
	scene_press(&s, "<Esc>");
	SHOWS("\"stop web1\" continues");
	assert_int_equal(s.app.ui.act.stage, ACT_NONE);
}

/* Typed by hand, it would run without a question. */
static void
a_paused_vm_is_offered_unpause(void **state)
{
	static const char *const keys[] = { "d", "R", "m<Enter>" };

	(void)state;
	scene_find(&s, ALPHA, "web1")->flags = DOM_PAUSED;
	scene_pass(&s, 30, 0xf);
	for (size_t i = 0; i < sizeof keys / sizeof *keys; i++) {
		scene_press(&s, "<Esc>:web1<Enter>");
		scene_press(&s, keys[i]);
		SHOWS("Enter previews \"unpause web1\"");
		scene_press(&s, "<Enter>");
		assert_null(s.app.fx.plan);
		assert_int_equal(s.app.ui.act.order.action.kind,
		    ACTION_UNPAUSE);
	}
}

static int
plan_fussy(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	(void)out;
	(void)m;
	return err_set(err, ERR_REFUSED, "%s; add --more",
	    verb_call_flag(call, "--more") ? "still too little" : "too little");
}

static void
a_flag_is_offered_once(void **state)
{
	static const struct verb_option options[] = {
		{ "--more", .help = "more" }, { .name = NULL }
	};
	static const struct verb fussy = { .name = "fussy",
		.help = "refuse",
		.options = options,
		.plan = plan_fussy };
	static const struct verb *const commands[] = { &fussy, NULL };
	static const struct noun noun = { .commands = commands };
	static const struct noun *const table[] = { &noun, NULL };

	(void)state;
	s.app.nouns = table;
	scene_press(&s, ":fussy<Enter>");
	SHOWS("Enter adds --more");
	scene_press(&s, "<Enter>");
	SHOWS("still too little");
	assert_false(scene_shows(&s, "Enter adds"));
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		SCENE_TEST(refusals_are_read, &s),
		SCENE_TEST(deleting_waits_for_the_stop_and_then_asks, &s),
		SCENE_TEST(a_remedy_that_did_nothing_is_refused_again, &s),
		SCENE_TEST(esc_forgets_the_refused_command, &s),
		SCENE_TEST(a_paused_vm_is_offered_unpause, &s),
		SCENE_TEST(a_flag_is_offered_once, &s),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
