/* Whether guard fails a guest over to its replica, and what its verdict says,
 * by its definition and the operator's answer about domain controllers. */
#include <stdio.h>
#include <string.h>

#include "core/actions/action.h"
#include "core/guard/guard_priv.h"
#include "core/planner/prospect.h"
#include "core/pools/keep.h"
#include "core/protect/verdict.h"
#include "core/safety/controller_risk.h"
#include "tests/lib/site.h"
#include "tests/lib/unit.h"

#define DISK "/dev/vg0/db-root,raw,xvda,w"

static const char description[] =
    "cluster c0 h0 h1 ; on_host_down = \"auto\";\n"
    "conf vms = ( { match = \"db\"; domain_controller = \"%s\"; } ); "
    "replicas = ( { match = \"db\"; to = \"h1\"; max_loss = \"1 h\"; } );\n"
    "h0 vm db " DISK " ; %s\n"
    "h0 runs db\n"
    "h0 record db current generation=1~0000000a peer=h1|this-boot "
    "disk=/dev/vg0/db-root\n"
    "h1 record db replica generation=1~0000000a source=h0 label=db "
    "disk=/dev/vg0/db-root mark=20260131T115900Z time=1769860740000 "
    "def-path=/etc/xen/db.cfg ; " DISK "\n";

static void
ignore(void *arg, const struct notice *n)
{
	(void)arg;
	(void)n;
}

static bool
fails_over(struct site *s)
{
	const char *const words[] = { goal_infos[REORG_DOWN].word, "h0" };
	struct jobs *jobs = jobs_new(&s->conf, "key");
	struct goal goal = { .names = NULL };
	struct replan r = { 0 };
	struct probes probes;
	struct guard *g;
	bool starts;

	probes_init(&probes);
	g = guard_new(0,
	    &(struct guard_io){ s->model, jobs, &probes, .notice = ignore });
	g->now = model_now(s->model);
	assert_int_equal(goal_parse(&goal, words, 2, NULL), 0);
	assert_int_equal(guard_prepare(g, &r, &goal, NULL), 0);
	replan_solve(&r);
	starts = r.reorg.n > 0;
	replan_free(&r);
	goal_free(&goal);
	guard_free(g);
	jobs_free(jobs);
	probes_free(&probes);
	return starts;
}

static void
only_the_answer_no_lets_a_windows_go_back(void **state)
{
	static const struct {
		const char *answer, *setting;
		enum gap_kind gap;
		enum gap_level level;
	} cases[] = {
		{ "auto", "vcpus = 1", .gap = GAP_NONE },
		{ "auto", "viridian = 0", .gap = GAP_NONE },
		{ "no", "viridian = 1", .gap = GAP_NONE },
		{ "auto", "viridian = 1", GAP_UNANSWERED, GAP_IS_PROBLEM },
		{ "auto", "viridian = [ 'base' ]", GAP_UNANSWERED,
		    GAP_IS_PROBLEM },
		{ "auto", "ms_vm_genid = 'generate'", GAP_UNANSWERED,
		    GAP_IS_PROBLEM },
		{ "yes", "viridian = 1", GAP_CONTROLLER, GAP_IS_UNASKED },
		{ "yes", "vcpus = 1", GAP_CONTROLLER, GAP_IS_UNASKED },
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		char text[sizeof description + 100];
		struct verdict_refuge refuge;
		struct site s;
		struct gap g;

		snprintf(text, sizeof text, description, cases[i].answer,
		    cases[i].setting);
		site_build(&s, text);
		notice_follow(s.model);
		prospects_note_now(s.model);
		assert_int_equal(fails_over(&s), cases[i].gap == GAP_NONE);
		verdict_failover(&g, &refuge, s.model, site_vm(&s, "db"));
		if (cases[i].gap == GAP_NONE) {
			assert_true(g.kind != GAP_UNANSWERED &&
			    g.kind != GAP_CONTROLLER);
		} else {
			assert_int_equal(g.kind, cases[i].gap);
			assert_int_equal(g.level, cases[i].level);
			assert_int_equal(refuge.way, FAILOVER_MANUAL);
		}
		site_free(&s);
	}
}

static void
a_forced_side_of_a_mirror_may_be_older(void **state)
{
	char text[sizeof description + 100];
	struct site s;
	struct plan p;
	struct task t;

	(void)state;
	snprintf(text, sizeof text, description, "yes", "viridian = 1");
	strcat(text, "h0 is off\n");
	site_build(&s, text);
	plan_init(&p);
	task_init(&t, &p, &s.conf, site_host(&s, "h1"));
	STEP_PUT(&t.args, .vm = "db", .disks = ONE_TEXT("/dev/drbd0"));
	keep_add_force(&t, site_vm(&s, "db"));
	task_add(&p, &t, "choose");
	controller_risk_of_steps(&p, s.model);
	assert_int_equal(risks_open(&p.risks), RISK_BIT(RISK_CONTROLLER));
	plan_free(&p);
	site_free(&s);
}

static void
a_start_on_outdated_disks_goes_back(void **state)
{
	struct action a;
	struct site s;
	struct plan p;

	(void)state;
	site_build(&s,
	    "h0,h1 vm db " DISK " ; viridian = 1\n"
	    "h0 record db current generation=2~0000000b "
	    "disk=/dev/vg0/db-root\n"
	    "h1 record db outdated generation=1~0000000a successor=h0 "
	    "disk=/dev/vg0/db-root\n");
	plan_init(&p);
	action_init(&a, ACTION_START, site_vm(&s, "db")->id);
	a.host = site_host(&s, "h1");
	a.other_disk = true;
	assert_int_equal(action_plan(&p, &a, s.model, NULL), 0);
	assert_int_equal(risks_open(&p.risks), RISK_BIT(RISK_CONTROLLER));
	plan_free(&p);
	site_free(&s);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_the_answer_no_lets_a_windows_go_back),
		cmocka_unit_test(a_forced_side_of_a_mirror_may_be_older),
		cmocka_unit_test(a_start_on_outdated_disks_goes_back),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
