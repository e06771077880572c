/* A failover's plan for each state in which a lost host can leave a migration.
 * h0 is lost, and h1 and h2 answer. */
#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/ha/failover.h"
#include "core/ha/heldvm.h"
#include "core/ha/survivor.h"
#include "core/model/hostoff.h"
#include "core/model/notice.h"
#include "tests/lib/unit.h"
#include "tests/lib/world.h"

enum { RUNS = DOM_BLOCKED, PAUSED = DOM_PAUSED, SUSPENDED = DOM_SHUTDOWN };

struct domain {
	const char *name; /* NULL: none */
	unsigned flags;
};

static struct world w;

static void
put(uint32_t host, struct domain d)
{
	world_def(&w, host, "db");
	if (d.name != NULL) {
		struct obs_dom *dom = world_dom(&w, host, 5 + host, 1, d.name);

		dom->flags = d.flags;
		dom->reason =
		    d.flags == SUSPENDED ? REASON_SUSPEND : dom->reason;
	}
	world_send(&w, host);
}

static void
lose_h0(struct domain lost, struct domain left, struct domain third)
{
	world_init(&w, 1, 3);
	w.wall_ms = 1000000;
	put(0, lost);
	put(1, left);
	put(2, third);
	w.wall_ms += 1000;
	world_link(&w, 0, LINK_DOWN, "no route");
	world_pass(&w, 100);
}

static void
prove_off(const char *how)
{
	const struct notice n = notice_now(w.model, NOTICE_DOWN, 0, "h0", how);

	notice_apply(w.model, &n);
	world_pass(&w, 100);
}

static const struct vm *
db(void)
{
	return model_find_vm(w.model, 0, &(struct uuid){ { 0 } }, "db");
}

static const char *
ops_of(const struct plan *p)
{
	static char text[200];
	size_t n = 0;

	text[0] = '\0';
	for (size_t i = 0; i < p->n; i++)
		n += (size_t)snprintf(text + n, sizeof text - n, "%s%s",
		    i > 0 ? " " : "", request_op_name(p->steps[i].req.op));
	return text;
}

/* The steps of `failover h0 --confirm-down h0`. */
static const char *
fail_over(const struct jobs *jobs)
{
	const enum proof proofs[] = { PROOF_CONFIRMED, PROOF_NEEDLESS,
		PROOF_NEEDLESS };
	struct replan r = { .failover = true };
	const char *ops;
	struct goal goal;
	struct plan p;

	plan_init(&p);
	assert_int_equal(goal_parse(&goal, (const char *[]){ "down", "h0" }, 2,
			     NULL),
	    0);
	assert_int_equal(replan_begin(&r, &goal, NULL, w.model, NULL), 0);
	heldvm_spare(&r.fleet, jobs, NULL, w.model);
	replan_solve(&r);
	assert_int_equal(failover_plan(&p, &r, proofs, w.model, NULL, NULL), 0);
	assert_int_equal(failover_leaves_work(&r), jobs != NULL);
	/* Nothing is touched without the proof. */
	for (size_t i = 1; i < p.n; i++)
		assert_true(p.steps[i].nafter > 0);
	ops = ops_of(&p);
	plan_free(&p);
	replan_free(&r);
	return ops;
}

static void
each_state_has_its_cure(void **state)
{
	static const char restart[] = "fence destroy start release";
	static const struct {
		struct domain lost, left, third;
		const char *ops;
	} rows[] = {
		/* The source is lost. */
		{ { "db", RUNS }, { "db--incoming", PAUSED }, { 0 }, restart },
		{ { "db", SUSPENDED }, { "db--incoming", PAUSED }, { 0 },
		    restart },
		{ { "db--migratedaway", SUSPENDED }, { "db--incoming", PAUSED },
		    { 0 }, restart },
		{ { "db--migratedaway", SUSPENDED }, { "db", PAUSED }, { 0 },
		    "fence unpause" },
		{ { "db", RUNS }, { "db", PAUSED }, { 0 }, "fence unpause" },
		{ { "db--migratedaway", SUSPENDED }, { "db", RUNS }, { 0 },
		    "fence" },
		/* The target is lost. */
		{ { "db--incoming", PAUSED }, { "db", RUNS }, { 0 }, "fence" },
		{ { "db--incoming", PAUSED }, { "db", SUSPENDED }, { 0 },
		    "fence probe resume" },
		{ { "db", PAUSED }, { "db--migratedaway", SUSPENDED }, { 0 },
		    restart },
		/* The lost host had no part in it. */
		{ { 0 }, { "db", PAUSED }, { 0 }, "fence" },
		{ { 0 }, { "db", SUSPENDED }, { 0 }, "fence" },
		{ { 0 }, { "db--incoming", PAUSED }, { "db", RUNS }, "fence" },
		/* Somebody has let the half-received domain run. */
		{ { "db", RUNS }, { "db--incoming", RUNS }, { 0 }, "fence" },
	};

	(void)state;
	for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
		lose_h0(rows[i].lost, rows[i].left, rows[i].third);
		if (strcmp(fail_over(NULL), rows[i].ops) != 0)
			fail_msg("row %zu: %s", i, fail_over(NULL));
		world_free(&w);
	}
}

static void
a_guest_that_was_paused_on_purpose_stays_so(void **state)
{
	(void)state;
	lose_h0((struct domain){ "db", RUNS }, (struct domain){ "db", RUNS },
	    (struct domain){ 0 });
	world_undom(&w, 1, 6);
	put(1, (struct domain){ "db", PAUSED });
	assert_string_equal(fail_over(NULL), "fence");
	world_free(&w);
}

static void
a_held_vm_waits_for_the_next_failover(void **state)
{
	struct jobs *jobs;
	struct request r;
	struct plan p;

	(void)state;
	lose_h0((struct domain){ "db", RUNS },
	    (struct domain){ "db--incoming", PAUSED }, (struct domain){ 0 });
	jobs = jobs_new(&w.conf, "key");
	plan_init(&p);
	request_init(&r, REQ_MIGRATE);
	r.host = 0;
	r.to = 1;
	r.name = x_strdup("db");
	plan_add(&p, &r, NULL);
	jobs_add(jobs, &p, "root", w.now, w.wall_ms);
	assert_string_equal(fail_over(jobs), "fence");
	plan_free(&p);
	jobs_free(jobs);
	world_free(&w);
}

/* Whether the command is planned, as the shell and the console do it. */
static bool
is_planned(enum action_kind kind)
{
	struct action a;
	struct plan p;
	bool planned;

	plan_init(&p);
	action_init(&a, kind, db()->id);
	survivor_prepare(&p, &a, 1, w.model);
	planned = action_plan(&p, &a, w.model, NULL) == 0;
	plan_free(&p);
	return planned;
}

static void
a_confirmation_counts_until_a_sign_of_life(void **state)
{
	static const enum action_kind kinds[] = { ACTION_UNPAUSE, ACTION_REPAIR,
		ACTION_START };

	(void)state;
	for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
		lose_h0((struct domain){ "db--migratedaway", SUSPENDED },
		    (struct domain){ "db", PAUSED }, (struct domain){ 0 });
		w.conf.hosts[0].transport = TRANSPORT_SIM;
		assert_false(is_planned(kinds[i]));
		prove_off(NOTICE_CONFIRMED);
		assert_true(is_planned(kinds[i]));

		w.wall_ms += 1000;
		world_send(&w, 0);
		world_link(&w, 0, LINK_DOWN, "no route");
		world_pass(&w, 100);
		assert_false(hostoff_is(w.model, model_host(w.model, 0)));
		assert_false(is_planned(kinds[i]));
		world_free(&w);
	}
}

static void
an_old_confirmation_counts_only_under_guard(void **state)
{
	struct notice guard;

	(void)state;
	lose_h0((struct domain){ "db--migratedaway", SUSPENDED },
	    (struct domain){ "db", PAUSED }, (struct domain){ 0 });
	w.conf.hosts[0].transport = TRANSPORT_SIM;
	prove_off(NOTICE_CONFIRMED);
	w.wall_ms += INT64_C(2) * 60 * 60 * 1000;
	world_pass(&w, 100);
	assert_true(survivor_can_restart(w.model, 0));
	assert_false(is_planned(ACTION_START));

	guard = notice_now(w.model, NOTICE_GUARD, 0, "", "");
	notice_apply(w.model, &guard);
	assert_true(is_planned(ACTION_START));
	world_free(&w);
}

static void
an_arrived_guest_is_free_once_its_source_is_off(void **state)
{
	static const char *const proofs[] = { NOTICE_OFF, NOTICE_CONFIRMED };

	(void)state;
	for (size_t i = 0; i < 2; i++) {
		lose_h0((struct domain){ "db--migratedaway", SUSPENDED },
		    (struct domain){ "db", RUNS }, (struct domain){ 0 });
		assert_false(is_planned(ACTION_PAUSE) &&
		    is_planned(ACTION_SHUTDOWN));
		prove_off(proofs[i]);
		assert_int_equal(db()->state, VM_RUNNING);
		assert_true(is_planned(ACTION_SHUTDOWN));
		world_free(&w);
	}
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_state_has_its_cure),
		cmocka_unit_test(a_guest_that_was_paused_on_purpose_stays_so),
		cmocka_unit_test(a_held_vm_waits_for_the_next_failover),
		cmocka_unit_test(a_confirmation_counts_until_a_sign_of_life),
		cmocka_unit_test(an_old_confirmation_counts_only_under_guard),
		cmocka_unit_test(
		    an_arrived_guest_is_free_once_its_source_is_off),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
