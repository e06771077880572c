/* Maintenance mode: the plan is made as if the host were marked, or not any more, and
 * shown; only who says yes to it marks the host, before the first VM moves, so that
 * nothing comes to it while it is being emptied. What comes back at the end is what
 * left it. */
#include <stdio.h>
#include <string.h>

#include "core/actions/crm.h"
#include "core/hosts/update.h"
#include "core/jobs/maintenance.h"
#include "core/base/mem.h"
#include "core/safety/safety.h"
#include "tui/console/command_complete.h"
#include "tui/session/known.h"
#include "tui/session/preflight.h"
#include "tui/term/text.h"
#include "tui/cli/verb.h"
#include "tui/term/jsonout.h"
#include "tui/cmd/vm/verb_act.h"
#include "tui/cmd/cluster/verb_plan.h"
#include "tui/session/wiring.h"
#include "tui/session/work.h"

enum { TEXT_BYTES = 1 << 20 };

/* --- The mark --------------------------------------------------------------------- */

int
verb_maintenance_mark(struct session *s, uint32_t host, bool on, const char *reason,
    bool demo)
{
	enum { NOTE_MS = 15000 };
	struct mono end = mono_add_ms(loop_now(), NOTE_MS);
	struct err err = { 0 };
	struct work *w;

	if (host_kept_empty(model_host(s->model, host)) && on)
		return 0; /* who marked it, and why, stays so */
	if (wiring_is_with_guard(&s->conf, &err) != 0)
		return verb_fail(&err);
	w = work_open(s, !demo, NULL, &err);
	if (w == NULL)
		return verb_fail(&err);
	work_maintain(w, host, on, reason);
	while (!work_noted(w) && work_failure(w) == NULL &&
	    mono_before(loop_now(), end)) {
		struct mono next = end;

		work_turn(w, &next);
		session_turn(s, next);
	}
	if (host_kept_empty(model_host(s->model, host)) != on)
		err_set(&err, ERR_FAILED, "%s", work_failure(w) != NULL ?
		    work_failure(w) : "the journal did not record it in time; "
		    "nothing was done");
	work_close(w);
	return err.kind != ERR_NONE ? verb_fail(&err) : 0;
}

/* --- What is so --------------------------------------------------------------------- */

static void
tell(const struct session *s, uint32_t host)
{
	const struct host *h = model_host(s->model, host);
	char date[TEXT_MAX];
	struct buf out = BUF_INIT(TEXT_BYTES);

	text_date(date, h->kept_ms);
	maintenance_text(&out, s->model, host, date);
	verb_print(&out);
}

static void
tell_who_stays(const struct session *s, uint32_t host)
{
	struct buf out = BUF_INIT(TEXT_BYTES);

	maintenance_stay_text(&out, s->model, host);
	verb_print(&out);
}

/* --- The plan ----------------------------------------------------------------------- */

/* Whether all VMs that cannot come back are on unreachable hosts. Their way back is a
 * failover, which may wait for just this end of the maintenance. */
static bool
leaves_only_stranded(const struct replan *r)
{
	for (size_t i = 0; i < r->reorg.nleft; i++) {
		uint32_t at = r->fleet.vms[r->reorg.left[i].vm].at;

		if (at == FLEET_NONE || !r->fleet.hosts[at].silent)
			return false;
	}
	return r->only_away && r->reorg.nleft > 0;
}

/* Returns why not all VMs can be moved, as an exit code. */
static int
make_plan(struct verb_plan *v)
{
	struct replan *r = &v->planning.r;
	int rc;

	preflight_solve(r, v->s);
	if (v->json)
		printf(", \"plan\": ");
	rc = verb_plan_present(v);
	return rc == 0 && reorg_cost_misses(&r->reorg.cost) &&
	    !leaves_only_stranded(r) ? ERR_FAILED : rc;
}

/* A silent host cannot be emptied, and nothing can come back to it. */
static int
tell_silent_host(const struct host *h, bool on)
{
	fprintf(stderr, "xendeck: %s is unreachable (%s): %s\n", h->name,
	    host_health_name(h->health), on ? "it is now in "
	    "maintenance, and its running VMs stay there" : "its maintenance "
	    "has ended; when it is reachable, run xendeck failback");
	return ERR_UNREACHABLE;
}

/* What cannot be moved is no reason against the mark: that is what keeps others from
 * coming while it is seen to by hand. */
static int
mark_and_move(struct verb_plan *v, bool live)
{
	const struct plan_mark *mark = &v->planning.r.mark;
	struct session *s = v->s;
	struct err err = { 0 };
	int rc;

	v->order.plan.mark = *mark;
	if (v->order.refusals != NULL &&
	    crm_maintain(&v->order.plan, s->model, &err) != 0)
		return verb_fail(&err);
	if ((rc = verb_plan_ask(v)) != 0 || (rc = verb_maintenance_mark(s,
	    mark->host, mark->empty, v->planning.reason, v->demo)) != 0)
		return rc;
	if (!mark->empty && !v->json)
		tell(s, mark->host);
	rc = live ? verb_plan_apply(v) :
	    tell_silent_host(model_host(s->model, mark->host), mark->empty);
	if (mark->empty && !v->json) {
		session_refresh(s);
		tell(s, mark->host);
	}
	return rc;
}

static int
change(struct verb_plan *v, const struct host *h)
{
	bool live = v->planning.state != PLANNING_NONE;
	bool on = v->planning.r.mark.empty;
	int unmoved, rc;

	if (on && live &&
	    update_mirrors_of(h, v->s->model, NULL) >= UPDATE_MIRRORS_RESYNC)
		fprintf(stderr, "xendeck: warning: keep %s running, as a mirror "
		    "is not in sync; see xendeck protection\n", h->name);
	if (!on && !v->json)
		tell_who_stays(v->s, h->id);
	unmoved = live ? make_plan(v) : 0;
	if (v->planning.dry) {
		verb_plan_apply(v);
		return live ? unmoved : tell_silent_host(h, on);
	}
	rc = mark_and_move(v, live);
	return rc != 0 ? rc : unmoved;
}

static int
run_json(struct verb_plan *v, const struct host *h, bool changes)
{
	int rc;

	jsonout_open("host", h->name);
	rc = changes ? change(v, h) : 0;
	if (!v->planning.dry)
		jsonout_bool("maintenance", host_kept_empty(h));
	if (!v->planning.dry && host_kept_empty(h)) {
		jsonout_time("since", h->kept_ms);
		jsonout_member("by", h->kept_by);
		jsonout_member("reason", h->kept_why);
	}
	jsonout_close();
	return rc;
}

/* With --json, a refusal has the host's state too. */
static int
refuse(struct verb_plan *v, const struct err *err)
{
	if (v->json && err->kind == ERR_REFUSED)
		run_json(v, model_host(v->s->model, v->planning.r.mark.host), false);
	return verb_fail(err);
}

/* --- The verb ------------------------------------------------------------------------ */

static int
run(const struct verb_ctx *ctx, const struct verb_call *call)
{
	bool changes = call->args.n > 1;
	bool acts = changes && !verb_call_flag(call, "--dry-run");
	struct err err = { 0 };
	struct verb_plan v;
	struct session s;
	uint32_t host;
	int rc;

	/* Before hosts are asked anything. */
	if (verb_plan_check_maintenance(call, &err) != 0)
		return verb_usage(call->verb, "%s", err.msg);
	if ((rc = verb_session(ctx, &s, acts)) != 0)
		return rc;
	if (verb_call_host(&host, call->args.v[0], s.model, &err) != 0)
		rc = verb_fail(&err);
	else if (acts && !verb_call_flag(call, "--yes"))
		rc = verb_order_check_terminal(call->verb);
	if (rc != 0) {
		session_close(&s);
		return rc;
	}
	verb_plan_init(&v, ctx, call, &s);
	session_await(&s, NEED_DEFS);
	if (!changes || strcmp(call->args.v[1], "off") == 0)
		known_recall_hosts(&s);
	if (verb_plan_read_maintenance(&v.planning, call, s.model, &err) != 0)
		rc = refuse(&v, &err);
	else if (v.json)
		rc = run_json(&v, model_host(s.model, v.planning.r.mark.host),
		    changes);
	else if (changes)
		rc = change(&v, model_host(s.model, v.planning.r.mark.host));
	else
		tell(&s, v.planning.r.mark.host);
	verb_plan_free(&v);
	session_close(&s);
	return rc;
}

const struct verb verb_maintenance = {
	.name = "maintenance",
	.title = "Begin or end a host's maintenance",
	.operands = { OPERAND_HOST,
	    { "on|off", .type = IS_CHOICE | IS_OPTIONAL } },
	.options = OPTIONS({ "--reason", "TEXT", .help = "why; it is shown with the host" },
	    OPTION_YES, OPTION_COLD, OPTION_WITH_DISKS, OPTION_NO_ENCRYPT,
	    { "--lose-unwritten",
		.help = "start a saved VM without its saved memory" },
	    OPTION_DRY_RUN, OPTION_JSON),
	.help = "empty a host and keep it empty, or end that",
	.details = "\"on\" moves all VMs off the host, and \"off\" moves them "
	    "back. With neither, it shows the status.",
	.callings = "maintenance mode, cordon, uncordon, enter maintenance, "
	    "exit maintenance",
	.examples = "maintenance adler on --reason 'new disks'\n"
	    "maintenance adler off",
	.run = run,
	.goal = verb_plan_read_maintenance,
	.subjects = FOR_HOST,
	.line_args = "[HOST] [on|off] [REASON]",
	.complete = command_complete_maintenance,
};
