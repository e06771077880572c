/* The verbs that act on VMs: one table, one way. Who is meant is found out from
 * all hosts that answer, the plan is made and refused or shown, the operator is
 * asked, and then it is seen through: a verb ends when the hosts show what
 * became of it, or says that nobody can tell.
 *
 * It is all or nothing: when one of several VMs is refused, nothing is done. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "core/actions/mass.h"
#include "core/base/mem.h"
#include "core/actions/repair.h"
#include "tui/cli/takeover.h"
#include "tui/cli/verb_act.h"
#include "tui/session/known.h"
#include "tui/term/loop.h"
#include "tui/session/target.h"
#include "tui/cli/verb.h"
#include "tui/session/work.h"

/* --- Who is meant --------------------------------------------------------------- */

static void
tell_left_out(struct buf *left)
{
	char *next = left->p, *line;

	while (left->len > 0 && (line = strtok_r(next, "\n", &next)) != NULL)
		fprintf(stderr, "xendeck: %s\n", line);
	buf_free(left);
}

/* xl migrate takes the host behind the VM. */
static void
take_host(struct verb_act_args *a, const struct session *s)
{
	const char *last = a->nnames > 1 ? a->names[a->nnames - 1] : "";
	char hint[400];

	if (action_infos[a->kind].arg != ARG_HOST || a->to != NULL ||
	    conf_find_host(&s->conf, last) == CONF_NO_HOST)
		return;
	if (target_count(s->model, last, hint, sizeof hint) == 0)
		a->to = a->names[--a->nnames];
	else
		fprintf(stderr, "xendeck: %s is both a VM and a host, and is "
		    "read as the VM; for the host, use --to %s\n", last, last);
}

static int
find_targets(struct targets *t, const struct verb_act_args *a,
    const struct session *s)
{
	enum { LEFT_MAX = 1 << 20 };
	struct err err = { 0 };
	struct buf left;
	size_t missing;
	int rc;

	buf_init(&left, LEFT_MAX);
	rc = verb_act_whom(t, a, s->model, &left, &err);
	tell_left_out(&left);
	if (rc == 0)
		return 0;
	missing = session_complain(s);
	session_report_files(s);
	fprintf(stderr, "xendeck: %s%s\n", err.msg, missing != 0 ?
	    " on the hosts that answered" : "");
	return missing != 0 && err.kind == ERR_FAILED ? ERR_UNREACHABLE :
	    (int)err.kind;
}

/* --- The plan -------------------------------------------------------------------- */

static int
find_host(uint32_t *host, const struct verb *v, const struct session *s,
    const char *name)
{
	char hint[128];

	*host = MODEL_NONE;
	if (name == NULL)
		return 0;
	*host = conf_find_host(&s->conf, name);
	if (*host != CONF_NO_HOST)
		return 0;
	return verb_usage(v, "there is no host '%s'%s", name,
	    conf_suggest_host(&s->conf, name, hint, sizeof hint));
}

static int
check_oath(const struct verb_act_args *a, const struct verb *v,
    const struct targets *t, const struct session *s)
{
	struct err err = { 0 };

	return verb_act_check_oath(a, t, s->model, &err) == 0 ? 0 :
	    verb_usage(v, "%s", err.msg);
}

/* saved: see verb_act_saved. */
static int
fill(struct action *action, char **saved, const struct verb_act_args *a,
    const struct verb *v, const struct session *s, uint32_t vm)
{
	struct err err = { 0 };
	int rc = 0;

	action_init(action, a->kind, vm);
	if (find_host(&action->host, v, s, a->on) != 0)
		return ERR_USAGE;
	if (a->kind == ACTION_RESTORE)
		rc = verb_act_saved(action, saved, a, s);
	if (rc != 0)
		return rc;
	if (action_set_arg(action, s->model, *saved != NULL ? *saved : a->text,
	    &err) != 0)
		return verb_fail(&err);
	if (find_host(&action->to, v, s, a->to) != 0)
		return ERR_USAGE;
	verb_act_options(action, a);
	return 0;
}

/* Where only the operator's word is missing; whether it is. */
static bool
hint_oath(const struct verb *v, struct action a, const struct session *s)
{
	struct plan p;
	bool missing;

	if (a.sworn || !verb_has_option(v, "--confirm-down"))
		return false;
	a.sworn = true;
	plan_init(&p);
	missing = action_plan(&p, &a, s->model, NULL) == 0;
	if (missing)
		fprintf(stderr, "xendeck: if you know that it runs nowhere%s, "
		    "add --confirm-down %s\n",
		    a.kind == ACTION_MOVE ? " else" : "",
		    model_vm(s->model, a.vm)->name);
	plan_free(&p);
	return missing;
}

static int
fill_all(struct verb_act_plan *p, const struct verb_act_args *a,
    const struct verb *v, const struct targets *t, const struct session *s)
{
	p->saved = x_calloc(t->n, sizeof *p->saved);
	p->nsaved = t->n;
	for (size_t i = 0; i < t->n; i++) {
		int rc;

		p->v = x_grow(p->v, p->n, &p->cap, sizeof *p->v);
		rc = fill(&p->v[p->n], &p->saved[i], a, v, s, t->v[i]);
		if (rc != 0)
			return rc;
		p->n++;
	}
	return 0;
}

/* All that is wrong is told at once. */
static int
plan_all(struct verb_act_plan *p, const struct verb *v,
    const struct session *s)
{
	bool *silent = x_calloc(s->conf.nclusters, sizeof *silent);
	struct err *errs = x_calloc(p->n, sizeof *errs);
	int worst = 0;

	mass_plan(&p->plan, p->v, p->n, s->model, errs);
	for (size_t i = 0; i < p->n; i++) {
		int rc;

		if (errs[i].kind == ERR_NONE)
			continue;
		rc = verb_fail(&errs[i]);
		if (hint_oath(v, p->v[i], s) || rc == ERR_UNREACHABLE)
			silent[model_vm(s->model, p->v[i].vm)->cluster] = true;
		worst = worst == 0 ? rc : worst;
	}
	/* That a host is silent is half of it: what could be done about it? */
	for (uint32_t i = 0; i < s->conf.nclusters; i++)
		if (silent[i])
			session_complain_of(s, i);
	x_free(silent);
	x_free(errs);
	if (worst != 0 && p->n > 1)
		fprintf(stderr, "xendeck: nothing was done\n");
	return worst;
}

static int
make_plan(struct verb_act_plan *p, const struct verb_act_args *a,
    const struct verb *v, const struct targets *t, struct session *s)
{
	struct work *asked = NULL;
	int rc = fill_all(p, a, v, t, s);

	if (rc == 0 && (a->kind == ACTION_MIGRATE || a->kind == ACTION_MOVE))
		rc = verb_act_look(&asked, p, s);
	if (rc == 0)
		rc = plan_all(p, v, s);
	for (size_t i = 0; i < p->n; i++)
		p->v[i].probes = NULL;
	work_close(asked);
	return rc;
}

static void
free_plan(struct verb_act_plan *p)
{
	x_free(p->v);
	for (size_t i = 0; i < p->nsaved; i++)
		x_free(p->saved[i]);
	x_free(p->saved);
	plan_free(&p->plan);
}

/* --- The verb ---------------------------------------------------------------------- */

/* Returns whether there is a warning. */
static bool
warn(const struct verb_act_plan *p, const struct model *m)
{
	struct buf lines;
	bool any;

	buf_init(&lines, ACTION_WARNINGS_MAX);
	for (size_t i = 0; i < p->n; i++)
		action_warnings(&lines, &p->v[i], m);
	any = lines.len > 0;
	for (char *next = lines.p, *line; any &&
	    (line = strtok_r(next, "\n", &next)) != NULL;)
		fprintf(stderr, "xendeck: warning: %s\n", line);
	buf_free(&lines);
	return any;
}

/* Scripts rename without --yes, so that asks only on a terminal. */
static bool
is_asked(const struct verb_act_plan *p, bool warned, const struct model *m)
{
	return p->n > 1 || p->v[0].sworn ||
	    (warned && p->v[0].kind == ACTION_RENAME && isatty(STDIN_FILENO)) ||
	    action_danger_now(&p->v[0], m) != DANGER_NONE;
}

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
	const struct verb_act_how how = { .keep = !ctx->demo, .dry = a->dry_run,
		.json = a->json, .timeout_ms = a->hard ? 0 : a->timeout_ms };
	struct targets t = { 0 };
	struct verb_act_plan p = { 0 };
	bool warned;
	int rc;

	s->brief = a->kind != ACTION_SCHED; /* it needs the CPU pools */
	if (a->hard)
		s->timeout_ms = 0; /* it is the guest's, not the hosts' */
	session_await(s, wants_defs(a->kind) ? NEED_DEFS : NEED_WORD);
	if (a->kind == ACTION_START && !ctx->demo)
		known_recall(s, (const char *const *)a->names, a->nnames, NULL);
	plan_init(&p.plan);
	take_host(a, s);
	rc = find_targets(&t, a, s);
	if (rc == 0 && t.n == 0) {
		fprintf(stderr, "xendeck: there is nothing to do\n");
		rc = verb_act_apply(s, &p.plan, &how);
		goto out;
	}
	if (rc == 0 && a->kind == ACTION_REPAIR && how.keep && !how.dry &&
	    shows_no_damage(s, &t) && takeover_finish(s, &t) &&
	    shows_no_damage(s, &t)) {
		fprintf(stderr, "xendeck: nothing else is left to repair\n");
		rc = verb_act_apply(s, &p.plan, &how);
		goto out;
	}
	if (rc == 0 && a->kind == ACTION_REPAIR)
		watch(s, &t);
	if (rc == 0)
		rc = check_oath(a, v, &t, s);
	if (rc == 0)
		rc = make_plan(&p, a, v, &t, s);
	if (rc != 0)
		goto out;
	warned = warn(&p, s->model);
	if (a->dry_run) {
		rc = verb_act_apply(s, &p.plan, &how);
		goto out;
	}
	rc = verb_act_admit(&p.plan, s, a->yes);
	if (rc == 0 && !a->yes && is_asked(&p, warned, s->model)) {
		rc = verb_act_confirm(&p, s);
		if (rc == 0)
			session_refresh(s);
	}
	if (rc == 0)
		rc = verb_act_apply(s, &p.plan, &how);
out:
	targets_free(&t);
	free_plan(&p);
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
