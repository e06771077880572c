/* An action's argument while it is typed: how much memory, which file, what name. The
 * box shows with each letter what it would do. */
#include "tui/console/app_action_type.h"

#include <stdio.h>

#include "tui/console/app_action_ask.h"
#include "tui/console/app_action_saves.h"
#include "tui/console/app_cmd.h"

/* What was typed as the action's argument; false: why not is in the box. */
static bool
set_argument(struct app *a)
{
	struct act *x = &a->ui.act;
	struct action was = x->order.action;
	struct err err;

	snprintf(x->order.arg, sizeof x->order.arg, "%s", a->ui.line.text);
	x->error[0] = '\0';
	action_init(&x->order.action, was.kind, MODEL_NONE);
	x->order.action.sworn = was.sworn;
	x->order.action.paused = was.paused;
	app_action_saves_look_up(a);
	if (action_set_arg(&x->order.action, a->model, x->order.arg, &err) == 0)
		return true;
	snprintf(x->error, sizeof x->error, "%s", err.msg);
	return false;
}

void
app_action_typed(struct app *a)
{
	struct act *x = &a->ui.act;

	x->error[0] = '\0';
	if (x->stage != ACT_TYPE)
		return;
	if (a->ui.line.len > 0 && set_argument(a))
		act_plan(x, a->model, a->probes);
	else
		act_unplan(x);
}

void
app_action_type_done(struct app *a)
{
	if (!set_argument(a)) {
		act_unplan(&a->ui.act);
		return;
	}
	lineedit_free(&a->ui.line);
	app_action_list_and_ask(a);
}

void
app_action_type(struct app *a, const char *arg)
{
	struct act *x = &a->ui.act;
	char text[LINEEDIT_MAX] = "";

	x->stage = ACT_TYPE;
	app_action_saves_offer(a, text, sizeof text);
	lineedit_start(&a->ui.line, text, sizeof a->ui.line.text);
	app_action_typed(a);
	if (arg[0] == '\0' && !x->yes && !x->dry)
		return;
	if (arg[0] != '\0' || x->order.action.kind != ACTION_RESTORE)
		lineedit_start(&a->ui.line, arg, sizeof a->ui.line.text);
	app_action_type_done(a);
}
