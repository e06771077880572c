/* From the plan of an action to the yes of the operator. What is agreed to is what the
 * box shows: the commands, what they take from the cluster, and the word for them, since
 * another host that has fallen silent would have to be sworn to as well. When any of it
 * has changed under the question, it is asked again. */
#include "tui/console/app_action_ask.h"

#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/model/asidename.h"
#include "tui/call/form_fields.h"
#include "tui/console/app_action_run.h"
#include "tui/console/app_cmd.h"
#include "tui/console/app_way_out.h"

#define CHANGED "The state has changed: review it again."

/* --- Whether it is asked ---------------------------------------------------------- */

/* Here a warning would be gone before it is read, so it is a question too. */
static bool
is_harmless(const struct order *o, const struct model *m)
{
	struct buf warnings = BUF_INIT(ACTION_WARNINGS_MAX);
	bool warns;

	order_warnings(&warnings, o, m);
	warns = warnings.len > 0 ||
	    (o->planning != NULL && o->admission.verdict != ADMISSION_FINE);
	buf_free(&warnings);
	return !warns && order_is_harmless(o, m);
}

/* Who has said yes beforehand meant all of it, as with a verb. */
static bool
is_question(const struct act *x, const struct model *m)
{
	if (x->insist || order_is_risky(&x->order))
		return true;
	if (x->yes && x->order.refusals == NULL)
		return false;
	return x->word[0] != '\0' || !is_harmless(&x->order, m);
}

/* --- The question ----------------------------------------------------------------- */

static void
put_question(struct app *a)
{
	struct act *x = &a->ui.act;

	x->insist = false;
	if (x->word[0] == '\0') {
		x->stage = ACT_ASK;
		return;
	}
	x->stage = ACT_CONFIRM;
	x->error[0] = '\0';
	lineedit_start(&a->ui.line, "", sizeof a->ui.line.text);
}

/* What the plan takes, and the word for it, go into the question; whether they are
 * still what they were in the last one. */
static bool
set_terms(struct act *x, const struct model *m)
{
	enum admission_verdict shown = x->shown;
	char word[sizeof x->word];

	memcpy(word, x->word, sizeof word);
	act_word(x->word, x, m);
	x->shown = x->order.admission.verdict;
	return x->shown == shown && strcmp(x->word, word) == 0;
}

/* It is known what the plan takes from the cluster. */
static void
admitted(struct app *a)
{
	struct act *x = &a->ui.act;
	bool again = x->agreed, same;

	admission_mark(&x->order.plan, &x->order.admission, a->model);
	same = set_terms(x, a->model);
	x->agreed = false;
	if (again && same)
		order_accept(&x->order);
	if ((again && same) || !is_question(x, a->model)) {
		if (x->order.admission.why[0] != '\0' && !again)
			app_say(a, STYLE_WARN, "%s", x->order.admission.why);
		app_action_run(a);
		return;
	}
	put_question(a);
	if (again)
		app_say(a, STYLE_WARN, CHANGED);
}

/* What takes long to find out, others do. What they could not is not waited for
 * again. */
static void
look(struct app *a)
{
	struct act *x = &a->ui.act;

	admission_begin(&x->order.admission, &x->order.plan, a->model);
	if (x->order.admission.verdict == ADMISSION_OPEN && x->agreed &&
	    x->shown == ADMISSION_UNKNOWN)
		admission_give_up(&x->order.admission);
	if (x->order.admission.verdict != ADMISSION_OPEN) {
		admitted(a);
		return;
	}
	x->stage = ACT_LOOK;
	a->looks++;
}

void
app_admission_came(struct app *a, const struct admission *found)
{
	if (a->ui.act.stage != ACT_LOOK)
		return;
	a->ui.act.order.admission = *found;
	admitted(a);
}

void
app_action_ask(struct app *a)
{
	struct act *x = &a->ui.act;
	bool can;

	x->top = 0;
	x->agreed = false;
	x->order.action.asked_ms = a->wall_ms;
	can = act_plan(x, a->model, a->probes);
	if (can ? x->dry : x->order.built.is_answer)
		app_action_dry(a);
	else if (can)
		look(a);
	else
		app_way_out_offer(a);
}

/* --- The answer ------------------------------------------------------------------- */

static bool
is_as_shown(struct app *a)
{
	struct act *x = &a->ui.act;
	char *shown = x->commands;
	bool same;

	x->commands = NULL;
	same = act_plan(x, a->model, a->probes) &&
	    (shown == NULL || x->commands == NULL ? shown == x->commands :
	    asidename_same_but_for_time(shown, x->commands));
	x_free(shown);
	return same;
}

/* In the box's first lines, as the rest of it may look much the same. */
static void
tell_change(struct verb_result *now, const char *old_summary)
{
	char *rest = x_strdup(now->warning);

	if (old_summary[0] != '\0' && strcmp(old_summary, now->summary) != 0) {
		snprintf(now->warning, sizeof now->warning,
		    CHANGED "\nBefore: %s\nNow:    %s", old_summary, now->summary);
	} else {
		snprintf(now->warning, sizeof now->warning, CHANGED);
	}
	if (rest[0] != '\0')
		verb_warn(now, "%s", rest);
	x_free(rest);
}

void
app_action_agreed(struct app *a)
{
	struct act *x = &a->ui.act;
	char summary[sizeof x->order.built.summary];

	memcpy(summary, x->order.built.summary, sizeof summary);
	if (is_as_shown(a)) {
		x->agreed = true;
		look(a);
		return;
	}
	x->insist = true;
	app_action_ask(a);
	if (x->stage != ACT_REFUSED)
		tell_change(&x->order.built, summary);
	app_say(a, STYLE_WARN, CHANGED);
}

void
cmd_act_yes(struct app *a)
{
	if (a->ui.act.stage == ACT_ASK)
		app_action_agreed(a);
}

void
cmd_act_swear(struct app *a)
{
	struct act *x = &a->ui.act;

	if (x->stage != ACT_REFUSED || !x->order.may_confirm_down)
		return;
	x->order.action.sworn = true;
	app_action_ask(a);
}
