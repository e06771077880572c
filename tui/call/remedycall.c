/* Turns a remedy into a call of its command. */
#include "tui/call/remedycall.h"

#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/ha/failover.h"
#include "core/model/notice.h"
#include "core/planner/fleet_model.h"
#include "tui/call/parse.h"
#include "tui/call/verb_act_parse.h"
#include "tui/session/preflight.h"

/* The reverse of quote_argv. */
static void
unquote(struct words *out, const char *s)
{
	while (*s != '\0') {
		struct buf word = BUF_INIT(BUF_UNLIMITED);

		for (bool quoted = false; *s != '\0' && (quoted || *s != ' ');
		     s++)
			if (*s == '\'')
				quoted = !quoted;
			else if (!quoted && s[0] == '\\' && s[1] != '\0')
				buf_add(&word, ++s, 1);
			else
				buf_add(&word, s, 1);
		words_append(out, word.len > 0 ? word.p : "");
		buf_free(&word);
		s += strspn(s, " ");
	}
}

int
remedycall_read(struct verb_call *call, const struct noun *const *nouns,
    const char *line, struct err *err)
{
	struct words typed = { 0 };
	int rc;

	unquote(&typed, line);
	rc = parse_line(call, nouns, &typed, err);
	words_free(&typed);
	return rc;
}

/* The command itself finds that file in the journal's jobs. */
static void
add_save_file(struct order_target *t, const struct model *m)
{
	const struct vm *vm = model_vm(m, t->vm);
	const struct notice *n =
	    notice_find(m, NOTICE_SAVED, vm->cluster, vm->name);

	if (n != NULL)
		t->path = x_strdup(n->text);
}

/* The action borrows its argument, and so the order keeps it. */
static int
set_argument(struct order *o, const char *text, const struct model *m,
    struct err *err)
{
	snprintf(o->arg, sizeof o->arg, "%.*s", (int)sizeof o->arg - 1, text);
	return action_set_arg(&o->action, m, o->arg, err);
}

static int
fill_action(struct order *o, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	struct buf notes = BUF_INIT(BUF_UNLIMITED);
	struct verb_act_args args;
	int rc = verb_act_read(&args, call, err);

	if (rc == 0)
		rc = verb_act_order(o, &args, m, &notes, err);
	if (rc == 0 && args.kind == ACTION_RESTORE && o->n == 1)
		add_save_file(o->v, m);
	else if (rc == 0 && args.text[0] != '\0')
		rc = set_argument(o, args.text, m, err);
	buf_free(&notes);
	return rc;
}

/* The sizes of the stores serve only a preview. A command without operands
 * that wants them plans for every VM, which may take seconds. */
static bool
can_plan(const struct verb_call *call, const struct model *m)
{
	unsigned parts = verb_call_wants(call).parts;

	if (call->args.n > 0)
		parts &= ~(unsigned)WANT_STORES;
	return call->verb->plan != NULL &&
	    (parts == 0 || (parts == WANT_POOLS && inventory_of(m)->known));
}

static int
check_proofs(const struct planning *p, const struct model *m, struct err *err)
{
	enum proof *proofs = failover_proofs(p->r.cluster, &p->r.goal, m);
	struct plan plan;
	int rc;

	for (size_t i = 0; i < p->ndown; i++)
		proofs[p->down[i]] = PROOF_CONFIRMED;
	plan_init(&plan);
	rc = failover_add_proofs(&plan, proofs, m, err);
	plan_free(&plan);
	x_free(proofs);
	return rc;
}

static int
check_failback(const struct replan *r, const struct model *m, struct err *err)
{
	bool has_move = false;
	struct fleet f;

	fleet_of_model(&f, m, r->cluster);
	for (const struct fleet_vm *v = f.vms; v < f.vms + f.nvms; v++)
		has_move |= v->at != FLEET_NONE && fleet_home(v) != v->at &&
		    fleet_home(v) != FLEET_NONE &&
		    goal_has_name(&r->goal, f.hosts[fleet_home(v)].name);
	fleet_free(&f);
	return has_move ? 0 :
			  err_set(err, ERR_REFUSED, "no VM would move back");
}

/* It places no VM, as that may take seconds. */
static int
check_goal(const struct verb_call *call, const struct model *m, struct err *err)
{
	struct planning p = { .state = PLANNING_NONE };
	int rc = call->verb->goal(&p, call, m, err);

	if (rc == 0 && p.r.failover)
		rc = check_proofs(&p, m, err);
	else if (rc == 0 && p.r.goal.kind == REORG_RETURN && p.r.goal.n > 0 &&
	    !p.r.only_away)
		rc = check_failback(&p.r, m, err);
	planning_close(&p);
	return rc;
}

int
remedycall_check(const struct noun *const *nouns, const char *line,
    const struct model *m, struct err *err)
{
	struct order o = { .v = NULL };
	struct verb_call call;
	int rc = remedycall_read(&call, nouns, line, err);

	if (rc == 0 && call.verb->action != NULL)
		rc = fill_action(&o, &call, m, err);
	else if (rc == 0 && call.verb->goal != NULL)
		rc = check_goal(&call, m, err);
	else if (rc == 0 && can_plan(&call, m))
		verb_call_order(&o, &call);
	if (rc == 0 && (o.n > 0 || o.call != NULL) &&
	    (inventory_of(m)->known || !preflight_lists(&o, m)) &&
	    !order_plan(&o, m, NULL) && o.refusals != NULL)
		rc = err_set(err, o.refused, "%s", o.refusals);
	order_free(&o);
	verb_call_free(&call);
	return rc;
}
