/* Steps of a rolling update. Each is a process with a session of its own, and
 * uses the planner and the job engine as `maintenance` does. The journal has
 * the VMs that are away, so a later update can move them back. */
#include "tui/cmd/host/update_steps.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/actions/autostart.h"
#include "core/actions/comeback.h"
#include "core/actions/mass.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/base/words.h"
#include "core/hosts/update.h"
#include "core/model/pacemaker.h"
#include "core/safety/start_risk.h"
#include "tui/cmd/cluster/verb_plan.h"
#include "tui/cmd/host/commands.h"
#include "tui/cmd/host/update_moves.h"
#include "tui/cmd/vm/verb_act.h"
#include "tui/session/preflight.h"
#include "tui/term/loop.h"

enum { SETTLE_MS = 10 * 60 * 1000, LOOK_MS = 5000 };

struct update_step {
	struct session s;
	const struct update_args *args;
	const struct host *host;
	const char *reason; /* of its maintenance */
	const char *token;  /* of its task */
};

/* The job puts its own words before the reason. */
static int
fail(const struct err *err)
{
	fprintf(stderr, "%s\n", err->msg);
	return ERR_FAILED;
}

static void
look_again(struct update_step *u)
{
	struct mono again = mono_add_ms(loop_now(), LOOK_MS);

	while (mono_before(loop_now(), again))
		session_turn(&u->s, again);
}

/* Raises the alarm of the host's failed update. A text of NULL ends it. */
static void
set_alarm(struct update_step *u, const char *text)
{
	const struct model *m = u->s.model;
	struct notice n = notice_now(m, NOTICE_LOST_JOBS, u->host->cluster,
	    u->host->name, text != NULL ? text : "");
	struct work *w;

	if (text == NULL && notice_find(m, n.kind, n.cluster, n.name) == NULL)
		return;
	if (text == NULL)
		n.until_ms = 0;
	if ((w = work_open(&u->s, true, NULL, NULL)) != NULL)
		work_notice(w, &n);
	work_close(w);
}

/* It may take hours, so only the step's own limit applies. */
static void
await_resync(struct update_step *u)
{
	struct err why;
	bool told = false;

	while (u->host->health == HOST_LIVE &&
	    update_mirrors_of(u->host, u->s.model, &why) ==
		UPDATE_MIRRORS_RESYNC) {
		if (!told)
			puts(why.msg);
		told = true;
		look_again(u);
	}
}

/* --- Moving VMs --- */

static int
solve(struct replan *r, struct update_step *u, enum reorg_goal kind)
{
	struct err err = { 0 };

	*r = (struct replan){ .cluster = 0 };
	if (update_moves_solve(r, &u->s, u->host, kind, u->args, &err) != 0)
		return fail(&err);
	return 0;
}

/* The job shows only a step's last line, which must have the cause. */
static int
apply(struct update_step *u, const struct plan *p)
{
	struct verb_act_end end = { .failed = REQ_NONE };
	int rc = verb_act_carry_out(&u->s, p, true, 0, &end);

	if (rc != 0 && end.words[0] != '\0')
		fprintf(stderr, "%s\n", end.words);
	return rc;
}

static int
carry_out(const struct replan *r, struct update_step *u)
{
	struct verb_plan v = { .verb = &verb_update,
		.s = &u->s,
		.planning = { .r = *r, .yes = true, .cold = true } };
	const struct risks *risks = &v.order.plan.risks;
	const char *option = risk_infos[RISK_PLAINTEXT].option, *plain;
	int rc;

	if (stepcodec_lists(u->args->words, option))
		v.planning.allowed = RISK_BIT(RISK_PLAINTEXT);
	if ((rc = verb_plan_steps(&v)) == 0)
		rc = verb_plan_ask(&v);
	plain = risks->why[RISK_PLAINTEXT];
	if ((risks_open(risks) & RISK_BIT(RISK_PLAINTEXT)) != 0)
		fprintf(stderr,
		    "%.*s; to accept that, repeat the command with %s\n",
		    (int)strcspn(plain, "\n"), plain, option);
	if (rc == 0 && v.order.plan.n > 0)
		rc = apply(u, &v.order.plan);
	order_free(&v.order); /* the planning is only borrowed */
	return rc;
}

/* The least important VM that goes to another release of Xen; or NULL. */
static const struct move *
find_canary(const struct replan *r, const struct model *m)
{
	const struct move *best = NULL;

	for (const struct move *v = r->reorg.v; v < r->reorg.v + r->reorg.n;
	     v++) {
		const struct fleet_host *hosts = r->fleet.hosts;

		if (v->kind == MOVE_LIVE && v->nafter == 0 &&
		    host_xen_release(model_host(m, hosts[v->from].id)) !=
			host_xen_release(model_host(m, hosts[v->to].id)) &&
		    (best == NULL ||
			r->fleet.vms[v->vm].priority >
			    r->fleet.vms[best->vm].priority))
			best = v;
	}
	return best;
}

/* Across releases the VMs go one by one, so that the first failure stops the
 * others. It leaves the last plan in r. */
static int
move_all(struct replan *r, struct update_step *u, enum reorg_goal kind)
{
	const struct move *canary;

	while (r->reorg.n > 1 &&
	    (canary = find_canary(r, u->s.model)) != NULL) {
		struct move one = *canary;
		struct replan part = *r;
		int rc;

		part.reorg = (struct reorg){ .goal = kind, .v = &one, .n = 1 };
		rc = carry_out(&part, u);
		replan_free(r);
		if (rc != 0 || (rc = solve(r, u, kind)) != 0)
			return rc;
	}
	return carry_out(r, u);
}

/* Shuts down or saves what is still there. The maintenance remembers them. */
static int
stop_the_rest(struct update_step *u, const struct goal *evacuation)
{
	const struct model *m = u->s.model;
	struct action *v = x_calloc(model_nvms(m) + 1, sizeof *v);
	struct err *errs = x_calloc(model_nvms(m) + 1, sizeof *errs);
	uint32_t *vms = x_calloc(model_nvms(m) + 1, sizeof *vms);
	enum action_kind kind =
	    strcmp(u->args->stuck, "save") == 0 ? ACTION_SAVE : ACTION_SHUTDOWN;
	struct plan p;
	size_t n = 0, checks;
	struct err err = { 0 };
	int rc = 0;

	FOR_EACH_VM (vm, m)
		if (vm_copy_on(vm, u->host->id) != NULL)
			vms[n++] = vm->id;
	mass_sort(vms, n, kind, m);
	for (size_t i = 0; i < n; i++)
		action_init(&v[i], kind, vms[i]);
	x_free(vms);
	plan_init(&p);
	for (size_t i = 0; rc == 0 && i < n; i++)
		if (v[i].kind == ACTION_SHUTDOWN &&
		    comeback_plan(&p, m, model_vm(m, v[i].vm), u->host->id,
			COMEBACK_WITH_HOST, &err) != 0)
			rc = fail(&err);
	checks = p.n;
	mass_plan(&p, v, n, m, errs);
	plan_require(&p, checks);
	p.risks.allowed |= RISK_BIT(RISK_PLAINTEXT); /* the update has asked */
	p.goal = goal_copy(evacuation);
	for (size_t i = 0; rc == 0 && i < n; i++)
		if (errs[i].kind != ERR_NONE)
			rc = fail(&errs[i]);
	if (rc == 0 && n > 0)
		rc = apply(u, &p);
	plan_free(&p);
	x_free(errs);
	x_free(v);
	return rc;
}

static int
step_empty(struct update_step *u)
{
	bool blocks = strcmp(u->args->stuck, "block") == 0;
	struct replan r = { .cluster = 0 };
	struct err err = { 0 };
	int rc = 0;

	set_alarm(u, NULL);
	await_resync(u);
	if (update_moves_empty(&r, &u->s, u->host, u->args, &err) != 0)
		rc = fail(&err);
	if (rc == 0)
		rc = verb_maintenance_mark(&u->s, u->host->id, true, u->reason,
		    false);
	if (rc == 0)
		rc = move_all(&r, u, REORG_EVACUATE);
	session_refresh(&u->s);
	if (rc == 0 && !blocks) {
		rc = stop_the_rest(u, &r.goal);
		session_refresh(&u->s);
	}
	replan_free(&r);
	if (rc != 0)
		return rc;
	if (u->host->ncopies > 0) {
		fprintf(stderr, "it still has VMs\n");
		return ERR_FAILED;
	}
	puts("it is empty");
	return 0;
}

/* The VM, if it was stopped for this host's maintenance; or NULL. */
static const struct vm *
stopped_vm(const struct update_step *u, size_t i)
{
	const struct model *m = u->s.model;
	const struct away *away = model_away(m, i);

	if (away->host != u->host->id || away_state(away, m) != AWAY_STOPPED)
		return NULL;
	return model_vm_alike(m, away->cluster, &away->uuid, away->name);
}

/* A VM whose saved state is missing or outdated is started with the others. */
static int
restore_saved(struct update_step *u)
{
	const struct verb_act_args none = { .kind = ACTION_RESTORE };
	const struct model *m = u->s.model;
	struct err err = { 0 };
	struct plan p;
	int rc = 0;

	plan_init(&p);
	for (size_t i = 0; rc == 0 && i < model_naway(m); i++) {
		struct order_target t = { .host = MODEL_NONE };
		struct action a;

		if (stopped_vm(u, i) == NULL)
			continue;
		action_init(&a, ACTION_RESTORE, stopped_vm(u, i)->id);
		t.vm = a.vm;
		if (!start_risk_ran_since_save(m, model_vm(m, a.vm)) &&
		    verb_act_saved(&t, &none, &u->s) == 0) {
			a.host = t.host;
			a.arg = t.path;
			if (action_plan(&p, &a, m, &err) != 0)
				rc = fail(&err);
		}
		autostart_enable(&p, m, model_vm(m, a.vm), u->host->id);
		x_free(t.path);
	}
	if (rc == 0 && p.n > 0)
		rc = apply(u, &p);
	plan_free(&p);
	return rc;
}

static int
step_return(struct update_step *u)
{
	struct replan r = { .cluster = 0 };
	struct err err = { 0 };
	int rc = 0;

	set_alarm(u, NULL);
	if (host_kept_empty(u->host) &&
	    !str_same(u->host->kept_why, u->reason)) {
		puts("it stays in the maintenance that it was in before");
		return 0;
	}
	if (strcmp(u->args->stuck, "save") == 0)
		rc = restore_saved(u);
	if (rc == 0)
		rc = verb_maintenance_mark(&u->s, u->host->id, false, NULL,
		    false);
	if (rc == 0)
		rc = solve(&r, u, REORG_RETURN);
	if (rc == 0)
		rc = move_all(&r, u, REORG_RETURN);
	if (rc == 0 && r.reorg.nleft > 0) {
		update_moves_refuse(&r, "", &err);
		rc = fail(&err);
	}
	if (rc == 0)
		printf("%s, and its VMs are back\n",
		    str_same(u->reason, UPDATE_REASON) ?
			"it is updated" :
			"its fence device is verified");
	replan_free(&r);
	return rc;
}

/* --- After the reboot --- */

static void
list_pools(struct update_step *u)
{
	struct work *w = work_open(&u->s, false, NULL, NULL);

	if (w == NULL)
		return;
	work_inventory(w, &(struct inventory_want){ .parts = WANT_POOLS });
	while (work_probing(w) > 0)
		preflight_wait(w, &u->s);
	work_close(w);
}

static int
check_host(struct update_step *u, struct err *err)
{
	const struct model *m = u->s.model;
	const struct host *h = u->host;

	if (h->health != HOST_LIVE || h->facts.xen_version == NULL ||
	    model_defs(m, h->id) == NULL)
		return err_set(err, ERR_FAILED, "it does not run Xen: %s",
		    h->reason != NULL ? h->reason : "xl does not answer");
	for (size_t i = 0; i < u->args->bridges.n; i++)
		if (hostsetup_get(model_setup(m, h->id), "link",
			u->args->bridges.v[i]) == NULL)
			return err_set(err, ERR_FAILED,
			    "its bridge %.64s is missing",
			    u->args->bridges.v[i]);
	if (pacemaker_has_guard(m, h->cluster) &&
	    pacemaker_check_guard(m, h->id, err) != 0)
		return -1;
	list_pools(u);
	for (size_t i = 0; i < u->args->pools.n; i++)
		if (pool_choose(m, h->id, u->args->pools.v[i]) == NULL)
			return err_set(err, ERR_FAILED,
			    "its pool %.200s is missing", u->args->pools.v[i]);
	if (update_check_sides_up(h, m, err) != 0) {
		puts("waiting for DRBD to start");
		return -1;
	}
	await_resync(u);
	return update_mirrors_of(h, m, err) == UPDATE_MIRRORS_OK ? 0 : -1;
}

static int
step_check(struct update_step *u)
{
	struct mono end = mono_add_ms(loop_now(), SETTLE_MS);
	struct err err = { 0 };

	while (check_host(u, &err) != 0) {
		if (mono_reached(end, loop_now()))
			return fail(&err);
		look_again(u);
	}
	printf("it runs Xen %s\n", u->host->facts.xen_version);
	return 0;
}

/* --- After a failure --- */

static bool
is_own_reboot(const struct ledger_step *x, const struct update_step *u)
{
	return str_same(x->op, request_op_name(REQ_TASK)) &&
	    x->value == strtoll(u->token, NULL, 16) && x->arg2 != NULL &&
	    taskstep_named(x->arg2)->reboots;
}

/* Whether the journal shows that the task has not told its host to go down. */
static bool
stays_up(const struct update_step *u)
{
	const struct ledger_filter open = { .word = u->host->name,
		.only_open = true };
	struct ledger_job *v = NULL;
	bool is_proven = false;
	size_t n = 0;

	wiring_history(&u->s.conf, &open, &v, &n, NULL);
	for (size_t i = 0; i < n; i++)
		for (const struct ledger_step *x = v[i].steps;
		     x < v[i].steps + v[i].nsteps; x++)
			if (is_own_reboot(x, u))
				is_proven = x->run_id == NULL ||
				    x->status == TASKSTEP_EXIT_UNTOUCHED;
	wiring_history_free(v, n);
	return is_proven;
}

/* A saved VM is left to its restore, as a start would lose its memory. */
static void
start_stopped(struct update_step *u)
{
	const struct model *m = u->s.model;
	struct action *v = x_calloc(model_naway(m) + 1, sizeof *v);
	struct err *errs = x_calloc(model_naway(m) + 1, sizeof *errs);
	uint32_t *vms = x_calloc(model_naway(m) + 1, sizeof *vms);
	struct plan p;
	size_t n = 0;

	for (size_t i = 0; i < model_naway(m); i++) {
		const struct vm *vm = stopped_vm(u, i);

		if (vm != NULL &&
		    notice_find(m, NOTICE_SAVED, vm->cluster, vm->name) == NULL)
			vms[n++] = vm->id;
	}
	mass_sort(vms, n, ACTION_START, m);
	for (size_t i = 0; i < n; i++) {
		action_init(&v[i], ACTION_START, vms[i]);
		v[i].host = u->host->id;
	}
	plan_init(&p);
	if (mass_plan(&p, v, n, m, errs) > 0)
		apply(u, &p);
	for (size_t i = 0; i < n; i++)
		if (errs[i].kind != ERR_NONE)
			fail(&errs[i]);
	plan_free(&p);
	x_free(vms);
	x_free(errs);
	x_free(v);
}

static bool
may_have_stopped(const struct update_args *args)
{
	return args->stuck[0] != '\0' && strcmp(args->stuck, "block") != 0;
}

/* Lets the VMs that could not move run again, if their host stays up. The
 * others stay away, since its maintenance goes on. */
static void
revive_stuck(struct update_step *u)
{
	if (!may_have_stopped(u->args) || u->host->health != HOST_LIVE ||
	    !host_kept_empty(u->host) ||
	    !str_same(u->host->kept_why, u->reason) || !stays_up(u))
		return;
	if (strcmp(u->args->stuck, "save") == 0)
		restore_saved(u);
	session_refresh(&u->s);
	start_stopped(u);
	session_refresh(&u->s);
}

static const char *
state_of(const struct host *h)
{
	if (h->health != HOST_LIVE)
		return "is unreachable";
	return host_kept_empty(h) ? "is in maintenance" : "is in service";
}

/* One line, as the job shows only a step's last one. */
static int
step_report(struct update_step *u)
{
	size_t done = 0, waiting = 0;
	bool before = true;
	char text[NOTICE_TEXT];

	snprintf(text, sizeof text, "the %s of %s has failed",
	    str_same(u->reason, UPDATE_REASON) ? "update" : "fence test",
	    u->host->name);
	set_alarm(u, text);
	revive_stuck(u);
	if (!str_same(u->reason, UPDATE_REASON)) {
		printf("%s %s with %u VM%s\n", u->host->name, state_of(u->host),
		    u->host->ncopies, words_plural(u->host->ncopies));
		return 0;
	}
	for (size_t i = 0; i < u->args->hosts.n; i++) {
		const char *name = u->args->hosts.v[i];
		bool failed = strcmp(name, u->host->name) == 0;

		before &= !failed;
		if (before)
			printf("%s%s", done++ > 0 ? ", " : "updated: ", name);
		else if (failed)
			printf("%sfailed: %s, which %s with %u VM%s",
			    done > 0 ? "; " : "", name, state_of(u->host),
			    u->host->ncopies, words_plural(u->host->ncopies));
		else
			printf("%s%s",
			    waiting++ > 0 ? ", " : "; untouched: ", name);
	}
	puts(". To go on, repeat the command with --if-needed");
	return 0;
}

static int (*const functions[TASKSTEPS])(struct update_step *u) = {
	[TASKSTEP_UPDATE_EMPTY] = step_empty,
	[TASKSTEP_UPDATE_CHECK] = step_check,
	[TASKSTEP_UPDATE_RETURN] = step_return,
	[TASKSTEP_UPDATE_REPORT] = step_report,
};

static void
ignore(const struct conf_errors *errors)
{
	(void)errors;
}

/* An update takes hours, and a host that was added meanwhile may run any VM. */
static bool
file_has_new_host(struct verb_ctx ctx)
{
	struct conf own, saved;
	bool found = false;

	conf_init(&own);
	conf_init(&saved);
	ctx.report = ignore;
	verb_conf(&ctx, &own);
	ctx.settings = NULL;
	verb_conf(&ctx, &saved);
	for (size_t i = 0; i < saved.nhosts; i++)
		found |=
		    conf_find_host(&own, saved.hosts[i].name) == CONF_NO_HOST;
	conf_free(&saved);
	conf_free(&own);
	return found;
}

static int
run(const struct taskstep *step, const struct verb_ctx *ctx,
    const struct stepargs *args)
{
	struct update_step u = { .args = &args->update,
		.token = args->token,
		.reason = args->part[0] != '\0' ? args->part : UPDATE_REASON };
	const char *name = args->host;
	uint32_t host;
	struct verb_ctx with = *ctx;
	int rc;

	if (file_has_new_host(with))
		with.settings = NULL;
	rc = verb_session(&with, &u.s,
	    step->id != TASKSTEP_UPDATE_REPORT || may_have_stopped(u.args));
	if (rc != 0)
		return rc;
	host = conf_find_host(&u.s.conf, name);
	if (host == CONF_NO_HOST) {
		fprintf(stderr, "there is no host '%s'\n", name);
		rc = ERR_FAILED;
	} else {
		/* An emptied host's neighbours are busy. */
		u.s.timeout_ms = SETTLE_MS / 4;
		session_await(&u.s, NEED_DEFS);
		u.host = model_host(u.s.model, host);
		rc = functions[step->id](&u);
	}
	session_close(&u.s);
	return rc;
}

int
update_steps_run(const struct verb_ctx *ctx, char *const *words)
{
	const struct taskstep *step = taskstep_named(words[0]);
	struct err err;
	struct arena mem = { NULL };
	struct stepargs a;
	struct buf args;
	int rc;

	if (functions[step->id] == NULL)
		return -1;
	/* The job takes the last line of both streams for the result. */
	setvbuf(stdout, NULL, _IOLBF, 0);
	buf_init(&args, (size_t)2 * TASK_MAX);
	buf_puts(&args, "\n");
	while (*++words != NULL)
		buf_printf(&args, "%s\n", *words);
	a = stepcodec_read(&mem, args.p);
	rc = taskstep_check(step, &a, &err) == 0 ? run(step, ctx, &a) :
						   verb_fail(&err);
	arena_free(&mem);
	buf_free(&args);
	return rc;
}
