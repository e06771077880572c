/* Starts that would damage a VM's disks or disturb another machine, and what
 * guard and the planners do about each. */
#include <stdio.h>
#include <string.h>

#include "core/actions/action.h"
#include "core/guard/guard_priv.h"
#include "core/model/devreach.h"
#include "core/protect/autostart_fault.h"
#include "core/safety/start_risk.h"
#include "tests/lib/site.h"
#include "tests/lib/unit.h"

#define DISK "/dev/vg0/db,raw,xvda,w"

static struct site s;
static struct plan p;

static void
ignore(void *arg, const struct notice *n)
{
	(void)arg;
	(void)n;
}

/* h0 runs db, and was last heard so long before it is found down. */
static bool
guard_fails_over(const char *fencing, int64_t ms)
{
	const char *const words[] = { goal_infos[REORG_DOWN].word, "h0" };
	struct goal goal = { .names = NULL };
	struct mono next = MONO_NEVER;
	struct replan r = { 0 };
	struct probes probes;
	struct jobs *jobs;
	struct guard *g;
	char text[600];
	bool starts;

	snprintf(text, sizeof text,
	    "cluster c0 h0 h1 ; on_host_down = \"auto\";\n"
	    "h0,h1 vm db script=block-drbd,db,raw,xvda,w\nh0 runs db\n"
	    "h0 side db Primary UpToDate Connected peer-disk:UpToDate %s\n"
	    "h1 side db Secondary UpToDate Connecting peer-disk:DUnknown %s\n"
	    "h0 is down\n",
	    fencing, fencing);
	site_build(&s, text);
	model_tick(s.model, model_now(s.model), SITE_NOW_MS + ms, &next);
	jobs = jobs_new(&s.conf, "key");
	probes_init(&probes);
	g = guard_new(0,
	    &(struct guard_io){ s.model, jobs, &probes, .notice = ignore });
	g->now = model_now(s.model);
	assert_int_equal(goal_parse(&goal, words, 2, NULL), 0);
	assert_int_equal(guard_prepare(g, &r, &goal, NULL), 0);
	replan_solve(&r);
	starts = r.reorg.n > 0;
	if (!starts)
		assert_non_null(strstr(guard_vm_of(g, "db")->refusal,
		    "xendeck failover h0"));
	replan_free(&r);
	goal_free(&goal);
	guard_free(g);
	jobs_free(jobs);
	probes_free(&probes);
	site_free(&s);
	return starts;
}

static void
guard_leaves_an_unfenced_side_of_unknown_age(void **state)
{
	enum { HOUR_MS = 3600000 };

	(void)state;
	assert_true(guard_fails_over("ours", 0));
	assert_true(guard_fails_over("ours fenced", HOUR_MS));
	assert_false(guard_fails_over("ours", HOUR_MS));
}

static void
plan(enum action_kind kind, const char *site)
{
	struct action a;
	struct err err;

	site_build(&s, site);
	action_init(&a, kind, site_vm(&s, "db")->id);
	if (kind != ACTION_START)
		a.arg = "/db.save";
	plan_init(&p);
	if (action_plan(&p, &a, s.model, &err) != 0)
		fail_msg("%s", err.msg);
}

static void
end(void)
{
	plan_free(&p);
	site_free(&s);
}

#define LINKED(kind, folder)                                                   \
	"h0 vm db " DISK "\nh0 fact " kind "|db|/etc/xen/" folder "/db.cfg\n"
#define DISABLED LINKED("boot-off", "auto.disabled")
#define UNLINKED "notice unlinked db /etc/xen/auto/db.cfg\n"
#define SAVED    "notice saved db /db.save\n"

static void
a_start_of_a_saved_vm_is_a_risk(void **state)
{
	(void)state;
	plan(ACTION_START, DISABLED SAVED);
	start_risk_of_steps(&p, s.model);
	assert_int_equal(risks_open(&p.risks), RISK_BIT(RISK_UNWRITTEN));
	end();
}

static void
a_saved_vm_does_not_start_at_boot(void **state)
{
	struct remedy r;

	(void)state;
	plan(ACTION_SAVE, LINKED("boot", "auto") "h0 runs db\n");
	assert_int_equal(p.steps[0].req.op, REQ_AUTOSTART_OFF);
	assert_int_equal(p.steps[1].req.op, REQ_SAVE);
	assert_int_equal(p.steps[1].nafter, 1);
	end();
	for (int i = 0; i < 2; i++) {
		plan(i == 0 ? ACTION_RESTORE : ACTION_START,
		    DISABLED UNLINKED SAVED);
		assert_int_equal(p.steps[p.n - 1].req.op, REQ_AUTOSTART_ON);
		assert_int_equal(p.steps[p.n - 1].after[0], p.n - 2);
		assert_int_equal(autostart_fault_of(&r, s.model,
				     site_vm(&s, "db")),
		    AUTOSTART_FINE);
		end();
	}
	/* The operator has disabled that entry. */
	plan(ACTION_RESTORE, DISABLED SAVED);
	assert_int_not_equal(p.steps[p.n - 1].req.op, REQ_AUTOSTART_ON);
	end();
}

static bool
is_twin(const char *site)
{
	bool is;

	plan(ACTION_START, site);
	start_risk_of_steps(&p, s.model);
	is = risks_open(&p.risks) == RISK_BIT(RISK_TWIN);
	end();
	return is;
}

#define IMPORT(name)                                                           \
	"h0 vm " name " /dev/vg0/" name ",raw,xvda,w ; vif = [ '' ]; "         \
	"xendeck_twin_of = '(its source)'\n"

static void
only_the_first_start_of_an_import_is_a_risk(void **state)
{
	(void)state;
	assert_true(is_twin(IMPORT("db")));
	assert_false(is_twin(IMPORT("db")
		IMPORT("web") "h0 runs web\n"
			      "notice started db h0\n"));
}

#define WITH_NIC(name)                                                         \
	"h0 vm " name " /dev/vg0/" name ",raw,xvda,w ; vif = [ '' ]"
#define COPY_OF(name) WITH_NIC("copy") "; xendeck_twin_of = '" name "'\n"
#define ORIGINAL      WITH_NIC("db") "\n"

static void
an_original_is_a_risk_beside_its_copy(void **state)
{
	(void)state;
	assert_true(is_twin(ORIGINAL COPY_OF("db") "h0 runs copy\n"));
	assert_true(is_twin(ORIGINAL COPY_OF("old") "h0 runs copy\n"
						    "notice renamed db old\n"));
	assert_false(is_twin(ORIGINAL COPY_OF("db")));
	assert_false(is_twin(ORIGINAL COPY_OF("web") "h0 runs copy\n"));
	assert_false(is_twin(ORIGINAL IMPORT("web") "h0 runs web\n"));
	/* An isolated copy has no NIC. */
	assert_false(is_twin(ORIGINAL
	    "h0 vm copy /dev/vg0/copy,raw,xvda,w ; "
	    "xendeck_twin_of = 'db'\nh0 runs copy\n"));
}

#define AT(name, vif)                                                          \
	"h0 vm " name " /dev/vg0/" name ",raw,xvda,w ; vif = [ '" vif "' ]\n"
#define BESIDE(vif) AT("db", "ip=10.0.0.7") AT("web", vif) "h0 runs web\n"

/* web got the address while db was deleted. */
static void
a_start_with_the_address_of_a_running_vm_is_a_risk(void **state)
{
	(void)state;
	assert_true(is_twin(BESIDE("ip=10.0.0.7")));
	assert_true(is_twin(BESIDE("ip=10.0.0.7/24")));
	assert_false(is_twin(BESIDE("ip=10.0.0.70")));
	assert_false(is_twin(BESIDE("ip=10.0.0.7,bridge=other")));
	assert_false(is_twin(BESIDE("ip=10.0.0.8 10.0.0.7")));
	assert_false(is_twin(AT("db", "ip=10.0.0.7") AT("web", "ip=10.0.0.7")));
	assert_false(is_twin(AT("db", "ip=dhcp")
		AT("web", "ip=dhcp") "h0 runs web\n"));
}

#define SNAPPED                                                                \
	"cluster c0 h0 h1 ; shared_paths = [ \"/dev/vg0/*\" ];\n"              \
	"h0,h1 vm db " DISK "\nh0 runs db\n"                                   \
	"h0 fact snapshot|/dev/vg0/db|snap.x..db\n"

static void
a_start_after_a_death_activates_a_disk_with_a_snapshot(void **state)
{
	struct action a;
	struct err err;

	(void)state;
	site_build(&s, SNAPPED);
	assert_int_equal(devreach_of(s.model, site_vm(&s, "db"), 1, NULL),
	    DEVREACH_UNKNOWN);
	site_free(&s);
	site_build(&s, SNAPPED "h0 is off\n");
	action_init(&a, ACTION_START, site_vm(&s, "db")->id);
	a.sworn = true;
	plan_init(&p);
	if (action_plan(&p, &a, s.model, &err) != 0)
		fail_msg("%s", err.msg);
	assert_int_equal(p.steps[0].req.op, REQ_LV_DEACTIVATE);
	assert_int_equal(p.steps[1].req.op, REQ_LV_ACTIVATE);
	assert_int_equal(p.steps[1].req.host, 1);
	assert_int_equal(p.steps[2].req.op, REQ_START);
	end();
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(guard_leaves_an_unfenced_side_of_unknown_age),
		cmocka_unit_test(a_start_of_a_saved_vm_is_a_risk),
		cmocka_unit_test(a_saved_vm_does_not_start_at_boot),
		cmocka_unit_test(only_the_first_start_of_an_import_is_a_risk),
		cmocka_unit_test(an_original_is_a_risk_beside_its_copy),
		cmocka_unit_test(
		    a_start_with_the_address_of_a_running_vm_is_a_risk),
		cmocka_unit_test(
		    a_start_after_a_death_activates_a_disk_with_a_snapshot),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
