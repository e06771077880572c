/* failover: fences hosts and starts their VMs elsewhere. */
#include <stdio.h>

#include "core/base/mem.h"
#include "core/ha/failover.h"
#include "tui/cli/verb.h"
#include "tui/cli/verb_act.h"
#include "tui/cli/verb_plan.h"
#include "tui/commands/verb_call.h"
#include "tui/console/command_plan.h"
#include "tui/session/known.h"
#include "tui/session/preflight.h"

struct failover {
	struct verb_plan_args args;
	struct session s;
	struct replan r;
	enum proof *proofs;
	struct plan plan;
};

static int
find_proofs(struct failover *f, struct err *err)
{
	const struct model *m = f->s.model;
	uint32_t host;

	f->proofs = failover_proofs(f->r.cluster, &f->r.goal, m);
	for (size_t i = 0; i < f->r.want.nhosts; i++) {
		const struct host *h =
		    model_host(m, f->r.fleet.hosts[f->r.want.hosts[i]].id);

		if (h->health == HOST_LIVE)
			return err_set(err, ERR_REFUSED,
			    "%s is up; to empty it, use xendeck evacuate %s",
			    h->name, h->name);
		known_tell(&f->s, h->id);
	}
	for (size_t i = 0; i < f->args.how.nsworn; i++) {
		if (verb_call_host(&host, f->args.how.sworn[i], m, err) != 0)
			return -1;
		if (f->proofs[host] != PROOF_NEEDLESS)
			f->proofs[host] = PROOF_CONFIRMED;
	}
	return 0;
}

static int
make_plan(struct failover *f, struct goal *goal, struct err *err)
{
	const struct model *m = f->s.model;
	struct work *asked;
	int rc;

	session_await(&f->s, NEED_DEFS);
	known_recall_hosts(&f->s);
	f->r.failover = true;
	if (verb_plan_leave_out(&f->r, &f->args, m, err) != 0 ||
	    replan_begin(&f->r, goal, f->args.cluster, m, err) != 0 ||
	    find_proofs(f, err) != 0)
		return -1;
	preflight_solve(&f->r, &f->s);
	asked = work_open(&f->s, false, NULL, err);
	if (asked == NULL)
		return -1;
	preflight_ask_moves(asked, &f->r.reorg, &f->r.fleet, m);
	preflight_wait(asked, &f->s);
	rc = failover_plan(&f->plan, &f->r, f->proofs, m, work_probes(asked),
	    err);
	work_close(asked);
	return rc != 0 ? rc : wiring_permits(&f->s.conf, &f->plan, true, err);
}

static int
confirm(struct failover *f)
{
	const char *word = f->args.words[1];
	int rc;

	if (f->args.how.yes || f->args.how.dry_run || f->plan.n == 0)
		return 0;
	rc = verb_act_check_asked("failover");
	if (rc != 0)
		return rc;
	fprintf(stderr, "Type %s to fail it over: ", word);
	rc = verb_act_read_word(word);
	session_refresh(&f->s);
	return rc;
}

/* Names the VMs that were to start and do not run. */
static int
report(const struct failover *f)
{
	const struct uuid any = { { 0 } };
	int rc = reorg_cost_misses(&f->r.reorg.cost) ? ERR_FAILED : 0;

	for (size_t i = 0; !f->args.how.dry_run && i < f->plan.n; i++) {
		const struct request *r = &f->plan.steps[i].req;
		const struct vm *vm;

		if (r->op != REQ_START)
			continue;
		vm = model_vm_alike(f->s.model, r->cluster, &any, r->name);
		if (vm == NULL || !vm_runs(vm) ||
		    model_vm_stale(f->s.model, vm)) {
			fprintf(stderr, "xendeck: %s is not running\n",
			    r->name);
			rc = ERR_FAILED;
		}
	}
	return rc;
}

static int
apply(struct failover *f, bool keep)
{
	const struct verb_plan_how *how = &f->args.how;
	int rc, missing;

	if (!how->json)
		verb_plan_tell(&(struct verb_plan_how){ .verb = how->verb },
		    &f->r, &f->s);
	for (size_t i = 0; i < f->s.conf.nhosts; i++)
		if (f->proofs[i] != PROOF_NEEDLESS)
			fprintf(how->json ? stderr : stdout, "Fence %s: %s.\n",
			    f->s.conf.hosts[i].name,
			    failover_proof_text(f->proofs[i]));
	rc = confirm(f);
	if (rc != 0)
		return rc;
	if (how->json) {
		printf("{ \"plan\": ");
		verb_plan_tell(how, &f->r, &f->s);
		printf(", ");
		rc = verb_act_json(&f->s, &f->plan, keep, how->dry_run);
		printf(" }\n");
	} else if (how->dry_run) {
		verb_act_print_steps(stdout, &f->plan, &f->s);
	} else if (f->plan.n > 0) {
		rc = verb_act_carry_out(&f->s, &f->plan, keep, 0, NULL);
	}
	missing = report(f);
	return rc != 0 ? rc : missing;
}

static int
run(const struct verb_ctx *ctx, const struct verb_call *call)
{
	struct failover f = { .proofs = NULL };
	struct goal goal = { .names = NULL };
	struct err err = { 0 };
	int rc;

	if (verb_plan_read(&f.args, call, &err) != 0 ||
	    goal_parse(&goal, f.args.words, f.args.nwords, &err) != 0)
		rc = verb_usage(&verb_failover, "%s", err.msg);
	else
		rc = verb_session(ctx, &f.s, !f.args.how.dry_run);
	if (rc == 0) {
		rc = make_plan(&f, &goal, &err) == 0 ? apply(&f, !ctx->demo) :
						       verb_fail(&err);
		session_close(&f.s);
	}
	plan_free(&f.plan);
	x_free(f.proofs);
	replan_free(&f.r);
	goal_free(&goal);
	verb_plan_args_free(&f.args);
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
	.open = command_failover,
};
