/* The engine runs no step that does harm for good, unless its plan may. */
#include <string.h>

#include "core/commands/task.h"
#include "tests/lib/jobrig.h"
#include "tests/lib/unit.h"

static void
make_plan(struct plan *p, const struct jobrig *g, enum taskstep_id id,
    bool is_expendable)
{
	struct task t;

	plan_init(p);
	task_init(&t, p, &g->w.conf, 0);
	task_step(&t, TASK_FINISH, id, "do it");
	if (is_expendable)
		task_mark_expendable(&t);
	task_add(p, &t, "a job");
}

static bool
is_refused(struct jobrig *g, const struct plan *p)
{
	uint64_t id = jobs_add(g->jobs, p, "alice", g->w.now, g->wall_ms);

	return jobrig_job(g, id)->state == JOB_REFUSED;
}

static void
test_each_step_needs_its_own_harm_allowed(void **state)
{
	struct jobrig *g = *state;
	struct plan p;

	for (enum taskstep_id id = 1; id < TASKSTEPS; id++) {
		const enum risk harm = tasksteps[id].harm;

		make_plan(&p, g, id, false);
		assert_int_equal(is_refused(g, &p), harm != RISK_NONE);
		p.risks.allowed = ~RISK_BIT(harm);
		assert_int_equal(is_refused(g, &p), harm != RISK_NONE);
		p.risks.allowed = RISK_BIT(harm);
		assert_false(is_refused(g, &p));
		plan_free(&p);
		make_plan(&p, g, id, true);
		assert_false(is_refused(g, &p));
		plan_free(&p);
	}
}

/* A name such as these is no proof, but it catches a careless NONE. */
static void
test_steps_that_sound_harmful_are(void **state)
{
	static const char *const words[] = { "remove", "delete", "destroy",
		"overwrite", "rollback", "forget", "prune", "purge", "wipe",
		"erase", "shrink" };

	(void)state;
	for (enum taskstep_id id = 1; id < TASKSTEPS; id++) {
		const struct taskstep *s = &tasksteps[id];

		for (size_t i = 0; i < sizeof words / sizeof *words; i++)
			if (s->harm == RISK_NONE &&
			    (strstr(s->name, words[i]) != NULL ||
				(s->tool != NULL &&
				    strstr(s->tool, "borg delete") != NULL)))
				fail_msg("the step %s has no harm", s->name);
	}
}

static void
test_a_declared_risk_must_be_accepted(void **state)
{
	struct jobrig *g = *state;
	struct plan p;

	for (enum risk kind = 1; kind < RISK_KINDS; kind++) {
		assert_non_null(risk_infos[kind].word);
		assert_true((risk_infos[kind].option == NULL) !=
		    (risk_infos[kind].instead == NULL));
		make_plan(&p, g, TASKSTEP_LIST, false);
		risks_add(&p.risks, kind, "it may hurt");
		p.risks.allowed = ~RISK_BIT(kind);
		assert_true(is_refused(g, &p));
		p.risks.allowed = RISK_BIT(kind);
		assert_false(is_refused(g, &p));
		plan_free(&p);
	}
}

static void
test_a_refused_job_does_nothing(void **state)
{
	struct jobrig *g = *state;
	struct plan p;

	make_plan(&p, g, TASKSTEP_REMOVE, false);
	assert_true(is_refused(g, &p));
	jobrig_pass(g, 3000);
	assert_null(strstr(jobrig_said(g), "write"));
	assert_string_equal(g->run, "");
	plan_free(&p);
}

/* The jobs in a journal of 0.5.0 have no marks. */
static void
test_an_adopted_job_goes_on(void **state)
{
	struct jobrig *g = *state;
	struct plan p;

	make_plan(&p, g, TASKSTEP_REMOVE, false);
	jobs_adopt(g->jobs, job_new("old-1", &p, "alice", g->wall_ms), g->w.now,
	    g->wall_ms);
	jobrig_pass(g, 3000);
	assert_string_not_equal(g->run, "");
	plan_free(&p);
}

static void
test_risks_follow_the_steps_but_consent_does_not(void **state)
{
	struct jobrig *g = *state;
	struct plan whole, part;
	struct task t;

	plan_init(&whole);
	plan_init(&part);
	task_init(&t, &part, &g->w.conf, 0);
	task_step(&t, TASK_FINISH, TASKSTEP_ROLLBACK, "roll back");
	risks_add(&t.risks, RISK_LOSS, "%s goes", "xvda");
	risks_add(&t.risks, RISK_LOSS, "%s goes", "xvdb");
	risks_add(&t.risks, RISK_LOSS, "%s goes", "xvda");
	task_add(&part, &t, "a job");
	part.risks.allowed = RISK_BIT(RISK_LOSS);
	plan_append(&whole, &part);
	assert_string_equal(whole.risks.why[RISK_LOSS],
	    "xvda goes\nxvdb goes\n");
	assert_int_equal(risks_open(&whole.risks), RISK_BIT(RISK_LOSS));
	plan_free(&part);
	plan_free(&whole);
}

#define RIGGED(test)                                                           \
	cmocka_unit_test_setup_teardown(test, jobrig_setup, jobrig_teardown)

int
main(void)
{
	const struct CMUnitTest tests[] = {
		RIGGED(test_each_step_needs_its_own_harm_allowed),
		cmocka_unit_test(test_steps_that_sound_harmful_are),
		RIGGED(test_a_declared_risk_must_be_accepted),
		RIGGED(test_a_refused_job_does_nothing),
		RIGGED(test_an_adopted_job_goes_on),
		RIGGED(test_risks_follow_the_steps_but_consent_does_not),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
