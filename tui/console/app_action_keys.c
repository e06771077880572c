/* The keys of an action's box that mean another thing at each of its stages. Those of
 * one stage alone are where that is: y and ! in app_action_ask.c, where to in
 * app_action_host.c. */
#include "tui/console/app_action_keys.h"

#include <stdio.h>
#include <string.h>

#include "tui/console/app_action_ask.h"
#include "tui/console/app_action_host.h"
#include "tui/console/app_action_run.h"
#include "tui/console/app_action_saves.h"
#include "tui/console/app_action_type.h"
#include "tui/console/app_cmd.h"
#include "tui/views/view.h"

void
app_action_say_early(struct app *a)
{
	app_say(a, STYLE_WARN, "Ignored a key that was typed early. Read, then answer.");
}

/* What is typed ahead is about a plan that nobody has seen. */
bool
app_action_holds_key(struct app *a, uint32_t key)
{
	bool holds = (a->ui.act.stage == ACT_ASKING ||
	    a->ui.act.stage == ACT_LOOK || a->ui.act.stage == ACT_WAITING) &&
	    key != KEYC_ESC && ui_context(&a->ui) == CTX_ACT;

	if (holds)
		app_action_say_early(a);
	return holds;
}

void
app_action_accept(struct app *a)
{
	struct act *x = &a->ui.act;

	if (x->stage == ACT_TYPE)
		app_action_type_done(a);
	else if (x->stage != ACT_CONFIRM)
		return;
	else if (x->word[0] == '\0' || strcmp(a->ui.line.text, x->word) != 0)
		snprintf(x->error, sizeof x->error, "That is not \"%s\": "
		    "nothing was done.", x->word);
	else
		app_action_agreed(a);
}

static void
scroll(struct app *a, long by)
{
	struct frame f = app_frame(a);
	struct act *x = &a->ui.act;
	int seen, n = act_height(&f, app_layout(a).main, a->ascii, &seen);
	long top = x->top + by;

	if (top > n - seen)
		top = n - seen;
	x->top = top > 0 ? (int)top : 0;
}

/* They follow the rest of the box, which scrolls to them. */
static void
toggle_steps(struct app *a)
{
	struct frame f = app_frame(a);
	int seen, before = act_height(&f, app_layout(a).main, a->ascii, &seen);

	a->ui.act.steps_toggled = !a->ui.act.steps_toggled;
	a->ui.act.top = 0;
	if (act_height(&f, app_layout(a).main, a->ascii, &seen) > before)
		scroll(a, before - 1);
}

void
cmd_act_dry(struct app *a)
{
	const struct act *x = &a->ui.act;

	/* While a host is chosen there is no plan yet. */
	if (x->stage == ACT_HOST && !app_action_host_plan(a))
		return;
	if (x->commands == NULL)
		app_say(a, STYLE_WARN, "Nothing would run yet.");
	else if (x->stage == ACT_ASK || x->stage == ACT_CONFIRM)
		toggle_steps(a);
	else
		app_action_dry(a);
}

void
app_action_move(struct app *a, long by)
{
	struct act *x = &a->ui.act;

	if (app_action_saves_choose(a, by))
		app_action_typed(a);
	else if (x->stage == ACT_HOST)
		act_host_move(x, a->model, a->probes, by);
	else
		scroll(a, by);
}
