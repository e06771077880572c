/* Actions on VMs, from the keys, commands and plans that begin them. From here on it
 * goes from file to file:
 *	app_action_whom.c       which VMs are meant
 *	app_action_type.c       what else must be said: it is typed,
 *	app_action_host.c       or a host is chosen
 *	app_action_ask.c        the plan is made, shown and agreed to
 *	app_action_run.c        and becomes a job */
#include "tui/console/app_action.h"

#include "core/safety/safety.h"
#include "tui/console/app_action_ask.h"
#include "tui/console/app_action_host.h"
#include "tui/console/app_action_saves.h"
#include "tui/console/app_action_type.h"
#include "tui/console/app_action_whom.h"
#include "tui/console/app_cmd.h"
#include "tui/session/preflight.h"

/* --- Keys ------------------------------------------------------------------------- */

void
cmd_vm_start(struct app *a)
{
	app_action(a, ACTION_START);
}

void
cmd_vm_shutdown(struct app *a)
{
	app_action(a, ACTION_SHUTDOWN);
}

void
cmd_vm_kill(struct app *a)
{
	app_action(a, ACTION_KILL);
}

void
cmd_vm_reboot(struct app *a)
{
	app_action(a, ACTION_REBOOT);
}

void
cmd_vm_migrate(struct app *a)
{
	app_action(a, ACTION_MIGRATE);
}

static bool
are_paused(const struct app *a, const struct act *x)
{
	for (size_t i = 0; i < x->order.n; i++) {
		const struct vm *vm = model_vm(a->model, x->order.v[i].vm);

		if (vm == NULL || vm->state != VM_PAUSED)
			return false;
	}
	return x->order.n > 0;
}

/* The other way round for those that are paused already. */
void
cmd_vm_pause(struct app *a)
{
	struct act *x = &a->ui.act;
	bool paused;

	act_close(x);
	action_init(&x->order.action, ACTION_PAUSE, MODEL_NONE);
	paused = app_action_whom(a) && are_paused(a, x);
	act_close(x);
	app_action(a, paused ? ACTION_UNPAUSE : ACTION_PAUSE);
}

/* --- Whether anything can be done ------------------------------------------------- */

bool
app_can_act(struct app *a)
{
	if (a->ui.time.mode == TIME_REPLAY)
		app_say(a, STYLE_WARN, "This is a recording: nothing can be "
		    "done here.");
	else if (a->ui.time.mode == TIME_PAST)
		app_say(a, STYLE_WARN, "You are viewing the past: nothing can "
		    "be done here. z goes back to now.");
	else if (a->no_work != NULL)
		app_say(a, STYLE_WARN, "%s", a->no_work);
	else
		return true;
	return false;
}

/* Else the box is closed. */
static bool
may_act(struct app *a)
{
	struct act *x = &a->ui.act;
	struct err err;

	for (size_t i = 0; i < x->order.n; i++) {
		const struct vm *vm = model_vm(a->model, x->order.v[i].vm);

		if (vm != NULL && safety_writable(model_conf(a->model),
		    vm->cluster, &err) != 0) {
			app_say(a, STYLE_WARN, "%s", err.msg);
			act_close(x);
			return false;
		}
	}
	return true;
}

/* --- Beginning it ----------------------------------------------------------------- */

void
app_action_list_and_ask(struct app *a)
{
	if (preflight_lists(&a->ui.act.order, a->model)) {
		a->ui.act.stage = ACT_ASKING;
		a->fx.probe = true;
	} else {
		app_action_ask(a);
	}
}

/* From what it is done to, to what has to be said about it. */
static void
begin(struct app *a, const char *arg)
{
	struct act *x = &a->ui.act;

	if (!may_act(a))
		return;
	a->ui.menu = MENU_NONE;
	switch (action_infos[x->order.action.kind].arg) {
	case ARG_NONE:
		app_action_list_and_ask(a);
		break;
	case ARG_HOST:
		app_action_host(a);
		break;
	case ARG_TEXT:
	case ARG_MEMORY:
	case ARG_NUMBER:
	case ARG_PATH:
		app_action_type(a, arg);
		break;
	}
}

/* Who names no VM sees which one it is before anything is done to it. */
void
app_action_said(struct app *a, struct order *o, const struct verb_act_args *w)
{
	struct act *x = &a->ui.act;
	bool named = o->n > 0;

	if (!app_can_act(a))
		return;
	act_close(x);
	x->order = *o;
	*o = (struct order){ .v = NULL };
	if (!named && !app_action_whom(a)) {
		act_close(x);
		return;
	}
	for (size_t i = 0; w->on != NULL && i < x->order.n; i++)
		x->order.v[i].host = x->order.action.host;
	x->yes = w->yes && named;
	x->dry = w->dry_run;
	x->verbose = w->verbose;
	x->insist = w->insist || (!named && w->text[0] != '\0');
	begin(a, w->text);
}

void
app_action(struct app *a, enum action_kind kind)
{
	struct order o = { .v = NULL };

	action_init(&o.action, kind, MODEL_NONE);
	app_action_said(a, &o, &(struct verb_act_args){ .kind = kind });
}

void
app_action_preview(struct app *a, enum action_kind kind)
{
	struct order o = { .v = NULL };

	action_init(&o.action, kind, MODEL_NONE);
	app_action_said(a, &o, &(struct verb_act_args){ .kind = kind, .insist = true });
}

void
app_action_plan(struct app *a)
{
	struct planning *p = &a->ui.planning;
	struct act *x = &a->ui.act;

	act_close(x);
	order_reorganise(&x->order, p);
	x->order.manual_fence = true;
	x->yes = p->yes && (p->cold || !replan_cuts_off(&p->r));
	x->dry = p->dry;
	p->yes = false;
	if (may_act(a))
		app_action_ask(a);
}
