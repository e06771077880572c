/* Reorganising: from a key to a plan, changes to it, and the box in which it is
 * agreed to. What takes long, others do beside the loop: the plan itself, and asking
 * the hosts what its steps depend on. */
#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/ha/failover.h"
#include "core/ha/heldvm.h"
#include "core/model/notice.h"
#include "tui/console/app_action.h"
#include "tui/console/app_action_keys.h"
#include "tui/console/app_action_run.h"
#include "tui/console/app_cmd.h"
#include "tui/console/app_forecast.h"
#include "tui/console/command.h"
#include "tui/console/command_plan.h"
#include "tui/console/command_words.h"
#include "tui/views/menu.h"
#include "tui/views/planview.h"
#include "tui/views/view.h"

/* --- Making one ---------------------------------------------------------------- */

static void
spare_held(struct app *a)
{
	struct replan *r = &a->ui.planning.r;

	if (r->failover)
		heldvm_spare(&r->fleet, a->jobs, a->others, a->model);
}

/* The world of now, the same wishes. */
static void
make(struct app *a)
{
	struct planning *p = &a->ui.planning;
	struct err err = { 0 };

	p->asked = p->heard = p->yes = false;
	p->changed[0] = '\0';
	if (replan_look(&p->r, a->model, &err) != 0) {
		p->state = PLANNING_FAILED;
		snprintf(p->error, sizeof p->error, "%s", err.msg);
		return;
	}
	spare_held(a);
	p->state = PLANNING_WAITS;
	a->fx.solve = true;
}

/* Until one of them makes it compute again. */
static void
press_waiting_keys(struct app *a)
{
	struct planning *p = &a->ui.planning;

	while (p->nahead > 0 && p->state == PLANNING_READY &&
	    ui_context(&a->ui) == CTX_PLAN) {
		const struct binding *b =
		    keymap_find(&a->keys, CTX_PLAN, p->ahead[0], a->demo);

		memmove(p->ahead, p->ahead + 1, --p->nahead * sizeof *p->ahead);
		if (b != NULL)
			app_run(a, b->cmd);
	}
	if (p->state != PLANNING_WAITS)
		p->nahead = 0;
}

void
app_plan_came(struct app *a, const struct reorg *r)
{
	struct planning *p = &a->ui.planning;
	struct reorg gone = { .v = NULL };

	if (p->state == PLANNING_FORECASTS) {
		app_forecast_came(a, r);
		return;
	}
	reorg_free(&p->r.reorg);
	p->r.reorg = r != NULL ? *r : gone;
	if (p->state == PLANNING_NONE) /* it was closed meanwhile */
		return;
	p->state = r != NULL ? PLANNING_READY : PLANNING_FAILED;
	if (r == NULL)
		snprintf(p->error, sizeof p->error, "Cannot compute the plan: "
		    "could not start a process for it.");
	p->row = planning_row(p);
	p->vm = planning_line(p, p->row).vm;
	p->asked = r != NULL && p->r.supposed.n == 0 && a->no_work == NULL &&
	    a->ui.time.mode == TIME_NOW;
	a->fx.ask_moves = p->asked;
	if (p->yes)
		cmd_plan_run(a);
	p->yes = p->wants_run;
	press_waiting_keys(a);
}

/* The job that takes VMs off the host that g brings to it, or the other way round. One
 * that is being cancelled begins nothing more. */
static const struct job *
contrary(const struct app *a, const struct goal *g, uint32_t cluster)
{
	struct goal other = *g;
	const struct job *job;

	if (g->kind != REORG_EVACUATE && g->kind != REORG_RETURN)
		return NULL;
	other.kind = g->kind == REORG_RETURN ? REORG_EVACUATE : REORG_RETURN;
	job = goal_job(a->jobs, &other, cluster);
	return job != NULL && !job->cancelling ? job : NULL;
}

/* Twice the same steps get in each other's way, and so do contrary ones. A plan for
 * what is supposed is only looked at. */
static bool
is_under_way(struct app *a, const struct goal *g, uint32_t cluster)
{
	char jobs[KEYMAP_NAME], cancel[KEYMAP_NAME];
	const struct job *job;

	if (a->ui.supposed.n > 0 || g->kind == REORG_PLACE)
		return false;
	keymap_first(jobs, &a->keys, "tab-jobs");
	if ((job = goal_job(a->jobs, g, cluster)) != NULL)
		app_say(a, STYLE_WARN, "Tab %s shows what is already in progress: "
		    "%.200s.", jobs, job->title);
	else if ((job = contrary(a, g, cluster)) != NULL)
		app_say(a, STYLE_WARN, "Cancel this first (%s on tab %s): %.200s.",
		    keymap_first(cancel, &a->keys, "cancel-job"),
		    jobs, job->title);
	return job != NULL;
}

/* A failover is always confirmed here. */
bool
app_plan_open(struct app *a, struct planning *read)
{
	struct planning *p = &a->ui.planning;

	if (is_under_way(a, &read->r.goal, read->r.cluster))
		return false;
	planning_close(p);
	*p = *read;
	*read = (struct planning){ .state = PLANNING_NONE };
	p->vm = MODEL_NONE;
	p->yes &= !p->dry && !p->r.failover;
	spare_held(a);
	a->fx.solve = true;
	app_push(a, VIEW_PLAN, a->ui.sel);
	if (p->dry)
		app_say(a, STYLE_STATUS, "This is a dry run: it changes nothing.");
	return true;
}

/* For that host, or for that cluster if the goal names no host. */
static void
open_goal(struct app *a, enum reorg_goal kind, uint32_t host, uint32_t cluster)
{
	const char *words[] = { goal_infos[kind].word, "--cluster",
		model_conf(a->model)->clusters[cluster].name,
		goal_infos[kind].takes != GOAL_NOTHING ?
		    model_host(a->model, host)->name : NULL, NULL };

	command_plan_words(a, "plan", words);
}

/* After a failover, the next step is to switch the host on again. */
static void
offer_power(struct app *a)
{
	const struct host *h = advise_power_on(a->model);
	char line[LINEEDIT_MAX];

	if (h == NULL) {
		app_say(a, STYLE_STATUS, "No host needs a failover or a failback. "
		    ":forecast previews a failure.");
		return;
	}
	snprintf(line, sizeof line, "fence %s on", h->name);
	command_run(a, line);
}

void
cmd_failover(struct app *a)
{
	struct words hosts = { .v = NULL };
	struct goal g = { .names = NULL };
	struct advice x;
	uint32_t cluster;

	if (!advise_offer(&x, a->model, a->jobs)) {
		offer_power(a);
		return;
	}
	cluster = model_host(a->model, x.host)->cluster;
	if (x.goal == REORG_RETURN || x.goal == REORG_BALANCE) {
		open_goal(a, x.goal, x.host, cluster);
	} else if (failover_goal(&g, cluster, a->model)) {
		for (size_t i = 0; i < g.n; i++)
			words_append(&hosts, g.names[i]);
		command_plan_words(a, "failover", (const char *const *)hosts.v);
	}
	words_free(&hosts);
	goal_free(&g);
}

/* --- The menu of goals ------------------------------------------------------------- */

uint32_t
app_host_meant(struct app *a)
{
	const struct layer *l = app_layer(a);
	const struct sheet_list *list = &a->ui.list;
	uint32_t host = a->rows.n == 0 && l->view != VIEW_DETAIL ? MODEL_NONE :
	    app_host_of(a, l->view == VIEW_DETAIL ? l->about : a->ui.sel);

	if (l->view == VIEW_FORECAST)
		return a->ui.forecast.host;
	if (l->view == VIEW_LIST && list->row < list->table.n &&
	    list->table.rows[list->row].about.host != NULL)
		host = conf_find_host(model_conf(a->model),
		    list->table.rows[list->row].about.host);
	return host < model_nhosts(a->model) ? host : MODEL_NONE;
}

uint32_t
app_cluster(struct app *a)
{
	uint32_t host = app_host_meant(a);

	if (host != MODEL_NONE)
		return model_host(a->model, host)->cluster;
	return a->rows.n > 0 && a->ui.sel.kind == ROW_CLUSTER ? a->ui.sel.id :
	    0;
}

/* On the row of a cluster where one has died with VMs, that one is meant. */
static uint32_t
dead_host(const struct app *a, uint32_t cluster)
{
	FOR_EACH_HOST (h, a->model)
		if (h->cluster == cluster && h->health == HOST_DOWN &&
		    h->ncopies > 0)
			return h->id;
	return MODEL_NONE;
}

/* It begins with what is suggested, or with what else is likely. */
void
cmd_plan(struct app *a)
{
	const struct host *h;
	struct advice x;

	a->ui.menu = MENU_GOALS;
	a->ui.menu_at = 0;
	a->ui.menu_host = app_host_meant(a);
	a->ui.menu_cluster = app_cluster(a);
	if (a->ui.menu_host == MODEL_NONE)
		a->ui.menu_host = dead_host(a, a->ui.menu_cluster);
	if (a->ui.menu_host == MODEL_NONE)
		return;
	h = model_host(a->model, a->ui.menu_host);
	if (host_kept_empty(h) && h->health == HOST_LIVE && h->ncopies == 0)
		x.goal = MENU_MAINTENANCE; /* its end is all that is left to do */
	else if (advise(&x, a->model, a->alarms, a->jobs,
	    a->ui.menu_host))
		;
	else if (h->health == HOST_DOWN)
		x.goal = REORG_DOWN; /* nor can anything else be done about it */
	else
		return;
	for (size_t i = 0; i < menu_ngoals(&a->ui); i++)
		if (menu_goal(&a->ui, i) == x.goal)
			a->ui.menu_at = i;
}

void
app_goal_choose(struct app *a, size_t i)
{
	enum reorg_goal kind = menu_goal(&a->ui, i);

	if (kind == MENU_MAINTENANCE)
		app_maintenance_toggle(a, a->ui.menu_host);
	else
		open_goal(a, kind, a->ui.menu_host, a->ui.menu_cluster);
}

/* --- Changing it --------------------------------------------------------------------- */

void
app_plan_move(struct app *a, long by)
{
	struct planning *p = &a->ui.planning;
	long n = (long)planning_count(p), at = (long)planning_row(p) + by;
	long h = plan_steps(p, app_layout(a).body).h;

	at = at >= n ? n - 1 : at;
	p->row = at > 0 ? (size_t)at : 0;
	p->vm = planning_line(p, p->row).vm;
	if (p->top > (long)p->row)
		p->top = (int)p->row;
	if (p->top < (long)p->row - h + 1)
		p->top = (int)((long)p->row - h + 1);
}

void
app_plan_click(struct app *a, int line)
{
	struct planning *p = &a->ui.planning;
	struct rect body = app_layout(a).body;
	struct rect steps = plan_steps(p, body);
	long at = p->top + line - (steps.y - body.y);

	if (p->state != PLANNING_READY || at < p->top ||
	    at >= p->top + steps.h ||
	    at >= (long)planning_count(p))
		return;
	p->row = (size_t)at;
	p->vm = planning_line(p, p->row).vm;
}

static const struct vm *
selected(struct app *a)
{
	struct planning *p = &a->ui.planning;
	const struct vm *vm = p->state == PLANNING_READY &&
	    planning_count(p) > 0 ? model_vm(a->model, p->vm) : NULL;

	if (vm != NULL && planning_line(p, planning_row(p)).kind == PLANNING_STAY)
		vm = NULL;
	if (vm == NULL)
		app_say(a, STYLE_WARN, "There is no step here.");
	return vm;
}

void
cmd_plan_leave_out(struct app *a)
{
	struct planning *p = &a->ui.planning;
	const struct vm *vm = selected(a);
	const struct replan_edit *e;

	if (vm == NULL)
		return;
	e = replan_edit_of(&p->r, vm->id);
	if (e != NULL && e->host == MODEL_NONE)
		replan_drop_edit(&p->r, vm->id);
	else
		replan_set_edit(&p->r, vm->id, MODEL_NONE);
	make(a);
}

/* What is left of it is looked at before it is agreed to. */
void
cmd_plan_without(struct app *a)
{
	uint32_t vm = a->ui.act.order.stuck;

	if (a->ui.act.stage != ACT_REFUSED || vm == MODEL_NONE)
		return;
	app_action_leave(a);
	replan_set_edit(&a->ui.planning.r, vm, MODEL_NONE);
	make(a);
	app_say(a, STYLE_STATUS, "This is the plan without %.100s: review it.",
	    model_vm(a->model, vm) != NULL ? model_vm(a->model, vm)->name :
	    "that VM");
}

void
cmd_plan_elsewhere(struct app *a)
{
	const struct vm *vm = selected(a);

	if (vm == NULL)
		return;
	a->ui.menu = MENU_PLACES;
	a->ui.menu_vm = vm->id;
	a->ui.menu_at = 0;
	a->ui.menu_cluster = a->ui.planning.r.cluster;
}

void
app_place_choose(struct app *a, size_t i)
{
	struct planning *p = &a->ui.planning;

	if (i == 0)
		replan_drop_edit(&p->r, a->ui.menu_vm);
	else
		replan_set_edit(&p->r, a->ui.menu_vm, menu_place(&p->r, i - 1));
	make(a);
}

static void
shift(struct app *a, bool later)
{
	struct planning *p = &a->ui.planning;
	size_t at = planning_row(p);
	struct err err;

	if (selected(a) == NULL)
		return;
	if (planning_line(p, at).kind != PLANNING_MOVE)
		app_say(a, STYLE_WARN, "That is not a step.");
	else if (reorg_shift(&p->r.reorg, &p->r.fleet, &p->r.want, &at, later,
	    &err) != 0)
		app_say(a, STYLE_WARN, "%s.", err.msg);
	else
		app_plan_move(a, (long)at - (long)planning_row(p));
}

void
cmd_plan_earlier(struct app *a)
{
	shift(a, false);
}

void
cmd_plan_later(struct app *a)
{
	shift(a, true);
}

void
cmd_plan_anew(struct app *a)
{
	replan_forget_refusals(&a->ui.planning.r);
	make(a);
}

void
cmd_plan_disks(struct app *a)
{
	struct replan *r = &a->ui.planning.r;

	r->with_disks = !r->with_disks;
	cmd_plan_anew(a);
	app_say(a, STYLE_STATUS, "This plan %s local disks.", r->fleet.with_disks ?
	    "may copy" : "does not copy");
}

/* --- While it is looked at ------------------------------------------------ */

/* Looking costs as much as beginning a plan: not with every observation. */
void
app_plan_watch(struct app *a)
{
	enum { WATCH_MS = 2000 };
	struct planning *p = &a->ui.planning;
	struct err err = { .msg = "" };
	char key[KEYMAP_NAME];

	if (app_layer(a)->view != VIEW_PLAN || p->state != PLANNING_READY ||
	    a->ui.time.mode != TIME_NOW || p->r.supposed.n > 0 ||
	    p->generation == model_generation(a->model) ||
	    !mono_reached(mono_add_ms(p->looked, WATCH_MS), a->now))
		return;
	p->generation = model_generation(a->model);
	p->looked = a->now;
	p->changed[0] = '\0';
	if (replan_holds(&p->r, a->model, &err) != 0)
		snprintf(p->changed, sizeof p->changed, "%s replans: %.150s.",
		    keymap_first(key, &a->keys, "replan"),
		    err.msg);
}

/* --- Carrying it out --------------------------------------------------------------------- */

void
cmd_plan_run(struct app *a)
{
	struct planning *p = &a->ui.planning;

	if (!app_can_act(a) || p->state != PLANNING_READY)
		return;
	if (p->r.supposed.n > 0) {
		app_say(a, STYLE_WARN, "This plan is for a what-if scenario: "
		    ":if alone returns to the real state.");
	} else if (is_under_way(a, &p->r.goal, p->r.cluster)) {
		return;
	} else if (p->r.reorg.n == 0 && !p->r.mark.set &&
	    !(p->r.failover && (p->ndown > 0 ||
	    failover_has_steps(&p->r, a->model)))) {
		app_say(a, STYLE_STATUS, "There is nothing to apply.");
	} else if (replan_holds(&p->r, a->model, NULL) != 0) {
		make(a);
		app_say(a, STYLE_WARN, "The state has changed, and the plan "
		    "was updated. Review it.");
	} else if (p->r.reorg.n == 0) {
		app_action_plan(a);
	} else {
		p->wants_run = p->asked = a->fx.ask_moves = true;
		p->heard = false;
	}
}

static enum command
command_of(const struct app *a, uint32_t key)
{
	const struct binding *b = keymap_find(&a->keys, CTX_PLAN, key, a->demo);

	return b != NULL ? b->cmd : CMD_NONE;
}

/* A key for the steps waits while they are computed. */
static bool
defer_key(struct app *a, uint32_t key)
{
	struct planning *p = &a->ui.planning;
	enum command cmd = command_of(a, key);
	bool needs_steps = cmd == CMD_UP || cmd == CMD_DOWN ||
	    cmd == CMD_PLAN_LEAVE_OUT || cmd == CMD_PLAN_ELSEWHERE ||
	    cmd == CMD_PLAN_EARLIER || cmd == CMD_PLAN_LATER || cmd == CMD_PLAN_RUN;

	if (p->state != PLANNING_WAITS || !needs_steps)
		return false;
	if (p->nahead < sizeof p->ahead / sizeof *p->ahead)
		p->ahead[p->nahead++] = key;
	else
		app_say(a, STYLE_WARN, "The plan is still being computed.");
	return true;
}

/* The hosts may take long to answer. Who types the word at once, or ahead on a slow
 * line, does not mean the commands that its letters are. */
bool
app_plan_holds_key(struct app *a, uint32_t key)
{
	struct planning *p = &a->ui.planning;

	if (ui_context(&a->ui) != CTX_PLAN)
		return false;
	if (!p->wants_run && (p->nahead == 0 ||
	    command_of(a, p->ahead[p->nahead - 1]) != CMD_PLAN_RUN))
		return defer_key(a, key);
	if (key == KEYC_ESC) {
		p->wants_run = false;
		p->nahead = 0;
		app_say(a, STYLE_STATUS, "Nothing was done.");
	} else {
		app_action_say_early(a);
	}
	return true;
}

static void
say_refusal(struct app *a, const struct refusal *r)
{
	const struct vm *vm = model_vm(a->model, r->vm);

	app_say(a, STYLE_WARN, "%s does not take %s%s, so the plan "
	    "has changed.%s", model_host(a->model, r->host)->name, vm != NULL ?
	    vm->name : "a VM", r->cold ? "" : " live", a->ui.planning.wants_run ?
	    " Review it." : "");
}

/* The same with what the hosts have answered. */
static void
make_without(struct app *a)
{
	struct planning *p = &a->ui.planning;
	const struct refusals *no = &p->r.refused;

	if (no->n > 0)
		say_refusal(a, &no->v[no->n - 1]);
	else if (p->wants_run)
		app_say(a, STYLE_WARN, "The hosts' answers have changed the plan. "
		    "Review it.");
	p->asked = p->heard = p->wants_run = p->yes = false;
	p->state = PLANNING_WAITS;
	a->fx.solve = true;
}

/* As soon as the hosts have answered what was asked, or will not. */
bool
app_plan_follow(struct app *a)
{
	struct planning *p = &a->ui.planning;
	bool news = !p->heard;

	if (p->state != PLANNING_READY || !p->asked || a->probing > 0 ||
	    a->ui.time.mode != TIME_NOW)
		return false;
	p->heard = true;
	if (news && replan_heed(&p->r, a->model, a->probes)) {
		make_without(a);
		return true;
	}
	if (!p->wants_run)
		return news;
	p->wants_run = false;
	if (app_layer(a)->view == VIEW_PLAN)
		app_action_plan(a);
	return true;
}
