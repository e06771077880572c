/* The round after a way back in time, what a failover does before that round,
 * the advice for a surge, and the rules for an isolated copy. The cases are in
 * rejection.txt. */
#include <stdio.h>
#include <string.h>

#include "core/actions/downtime.h"
#include "core/alarms/alarm_priv.h"
#include "core/config/reach.h"
#include "core/model/lost.h"
#include "core/model/surge.h"
#include "core/model/vmrule.h"
#include "core/planner/fleet_model.h"
#include "core/pools/rejection.h"
#include "core/protect/remedy.h"
#include "core/protect/replicaduty.h"
#include "core/protect/verdict.h"
#include "core/storage/revive.h"
#include "core/storage/snapshot.h"
#include "tests/lib/plantable.h"
#include "tests/lib/unit.h"

/* rollback VM HOST:VOLUME HOST:SNAPSHOT */
static int
roll_back(const struct plancall *c)
{
	const struct vm *vm = plancall_vm(c);
	const struct volume *v = plancall_volume(c, 1);
	struct downtime down;
	struct task t;

	if (vm->ncopies > 0)
		assert_int_equal(downtime_begin(&down, c->plan, vm, c->m,
				     c->err),
		    0);
	task_init(&t, c->plan, model_conf(c->m), v->host);
	t.vm = vm->name;
	assert_int_equal(snapshot_roll_back(&t, v, plancall_volume(c, 2), c->m,
			     c->err),
	    0);
	task_add(c->plan, &t, "roll back");
	if (vm->ncopies > 0)
		assert_int_equal(downtime_end(&down, c->plan, false, c->m,
				     c->err),
		    0);
	rejection_plan(c->plan, c->told, c->m);
	for (size_t i = 0; i < c->plan->n; i++)
		if ((c->plan->steps[i].req.flags & REQUEST_OPTIONAL) != 0)
			buf_printf(c->told, "step %zu may fail\n", i + 1);
	return 0;
}

/* Whether any failover, of guard or of a person, may start the VM on h1. */
static int
fail_over(const struct plancall *c)
{
	struct fleet f;
	int rc = 0;

	fleet_for_failover(&f, c->m, 0);
	if (!f.vms->wanted)
		rc = err_set(c->err, ERR_REFUSED, "it is not wanted");
	else if (!reach_has(f.vms->allowed, 1))
		rc = err_set(c->err, ERR_REFUSED, "%s", f.vms->claimed);
	fleet_free(&f);
	return rc;
}

static int
start(const struct plancall *c)
{
	struct action a;

	action_init(&a, ACTION_START, plancall_vm(c)->id);
	a.sworn = true;
	return action_plan(c->plan, &a, c->m, c->err);
}

static int
claim(const struct plancall *c)
{
	const char *why;

	revive_declare_newer(c->plan, plancall_vm(c), plancall_host(c, "on"),
	    c->m);
	why = c->plan->risks.why[RISK_LOSS];
	buf_puts(c->told, why != NULL ? why : "no risk");
	return 0;
}

static int
choose(const struct plancall *c)
{
	const struct vm *vm = plancall_vm(c);
	const struct revive how = { .start = plancall_flag(c, "start") };
	const uint32_t on = plancall_host(c, "on");
	const char *why;
	int rc = revive_replica(c->plan, c->told, &how, vm,
	    on != MODEL_NONE ? copyindex_on(c->m, vm, on) :
			       lost_replica(c->m, vm),
	    c->m, c->err);

	if (rc != 0 || risks_open(&c->plan->risks) == 0)
		return rc;
	plan_cut(c->plan, 0);
	buf_clear(c->told);
	if ((why = c->plan->risks.why[RISK_REJECTED]) == NULL)
		why = c->plan->risks.why[RISK_LOSS];
	return err_set(c->err, ERR_REFUSED, "%.*s", (int)strcspn(why, "\n"),
	    why);
}

static int
advise(const struct plancall *c)
{
	const struct remedy r = remedy_for_down(c->m, plancall_vm(c));
	char text[REMEDY_TEXT], ways[LOST_TEXT];

	return buf_printf(c->told, "%s\n%s",
	    remedy_sentence(text, &r, "xendeck ", c->m),
	    lost_ways(ways, c->m, plancall_vm(c)));
}

/* The step of a surge whose last good backup has that ID. */
static int
advise_rewind(const struct plancall *c)
{
	char id[SURGE_ID], text[REMEDY_TEXT];
	struct remedy r;

	snprintf(id, sizeof id, "%s", plancall_option(c, "good"));
	r = alarm_surge_remedy(&(struct alarm){ .item = id }, plancall_vm(c),
	    c->m);
	return buf_puts(c->told, remedy_sentence(text, &r, "xendeck ", c->m));
}

static void
put_gap(const struct plancall *c, const struct gap *g)
{
	char text[NOTICE_TEXT];

	if (g->kind != GAP_NONE)
		buf_printf(c->told, "%s: %s\n",
		    g->level == GAP_IS_PROBLEM ? "problem" : "hint",
		    gap_text(text, g, c->m));
}

static int
judge(const struct plancall *c)
{
	struct gap g;

	notice_follow(c->m);
	gap_init(&g, plancall_vm(c));
	replicaduty_judge(&g, c->m, MODEL_NONE);
	put_gap(c, &g);
	return 0;
}

static int
protection(const struct plancall *c)
{
	const struct vm *vm = plancall_vm(c);
	struct verdict_refuge refuge;
	struct gap g;

	notice_follow(c->m);
	buf_printf(c->told, "backups: %s, rounds: %s\n",
	    vmrule_backup(model_conf(c->m), vm) != NULL ? "yes" : "no",
	    replicaduty_wants(c->m, vm, 1) ? "yes" : "no");
	verdict_backup(&g, c->m, vm);
	put_gap(c, &g);
	verdict_failover(&g, &refuge, c->m, vm);
	put_gap(c, &g);
	return 0;
}

static const struct plancommand commands[] = {
	{ "rollback", roll_back },
	{ "failover", fail_over },
	{ "start", start },
	{ "choose", choose },
	{ "claim", claim },
	{ "advice", advise },
	{ "surge", advise_rewind },
	{ "gap", judge },
	{ "protection", protection },
	{ NULL },
};

PLANTABLE(rejections, "tests/unit/core/pools/rejection.txt", commands)

int
main(void)
{
	const struct CMUnitTest tests[] = { cmocka_unit_test(rejections) };

	return cmocka_run_group_tests(tests, NULL, NULL);
}
