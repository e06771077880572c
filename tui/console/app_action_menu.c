/* The menu of all that can be done to a VM, or to the marked ones: first what there is
 * to look at of it, then the configuration's own commands, then the actions. */
#include "tui/console/app_action_menu.h"

#include <stdio.h>
#include <string.h>

#include "tui/console/app_action.h"
#include "tui/console/app_action_whom.h"
#include "tui/console/app_cmd.h"
#include "tui/console/command_verb.h"
#include "tui/views/menu.h"

/* What is urgent, then what is wanted most. */
static const enum action_kind menu_order[] = { ACTION_REPAIR, ACTION_START,
	ACTION_SHUTDOWN, ACTION_REBOOT, ACTION_KILL, ACTION_PAUSE,
	ACTION_UNPAUSE, ACTION_MIGRATE, ACTION_MOVE, ACTION_SAVE,
	ACTION_RESTORE, ACTION_MEMORY, ACTION_VCPUS, ACTION_PIN, ACTION_SCHED,
	ACTION_DISK_ATTACH, ACTION_DISK_DETACH, ACTION_NIC_ATTACH,
	ACTION_NIC_DETACH, ACTION_CD_INSERT, ACTION_CD_EJECT, ACTION_RENAME,
	ACTION_DUMP_CORE, ACTION_TRIGGER, ACTION_SYSRQ };
_Static_assert(sizeof menu_order / sizeof menu_order[0] == ACTION_COUNT,
    "all of them");

/* What makes sense for that VM: of several marked ones, for any of them. */
static bool
fits(const struct app *a, const struct act *x, enum action_kind kind)
{
	for (size_t i = 0; i < x->n; i++) {
		const struct vm *vm = model_vm(a->model, x->v[i].vm);

		if (vm != NULL && action_fits(kind, vm))
			return true;
	}
	return false;
}

/* Of one VM that runs its console, and its screen if it has any. They are those of
 * what the cursor is on, whatever is marked. */
static size_t
count_looks(struct app *a, const struct act *x)
{
	const struct vm *vm = model_vm(a->model, x->v[0].vm);
	const struct vm_copy *c = vm != NULL ? vm_main(vm) : NULL;

	if (x->n > 1 || c == NULL || vm->id != app_vm_meant(a))
		return 0;
	return c->vnc_port > 0 ? MENU_LOOKS : MENU_LOOKS - 1;
}

static void
name_whom(char *out, size_t size, const struct act *x, const struct model *m)
{
	const struct vm *vm = model_vm(m, x->v[0].vm);

	if (x->n > 1)
		snprintf(out, size, "%zu marked VMs", x->n);
	else
		snprintf(out, size, "%s%s", vm != NULL ? vm->name : "",
		    x->apart[0] != '\0' ? ", which is marked" : "");
}

static void
add_verbs(struct app *a, const struct act *x)
{
	const struct vm *vm = model_vm(a->model, x->v[0].vm);
	struct ui *ui = &a->ui;

	ui->nverbs = 0;
	if (x->n > 1 || vm == NULL || x->apart[0] != '\0')
		return;
	for (const struct verb *const *v = a->verbs; *v != NULL; v++)
		if (ui->nverbs < UI_MENU_VERBS && (*v)->fits != NULL &&
		    (*v)->fits(vm, a->model))
			ui->verbs[ui->nverbs++] = *v;
}

void
cmd_vm_actions(struct app *a)
{
	struct act *x = &a->ui.act;
	struct ui *ui = &a->ui;

	if (!app_action_whom_any(a)) {
		cmd_plan(a); /* that is what can be done to hosts */
		return;
	}
	if (!app_can_act(a))
		return;
	act_close(x);
	if (!app_action_whom(a))
		return;
	name_whom(ui->whom, sizeof ui->whom, x, a->model);
	ui->nlooks = count_looks(a, x);
	ui->nruns = ui->nlooks > 0 ? model_conf(a->model)->ncommands : 0;
	ui->nactions = 0;
	for (size_t i = 0; i < ACTION_COUNT; i++)
		if (fits(a, x, menu_order[i]))
			ui->actions[ui->nactions++] = menu_order[i];
	add_verbs(a, x);
	act_close(x);
	ui->menu = MENU_ACTIONS;
	ui->menu_at = ui->nlooks + ui->nruns;
}

/* A VM may vanish under the menu, and another one is selected then. */
static bool
is_for_whom(struct app *a)
{
	struct act *x = &a->ui.act;
	char whom[sizeof a->ui.whom] = "";

	act_close(x);
	if (!app_action_whom(a))
		return false;
	name_whom(whom, sizeof whom, x, a->model);
	act_close(x);
	if (strcmp(whom, a->ui.whom) == 0)
		return true;
	app_say(a, STYLE_WARN, "The selection changed from %s to %s: nothing "
	    "was done.", a->ui.whom, whom);
	return false;
}

void
app_action_choose(struct app *a, size_t i)
{
	const struct ui *ui = &a->ui;
	size_t first_verb = ui->nlooks + ui->nruns + ui->nactions;

	if (!is_for_whom(a))
		return;
	if (i < ui->nlooks)
		app_act(a, keymap_named(&a->keys, menu_looks[i]));
	else if (i < ui->nlooks + ui->nruns)
		app_lend_choose(a, i - ui->nlooks);
	else if (i >= first_verb)
		command_verb_prompt(a, ui->verbs[i - first_verb], ui->whom);
	else
		app_action(a, ui->actions[i - ui->nlooks - ui->nruns]);
}
