/* The verbs that act on VMs: one table, one way. Who is meant is found out from
 * all hosts that answer, the plan is made and refused or shown, the operator is
 * asked, and then it is seen through: a verb ends when the hosts show what
 * became of it, or says that nobody can tell.
 *
 * It is all or nothing: when one of several VMs is refused, nothing is done. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/actions/repair.h"
#include "core/model/debtindex.h"
#include "tui/cli/takeover.h"
#include "tui/cmd/vm/verb_act.h"
#include "tui/cli/verb_order.h"
#include "tui/session/known.h"
#include "tui/session/order_consent.h"
#include "tui/term/loop.h"
#include "tui/session/target.h"
#include "tui/cli/verb.h"
#include "tui/session/work.h"

/* --- The order -------------------------------------------------------------------- */

static int
read_order(struct order *o, struct verb_act_args *a, const struct verb *v,
    const struct session *s)
{
	struct err err = { 0 };
	struct buf notes;
	int rc;

	buf_init(&notes, ACTION_WARNINGS_MAX);
	rc = verb_act_order(o, a, s->model, &notes, &err);
	verb_order_print_lines("", notes.p);
	buf_free(&notes);
	if (rc == 0 && a->nnames > 0)
		return 0;
	if (rc == 0) { /* its only operand was taken for the destination */
		err_set(&err, ERR_FAILED, "%s is a host; expected a VM", a->names[0]);
		return verb_fail(&err);
	}
	if (err.kind == ERR_USAGE)
		return verb_usage(v, "%s", err.msg);
	session_complain(s);
	session_report_files(s);
	return verb_fail(&err);
}

static int
read_argument(struct order *o, const struct verb_act_args *a,
    const struct session *s)
{
	struct err err = { 0 };
	int rc = 0;

	for (size_t i = 0; rc == 0 && a->kind == ACTION_RESTORE && i < o->n; i++)
		rc = verb_act_saved(&o->v[i], a, s);
	if (rc == 0 && verb_act_takes_one(a->kind) && action_set_arg(&o->action,
	    s->model, o->v->path != NULL ? o->v->path : a->text, &err) != 0)
		rc = verb_fail(&err);
	return rc;
}

/* A VM that looks stopped may be running on a host that did not answer. */
static int
check_sources(const struct order *o, const struct session *s)
{
	for (size_t i = 0; o->action.kind == ACTION_MIGRATE && i < o->n; i++) {
		const struct vm *vm = model_vm(s->model, o->v[i].vm);

		if (vm->ncopies > 0 || session_complain_of(s, vm->cluster) == 0)
			continue;
		fprintf(stderr, "xendeck: %s is not running on the hosts that "
		    "answered\n", vm->name);
		return ERR_UNREACHABLE;
	}
	return 0;
}

static int
plan_and_confirm(struct order *o, const struct verb_act_args *a,
    const struct verb *v, struct session *s)
{
	int rc;

	if ((rc = read_argument(o, a, s)) != 0 || (rc = check_sources(o, s)) != 0 ||
	    (rc = verb_order_plan(o, v, s)) != 0)
		return rc;
	verb_order_warn(o, s);
	if ((rc = verb_order_check_risks(o, v, a->yes, a->dry_run)) != 0 ||
	    a->dry_run || (rc = verb_order_admit(o, s, a->yes)) != 0)
		return rc;
	if (a->yes || order_is_harmless(o, s->model))
		return 0;
	return verb_order_confirm(o, v, s);
}

/* --- Repairs ---------------------------------------------------------------------- */

/* Whoever has just come cannot tell whether a migration still goes on. */
static void
watch(struct session *s, const struct targets *t)
{
	struct mono end = mono_add_ms(loop_now(), REPAIR_WATCH_MS + 1000);
	bool broken = false;

	for (size_t i = 0; i < t->n; i++) {
		const struct vm *vm = model_vm(s->model, t->v[i]);

		broken |= vm->ncopies > 1 || (vm->ncopies == 1 &&
		    (vm->copies[0].role != COPY_PLAIN ||
		    (vm->copies[0].flags & DOM_SHUTDOWN) != 0));
	}
	if (!broken)
		return;
	fprintf(stderr, "xendeck: waiting %d s to see whether it continues by "
	    "itself\n", REPAIR_WATCH_MS / 1000);
	while (mono_before(loop_now(), end))
		session_turn(s, end);
}

static bool
shows_no_damage(const struct session *s, const struct targets *t)
{
	for (size_t i = 0; i < t->n; i++) {
		const struct vm *vm = model_vm(s->model, t->v[i]);
		struct action a;
		struct plan p;
		bool repairable;

		action_init(&a, ACTION_REPAIR, t->v[i]);
		plan_init(&p);
		repairable = action_plan(&p, &a, s->model, NULL) == 0;
		plan_free(&p);
		if (vm == NULL || vm->ncopies > 1 || repairable)
			return false;
	}
	return true;
}

/* Whether our journal has the dead job of a debt, which may still be open. */
static bool
has_debt(const struct session *s, const struct targets *t)
{
	for (size_t i = 0; i < t->n; i++) {
		const struct vm *vm = model_vm(s->model, t->v[i]);
		const struct hostdebt *x =
		    vm != NULL ? debtindex_open(s->model, vm) : NULL;

		if (x != NULL && x->is_orphan)
			return true;
	}
	return false;
}

/* Returns whether finishing abandoned jobs has left nothing to repair. */
static bool
prepare_repair(struct session *s, const struct order *o, bool finishes)
{
	struct targets t = { .v = x_calloc(o->n, sizeof *t.v), .n = o->n };
	bool done;

	for (size_t i = 0; i < o->n; i++)
		t.v[i] = o->v[i].vm;
	done = finishes && (has_debt(s, &t) || shows_no_damage(s, &t)) &&
	    takeover_finish(s, &t) && shows_no_damage(s, &t);
	if (!done)
		watch(s, &t);
	targets_free(&t);
	return done;
}

/* --- The verb --------------------------------------------------------------------- */

static bool
wants_defs(enum action_kind kind)
{
	return kind == ACTION_START || kind == ACTION_RESTORE ||
	    kind == ACTION_MIGRATE || kind == ACTION_MOVE ||
	    kind == ACTION_RENAME || kind == ACTION_UNPAUSE ||
	    kind == ACTION_DISK_ATTACH || kind == ACTION_SCHED ||
	    /* Pacemaker's state comes with the definitions. */
	    kind == ACTION_SHUTDOWN || kind == ACTION_REBOOT ||
	    kind == ACTION_KILL || kind == ACTION_SAVE || kind == ACTION_REPAIR;
}

static int
act(const struct verb_ctx *ctx, struct session *s, struct verb_act_args *a,
    const struct verb *v)
{
	const struct verb_act_how how = { .keep = verb_keeps(ctx), .dry = a->dry_run,
		.json = a->json, .timeout_ms = a->hard ? 0 : a->timeout_ms };
	struct order o = { .v = NULL };
	int rc;

	s->brief = a->kind != ACTION_SCHED; /* it needs the CPU pools */
	s->calm = a->kind == ACTION_START;
	if (a->hard)
		s->timeout_ms = 0; /* it is the guest's, not the hosts' */
	session_await(s, wants_defs(a->kind) ? NEED_DEFS : NEED_WORD);
	if (a->kind == ACTION_START && verb_keeps(ctx))
		known_recall(s, (const char *const *)a->names, a->nnames, NULL);
	rc = read_order(&o, a, v, s);
	if (rc == 0 && o.n == 0)
		fprintf(stderr, "xendeck: there is nothing to do\n");
	else if (rc == 0 && a->kind == ACTION_REPAIR &&
	    prepare_repair(s, &o, how.keep && !how.dry))
		fprintf(stderr, "xendeck: nothing else is left to repair\n");
	else if (rc == 0)
		rc = plan_and_confirm(&o, a, v, s);
	if (rc == 0)
		rc = verb_act_apply(s, &o.plan, &how);
	order_free(&o);
	return rc;
}

int
verb_act_main(const struct verb_ctx *ctx, const struct verb_call *call)
{
	const struct verb *v = call->verb;
	struct verb_act_args a;
	struct err err = { 0 };
	struct session s;
	int rc;

	if (verb_act_read(&a, call, &err) != 0)
		return verb_usage(v, "%s", err.msg);
	if (a.nnames == 0)
		return verb_usage(v, "missing VM name");
	rc = verb_session(ctx, &s, true);
	if (rc != 0)
		return rc;
	rc = act(ctx, &s, &a, v);
	session_close(&s);
	return rc;
}
