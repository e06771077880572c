/* The words of the verbs that reorganise, for the shell and the command line. */
#include "tui/call/verb_plan_parse.h"

#include <string.h>

#include "core/base/mem.h"
#include "core/model/pacemaker.h"
#include "core/protect/health.h"
#include "core/safety/safety.h"
#include "tui/session/target.h"

int
verb_plan_goal(struct goal *g, const struct verb_call *call, struct err *err)
{
	const char **words = x_calloc(call->args.n + 1, sizeof *words);
	size_t n = 0;
	int rc;

	if (call->verb->aim != NULL)
		words[n++] = call->verb->aim;
	for (size_t i = 0; i < call->args.n; i++)
		words[n++] = call->args.v[i];
	rc = goal_parse(g, words, n, err);
	x_free(words);
	return rc;
}

/* As Space does in the console. */
static int
leave_out(struct replan *r, const struct verb_call *call, const struct model *m,
    struct err *err)
{
	struct targets t = { .v = NULL };
	const char *word;
	bool many;
	int rc = 0;

	for (size_t i = 0; rc == 0 &&
	    (word = verb_call_value(call, "--without", i)) != NULL; i++)
		rc = targets_add(&t, m, word, &many, err);
	for (size_t i = 0; rc == 0 && i < t.n; i++)
		replan_set_edit(r, t.v[i], MODEL_NONE);
	targets_free(&t);
	return rc;
}

int
verb_plan_options(struct planning *p, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	const char *word;

	p->r.failover = call->verb->fences;
	p->r.with_disks = verb_call_flag(call, "--with-disks");
	p->yes = verb_call_flag(call, "--yes");
	p->cold = verb_call_flag(call, "--cold");
	p->allowed = verb_call_allowed(call);
	p->dry = verb_call_flag(call, "--dry-run");
	for (size_t i = 0; (word = verb_call_value(call, "--if", i)) != NULL; i++)
		if (supposed_add(&p->r.supposed, FLEET_NONE, word, err) != 0)
			return -1;
	p->down = x_calloc(call->options.n + 1, sizeof *p->down);
	while ((word = verb_call_value(call, "--confirm-down", p->ndown)) != NULL)
		if (verb_call_host(&p->down[p->ndown++], word, m, err) != 0)
			return -1;
	/* Pacemaker starts no guard without this, whatever the host ran. */
	p->r.told |= p->ndown > 0 &&
	    pacemaker_has_guard(m, model_host(m, p->down[0])->cluster);
	return leave_out(&p->r, call, m, err);
}

static int
begin(struct planning *p, struct goal *g, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	const struct host *live;
	struct err why;

	if (replan_begin(&p->r, g, verb_call_option(call, "--cluster"), m, err) != 0)
		return -1;
	live = p->r.failover && p->r.supposed.n == 0 ? planning_live_host(p, m) :
	    NULL;
	if (live != NULL && health_check_writable(m, live->id, &why) != 0)
		return err_set(err, ERR_REFUSED, "%s is up, but %s", live->name,
		    why.msg);
	if (live != NULL)
		return err_set(err, ERR_REFUSED, "%s is up; to empty it, use "
		    "xendeck evacuate %s. xendeck forecast previews its failure",
		    live->name, live->name);
	p->state = PLANNING_WAITS;
	return 0;
}

int
verb_plan_read(struct planning *p, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	struct goal g = { .names = NULL };
	int rc = -1;

	if (verb_plan_goal(&g, call, err) == 0 &&
	    verb_plan_options(p, call, m, err) == 0)
		rc = begin(p, &g, call, m, err);
	goal_free(&g);
	return rc;
}

/* --- Maintenance ---------------------------------------------------------------- */

int
verb_plan_check_maintenance(const struct verb_call *call, struct err *err)
{
	const char *wish = call->args.n > 1 ? call->args.v[1] : NULL;
	bool on = wish != NULL && strcmp(wish, "on") == 0;

	if (wish != NULL && !on && strcmp(wish, "off") != 0)
		return err_set(err, ERR_USAGE, "'%.64s' is neither on nor off", wish);
	if (verb_call_flag(call, "--reason") && !on)
		return err_set(err, ERR_USAGE, "--reason is valid only with on");
	return verb_call_operands(call, err);
}

int
verb_plan_read_maintenance(struct planning *p, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	struct plan_mark *mark = &p->r.mark;
	struct goal g = { .names = NULL };
	const struct host *h;
	const char *words[2];
	int rc;

	if (verb_plan_check_maintenance(call, err) != 0 ||
	    verb_call_host(&mark->host, call->args.v[0], m, err) != 0 ||
	    verb_plan_options(p, call, m, err) != 0)
		return -1;
	h = model_host(m, mark->host);
	if (call->args.n == 1)
		return 0;
	if (safety_writable(model_conf(m), h->cluster, err) != 0)
		return -1;
	mark->empty = strcmp(call->args.v[1], "on") == 0;
	mark->set = mark->empty != host_kept_empty(h);
	p->reason = x_strdup(verb_call_option(call, "--reason"));
	p->r.only_away = !mark->empty;
	/* What cannot migrate has left with a shutdown too. But a VM whose
	 * disks are slow to list may have left live. */
	p->r.spares_slow = !mark->empty && p->yes && !p->cold;
	p->cold |= !mark->empty;
	if (h->health != HOST_LIVE)
		return 0;
	words[0] = goal_infos[mark->empty ? REORG_EVACUATE : REORG_RETURN].word;
	words[1] = h->name;
	rc = goal_parse(&g, words, 2, err) != 0 ? -1 : begin(p, &g, call, m, err);
	goal_free(&g);
	return rc;
}
