/* failover: fences hosts and starts their VMs elsewhere. A VM that a job held
 * gets a further pass. */
#include <stdio.h>

#include "core/ha/failover.h"
#include "core/ha/heldvm.h"
#include "core/ha/staydown.h"
#include "core/model/hostoff.h"
#include "tui/cmd/cluster/verb_plan.h"
#include "tui/session/held.h"
#include "tui/session/known.h"
#include "tui/session/preflight.h"
#include "tui/session/rival.h"

/* A job that ends may leave its VM to another, which takes it back. */
enum { PASSES = 3 };

struct passes {
	int64_t began_ms;
	unsigned count;
	unsigned open_objects; /* of the JSON */
	bool goes_on;
};

/* A failover of guard's host ends on the next one, where guard begins its own.
 */
static bool
await_guard(const struct verb_plan *f, int64_t began_ms)
{
	return !f->planning.dry && conf_self(&f->s->conf) != CONF_NO_HOST &&
	    rival_await(f->s, &f->planning.r.goal, began_ms);
}

/* A job that ends while the hosts report may have changed what they have
 * reported. So it counts as holding its VMs, and the next pass has its result.
 */
static int
look(struct verb_plan *f, const struct verb_call *call, const struct passes *x,
    struct err *err)
{
	struct replan *r = &f->planning.r;
	struct otherjobs earlier = { .v = NULL };
	int rc;

	if (!f->demo) {
		held_read_jobs(&earlier, f->s);
		wiring_maintenance(&f->s->conf, f->s->model, NULL);
	}
	session_await(f->s, NEED_DEFS);
	known_recall_hosts(f->s);
	known_recall_idle(f->s);
	rc = verb_plan_read(&f->planning, call, f->s->model, err);
	if (rc == 0 && await_guard(f, x->began_ms))
		rc = replan_look(r, f->s->model, err);
	if (rc == 0 && !f->demo) {
		heldvm_spare(&r->fleet, NULL, &earlier, f->s->model);
		held_spare(&r->fleet, f->s);
	}
	otherjobs_free(&earlier);
	return rc;
}

static int
make_plan(struct verb_plan *f, const struct verb_call *call,
    const struct passes *x)
{
	struct replan *r = &f->planning.r;
	struct err err = { 0 };
	int rc;

	if (look(f, call, x, &err) != 0)
		return verb_fail(&err);
	for (size_t i = 0; x->count == 1 && i < r->want.nhosts; i++)
		known_tell(f->s, r->fleet.hosts[r->want.hosts[i]].id);
	preflight_solve(r, f->s);
	rc = verb_plan_steps(f);
	if (rc == 0 &&
	    wiring_check_access(&f->s->conf, &f->order.plan, true, &err) != 0)
		rc = verb_fail(&err);
	return rc;
}

/* Names the VMs that stay down, and returns the exit code for that. */
static int
report(const struct verb_plan *f)
{
	const struct replan *r = &f->planning.r;
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	bool fails;

	if (f->planning.dry)
		fails = staydown_put_doubts(&text, r, f->s->model) ||
		    reorg_cost_misses(&r->reorg.cost);
	else
		fails = staydown_report(&text, r, &f->order.plan, f->s->model);
	fflush(stdout);
	if (text.len > 0)
		verb_order_print_lines("", text.p);
	buf_free(&text);
	return fails ? ERR_FAILED : 0;
}

/* Whether another pass is due. It waits for the jobs that the proof has ended.
 */
static bool
goes_on(struct verb_plan *f, const struct passes *x)
{
	struct replan *r = &f->planning.r;

	return !f->planning.dry && x->count < PASSES &&
	    failover_leaves_work(r) &&
	    hostoff_covers(f->s->model, r->cluster, 0) &&
	    held_await(&r->fleet, f->s);
}

static int
apply(struct verb_plan *f, struct passes *x)
{
	const struct plan *p = &f->order.plan;
	int rc, missing;

	if (!f->json)
		verb_plan_tell(f);
	for (size_t i = 0; i < p->n && p->steps[i].req.op == REQ_FENCE; i++)
		fprintf(f->json ? stderr : stdout, "Fence %s: %s.\n",
		    f->s->conf.hosts[p->steps[i].req.host].name,
		    p->steps[i].why);
	if ((rc = verb_plan_ask(f)) != 0)
		return rc;
	if (f->json) {
		printf("%s{ \"plan\": ",
		    x->open_objects++ > 0 ? ", \"next\": " : "");
		verb_plan_tell(f);
	}
	rc = verb_plan_apply(f);
	if ((rc == ERR_FAILED || rc == ERR_REFUSED) &&
	    await_guard(f, x->began_ms))
		rc = 0;
	x->goes_on = (rc == 0 || rc == ERR_FAILED) && goes_on(f, x);
	if (x->goes_on)
		return 0;
	missing = report(f);
	return rc != 0 ? rc : missing;
}

/* Each pass has a session of its own, so that it plans from fresh reports. */
static int
run_pass(const struct verb_ctx *ctx, const struct verb_call *call,
    struct passes *x)
{
	struct verb_plan f;
	struct session s;
	int rc = verb_session(ctx, &s, !verb_call_flag(call, "--dry-run"));

	x->count++;
	x->goes_on = false;
	if (rc != 0)
		return rc;
	verb_plan_init(&f, ctx, call, &s);
	if ((rc = make_plan(&f, call, x)) == 0)
		rc = apply(&f, x);
	verb_plan_free(&f);
	session_close(&s);
	return rc;
}

static int
run(const struct verb_ctx *ctx, const struct verb_call *call)
{
	struct passes x = { .began_ms = loop_wall_ms() };
	int rc = run_pass(ctx, call, &x);

	while (x.goes_on) {
		fflush(stdout);
		fputs("Planning the next failover, for the VMs that are left "
		      "...\n",
		    stderr);
		rc = run_pass(ctx, call, &x);
	}
	for (; x.open_objects > 0; x.open_objects--)
		fputs(x.open_objects > 1 ? " }" : " }\n", stdout);
	return rc;
}

const struct verb verb_failover = {
	.name = "failover",
	.also = ALSO("ha failover"),
	.title = "Fail a dead host over",
	.operands = { { "HOST|SITE", .type = IS_HOST | IS_REPEATED } },
	.options = OPTIONS(OPTION_CLUSTER, OPTION_YES, OPTION_DRY_RUN,
	    OPTION_JSON, OPTION_HOST_DOWN, OPTION_CONTROLLER, OPTION_UNVERIFIED,
	    { "--stale", .help = "use an outdated replica or DRBD side" },
	    OPTION_SECOND_COPY, OPTION_WITHOUT),
	.help = "fence hosts and start their VMs elsewhere",
	.callings = "host down, dead host, takeover",
	.examples = "failover adler --dry-run\n"
		    "failover adler --confirm-down adler",
	.run = run,
	.goal = verb_plan_read,
	.aim = "down",
	.subjects = FOR_HOST,
	.fences = true,
};
