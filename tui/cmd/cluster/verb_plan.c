/* The verbs that reorganise a cluster: plan only tells what would be done,
 * evacuate, return and balance do it, apply does what a file says. */
#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/planner/planfile.h"
#include "core/base/quote.h"
#include "core/model/stray.h"
#include "tui/console/command_complete.h"
#include "tui/session/known.h"
#include "tui/session/preflight.h"
#include "tui/session/target.h"
#include "tui/cli/verb.h"
#include "tui/cmd/cluster/verb_plan.h"

/* --- Goals ------------------------------------------------------------------------------ */

/* A dry run prints the steps in place of the plan, which names these. */
static void
tell_left(const struct replan *r)
{
	char why[400];

	for (size_t i = 0; i < r->reorg.nleft; i++) {
		const struct left *l = &r->reorg.left[i];

		reorg_left_why(why, sizeof why, l, &r->fleet);
		fprintf(stderr, "xendeck: %s stays: %s\n",
		    r->fleet.vms[l->vm].name, why);
	}
}

/* VMs that are left are no success, though all that could be done was. */
static int
tell_and_do(struct verb_plan *v)
{
	const struct replan *r = &v->planning.r;
	bool acts = v->acts;
	int rc;

	if (v->json && acts)
		printf("{ \"plan\": ");
	rc = acts ? verb_plan_present(v) : verb_plan_tell(v);
	if (rc == 0 && acts)
		rc = verb_plan_carry_out(v);
	if (v->json && acts)
		printf(" }\n");
	if (v->planning.dry && !v->json && r->reorg.n > 0)
		tell_left(r);
	return rc == 0 && reorg_cost_misses(&r->reorg.cost) ? ERR_FAILED : rc;
}

/* What ran on a host that died before this xendeck began is only known as of its last
 * word, or not at all: what may have run there is in the journal, too. */
static void
tell_known(const struct replan *r, const struct session *s)
{
	for (size_t i = 0; r->goal.kind == REORG_DOWN && i < r->want.nhosts;
	    i++) {
		uint32_t host = r->want.hosts[i] != FLEET_NONE ?
		    r->fleet.hosts[r->want.hosts[i]].id : CONF_NO_HOST;

		if (host < s->conf.nhosts)
			known_tell_ways(s, host);
	}
}

/* No verb fails a host over at once: somebody swears that it is dead, to a plan that he
 * has seen. */
static void
tell_apply(const struct verb_plan *a, const struct replan *r)
{
	const struct goal *g = &r->goal;
	const char **words = x_calloc(2 * g->n + 4, sizeof *words);
	char names[400];
	struct buf line = BUF_INIT(BUF_UNLIMITED);
	size_t n = 0;

	words[n++] = "xendeck";
	words[n++] = "apply";
	words[n++] = a->out != NULL ? a->out : "FILE";
	for (size_t i = 0; i < g->n; i++) {
		words[n++] = "--confirm-down";
		words[n++] = g->names[i];
	}
	quote_argv(&line, words);
	goal_names(names, sizeof names, g);
	fprintf(stderr, "xendeck: nothing was done; if %s %s down%s: %s\n", names,
	    g->n == 1 ? "is" : "are", a->out != NULL ? "" :
	    ", add -o FILE, then", line.p);
	buf_free(&line);
	x_free(words);
}

static void
tell_stray(const struct session *s, uint32_t cluster)
{
	char text[600];
	size_t n = stray_rules(text, sizeof text, s->model, cluster);

	if (n == 1)
		fprintf(stderr, "xendeck: %s\n", text);
	else if (n > 1)
		fprintf(stderr, "xendeck: %s (and %zu more)\n", text, n - 1);
}

static int
reach_goal(struct verb_plan *v, const struct verb_call *call)
{
	struct replan *r = &v->planning.r;
	struct session *s = v->s;
	struct err err = { 0 };
	int rc;

	if (verb_plan_read(&v->planning, call, s->model, &err) != 0) {
		rc = verb_fail(&err);
		if (rc == ERR_UNREACHABLE && !v->demo)
			tell_known(r, s);
		/* One that does not answer may have the VM. */
		return rc == ERR_FAILED && session_complain(s) > 0 ?
		    ERR_UNREACHABLE : rc;
	}
	preflight_solve(r, s);
	session_complain_of(s, r->cluster);
	tell_stray(s, r->cluster);
	tell_known(r, s);
	rc = tell_and_do(v);
	if (r->reorg.n > 0 && !v->json && r->goal.kind == REORG_DOWN &&
	    r->supposed.n == 0 && planning_live_host(&v->planning, s->model) == NULL)
		tell_apply(v, r);
	return rc;
}

static int
plan_each_cluster(struct verb_plan *v, const struct verb_call *call)
{
	int worst = 0;

	for (size_t i = 0; i < v->s->conf.nclusters && worst != ERR_USAGE; i++) {
		struct verb_call one = { .verb = call->verb };
		int rc;

		words_append(&one.args, call->args.v[0]);
		for (size_t k = 0; k < call->options.n; k++)
			words_append(&one.options, call->options.v[k]);
		words_append(&one.options, "--cluster");
		words_append(&one.options, v->s->conf.clusters[i].name);
		rc = reach_goal(v, &one);
		worst = rc > worst ? rc : worst;
		verb_plan_free(v);
		verb_call_free(&one);
	}
	return worst;
}

/* A goal that names no host or VM is planned for each cluster. */
static int
plan_goal(struct verb_plan *v, const struct verb_call *call)
{
	struct goal g = { .names = NULL };
	struct err err = { 0 };
	int rc = verb_plan_goal(&g, call, &err);
	bool balances = g.kind == REORG_BALANCE;

	goal_free(&g);
	if (rc != 0)
		return verb_usage(v->verb, "%s", err.msg);
	v->s->brief &= !balances;
	session_await(v->s, NEED_DEFS);
	if (balances) /* CPU load takes a second poll */
		session_gather(v->s, 0);
	known_recall_hosts(v->s);
	if (!v->acts && call->args.n == 1 && v->out == NULL &&
	    !verb_call_flag(call, "--cluster") && !verb_call_flag(call, "--if") &&
	    !verb_call_flag(call, "--without"))
		return plan_each_cluster(v, call);
	return reach_goal(v, call);
}

/* --- Files ---------------------------------------------------------------------------------- */

static int
read_text(struct buf *out, const char *path)
{
	FILE *f = fopen(path, "r");
	char part[4096];
	size_t n;
	bool bad = f == NULL;

	while (!bad && (n = fread(part, 1, sizeof part, f)) > 0)
		bad = buf_add(out, part, n) != 0;
	if (bad || ferror(f))
		fprintf(stderr, "xendeck: the plan %s cannot be read: %s\n",
		    path, f != NULL && !ferror(f) ? "it is too large" :
		    strerror(errno));
	bad = bad || ferror(f);
	if (f != NULL)
		fclose(f);
	return bad ? ERR_FAILED : 0;
}

/* A host that died before this xendeck began: what it ran is what the file starts
 * elsewhere, and how those VMs are defined is in the journal. */
static void
recall(const struct planfile *file, struct session *s)
{
	const char **names = x_calloc(file->n + 1, sizeof *names);

	known_recall(s, names, planfile_starts(file, names), NULL);
	x_free(names);
}

static void
recall_dead(struct replan *r, const struct planfile *file,
    const struct session *s)
{
	for (size_t i = 0; r->told && i < r->want.nhosts; i++) {
		uint32_t host = r->want.hosts[i];

		if (!model_host(s->model, r->fleet.hosts[host].id)->seen)
			planfile_recall(file, &r->fleet, host);
	}
}

/* The fleet of now, the moves of then. */
static int
replan_file(struct replan *r, struct planfile *file, const struct session *s,
    struct err *err)
{
	struct goal g = file->goal;

	r->told = g.kind == REORG_DOWN;
	file->goal = (struct goal){ .names = NULL };
	if (replan_begin(r, &g, file->cluster, s->model, err) != 0)
		return -1;
	if (strcmp(s->conf.clusters[r->cluster].name, file->cluster) != 0)
		return err_set(err, ERR_REFUSED, "the plan is for the cluster "
		    "%.64s, and its hosts are in %.64s now", file->cluster,
		    s->conf.clusters[r->cluster].name);
	recall_dead(r, file, s);
	for (size_t i = 0; i < r->fleet.nvms; i++)
		if (replan_edit_of(r, r->fleet.vms[i].id) != NULL)
			planfile_without(file, r->fleet.vms[i].name);
	return planfile_plan(&r->reorg, file, &r->fleet, &r->want, err);
}

/* Nobody confirms by a slip of the finger: each host that is dead is named. */
static int
check_confirmed(const struct planning *p, const struct conf *conf,
    const struct verb_call *call)
{
	bool right = p->r.goal.kind == REORG_DOWN;

	for (size_t i = 0; right && i < p->r.goal.n; i++)
		right = planning_is_confirmed(p, conf_find_host(conf,
		    p->r.goal.names[i]));
	for (size_t i = 0; right && i < p->ndown; i++)
		right = conf->hosts[p->down[i]].cluster == p->r.cluster;
	return p->ndown == 0 || p->r.reorg.n == 0 || right ? 0 :
	    verb_usage(call->verb, "--confirm-down is for a failover plan and "
	    "must name each failed host; it may also name other unreachable hosts");
}

static int
apply(struct verb_plan *a, const struct verb_call *call)
{
	struct session *s = a->s;
	struct planfile file = { .cluster = NULL };
	struct err err = { 0 };
	struct buf text = BUF_INIT(PLANFILE_MAX);
	int rc;

	rc = read_text(&text, call->args.v[0]);
	if (rc == 0 && planfile_read(&file, text.len > 0 ? text.p : "",
	    text.len, &err) != 0)
		rc = verb_fail(&err);
	buf_free(&text);
	if (rc == 0) {
		session_await(s, NEED_DEFS);
		known_recall_hosts(s);
		if (file.goal.kind == REORG_DOWN && !a->demo)
			recall(&file, s);
		if (verb_plan_options(&a->planning, call, s->model, &err) != 0 ||
		    replan_file(&a->planning.r, &file, s, &err) != 0)
			rc = verb_fail(&err);
	}
	if (rc == 0)
		rc = check_confirmed(&a->planning, &s->conf, call);
	if (rc == 0)
		rc = tell_and_do(a);
	planfile_free(&file);
	return rc;
}

/* --- The verbs -------------------------------------------------------------------------------- */

static int
run(const struct verb_ctx *ctx, const struct verb_call *call, bool acts,
    int (*body)(struct verb_plan *v, const struct verb_call *call))
{
	struct verb_plan v;
	struct session s;
	int rc = verb_session(ctx, &s, acts && !verb_call_flag(call, "--dry-run"));

	if (rc != 0)
		return rc;
	verb_plan_init(&v, ctx, call, &s);
	v.acts = acts;
	rc = body(&v, call);
	verb_plan_free(&v);
	session_close(&s);
	return rc;
}

int
verb_plan_run(const struct verb_ctx *ctx, const struct verb_call *call)
{
	return run(ctx, call, true, plan_goal);
}

static int
run_plan(const struct verb_ctx *ctx, const struct verb_call *call)
{
	return run(ctx, call, false, plan_goal);
}

static int
run_apply(const struct verb_ctx *ctx, const struct verb_call *call)
{
	return run(ctx, call, true, apply);
}

const struct verb verb_plan = {
	.name = "plan",
	.title = "Plan moves",
	.operands = { { "GOAL", .type = IS_GOAL },
	    { "NAME", .type = IS_REPEATED | IS_OPTIONAL } },
	.options = OPTIONS(OPTION_CLUSTER, OPTION_IF, OPTION_WITHOUT, OPTION_JSON,
	OPTION_WITH_DISKS,
	{ "-o", "FILE", .file = FILE_REPLACED, .help = "save the plan for apply" }),
	.help = "show the steps to a goal, without applying them",
	.details = "The goals are: down HOST, evacuate HOST, failback HOST, balance, "
	"start-all, place VM.",
	.examples = "plan down adler\nplan balance --cluster berlin -o sunday.plan",
	.run = run_plan,
	.goal = verb_plan_read,
	.subjects = FOR_CLUSTER | FOR_HOST,
	.key = "plan",
	.line_args = "evacuate|failback|down HOST, balance, start-all or place VM",
	.complete = command_complete_plan,
};

const struct verb verb_apply = {
	.name = "apply",
	.title = "Apply a saved plan",
	.operands = { { "FILE", .file = FILE_TEXT } },
	.options = OPTIONS(OPTION_YES, OPTION_DRY_RUN, OPTION_JSON,
	{ "--stale", .help = "use an outdated replica or DRBD side" },
	    OPTION_HOST_DOWN, OPTION_CONTROLLER, OPTION_UNVERIFIED,
	    OPTION_SECOND_COPY, OPTION_WITHOUT, OPTION_WITH_DISKS,
	    OPTION_NO_ENCRYPT),
	.help = "apply a plan saved with plan -o",
	.examples = "apply sunday.plan\napply down.plan --confirm-down adler",
	.run = run_apply,
	.spawn = SPAWN_TERMINAL,
};

const struct verb verb_balance = {
	.name = "balance",
	.title = "Balance the hosts' load",
	.options = OPTIONS(OPTION_CLUSTER, OPTION_YES, OPTION_DRY_RUN, OPTION_JSON,
	OPTION_WITHOUT, OPTION_WITH_DISKS,
	    OPTION_NO_ENCRYPT),
	.help = "balance the hosts' load by live migration",
	.callings = "rebalance, drs, load balancing",
	.examples = "balance --cluster berlin --dry-run",
	.run = verb_plan_run,
	.goal = verb_plan_read,
	.aim = "balance",
	.subjects = FOR_CLUSTER,
};
