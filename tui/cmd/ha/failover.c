/* failover: fences hosts and starts their VMs elsewhere. */
#include <stdio.h>

#include "core/ha/staydown.h"
#include "tui/cmd/host/verb_plan.h"
#include "tui/session/known.h"
#include "tui/session/preflight.h"
#include "tui/session/rival.h"

/* A failover of guard's host ends on the next one, where guard begins its own.
 */
static bool
await_guard(const struct verb_plan *f, int64_t began_ms)
{
	return !f->planning.dry && conf_self(&f->s->conf) != CONF_NO_HOST &&
	    rival_await(f->s, &f->planning.r.goal, began_ms);
}

static int
make_plan(struct verb_plan *f, const struct verb_call *call, int64_t began_ms)
{
	struct replan *r = &f->planning.r;
	struct err err = { 0 };
	int rc;

	session_await(f->s, NEED_DEFS);
	known_recall_hosts(f->s);
	known_recall_idle(f->s);
	if (verb_plan_read(&f->planning, call, f->s->model, &err) != 0)
		return verb_fail(&err);
	if (await_guard(f, began_ms) && replan_look(r, f->s->model, &err) != 0)
		return verb_fail(&err);
	for (size_t i = 0; i < r->want.nhosts; i++)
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

static int
apply(struct verb_plan *f, int64_t began_ms)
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
		printf("{ \"plan\": ");
		verb_plan_tell(f);
	}
	rc = verb_plan_apply(f);
	if (f->json)
		printf(" }\n");
	if ((rc == ERR_FAILED || rc == ERR_REFUSED) && await_guard(f, began_ms))
		rc = 0;
	missing = report(f);
	return rc != 0 ? rc : missing;
}

static int
run(const struct verb_ctx *ctx, const struct verb_call *call)
{
	int64_t began_ms = loop_wall_ms();
	struct verb_plan f;
	struct session s;
	int rc = verb_session(ctx, &s, !verb_call_flag(call, "--dry-run"));

	if (rc != 0)
		return rc;
	verb_plan_init(&f, ctx, call, &s);
	if ((rc = make_plan(&f, call, began_ms)) == 0)
		rc = apply(&f, began_ms);
	verb_plan_free(&f);
	session_close(&s);
	return rc;
}

const struct verb verb_failover = {
	.name = "failover",
	.group = GROUP_HA,
	.args = "HOST...|SITE",
	.options = OPTIONS(OPTION_CLUSTER, OPTION_YES, OPTION_DRY_RUN,
	    OPTION_JSON, OPTION_HOST_DOWN, OPTION_WITHOUT),
	.help = "fence hosts and start their VMs elsewhere",
	.examples = "failover adler --dry-run\n"
		    "failover adler --confirm-down adler",
	.run = run,
	.subjects = FOR_HOST,
	.goal = verb_plan_read,
};
