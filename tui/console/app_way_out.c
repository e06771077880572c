/* Offers the remedy that a refusal names. If the remedy must come first, the
 * refused command waits in the box for its job, and then gets its own question.
 */
#include "tui/console/app_way_out.h"

#include <string.h>

#include "core/base/mem.h"
#include "core/jobs/jobs.h"
#include "tui/call/verb_act_parse.h"
#include "tui/console/app_action_ask.h"
#include "tui/console/app_cmd.h"
#include "tui/console/command_remedy.h"

/* NULL for a reorganisation. */
static const struct verb *
refused_verb(const struct app *a)
{
	const struct act *x = &a->ui.act;

	if (x->call.verb != NULL || x->order.planning != NULL)
		return x->call.verb;
	FOR_EACH_VERB (v, a->nouns)
		if (v->action == &action_infos[x->order.action.kind])
			return v;
	return NULL;
}

bool
app_way_out_exists(const struct app *a, const char *refusal,
    const struct verb *v)
{
	struct way_out way;

	way_out_find(&way, refusal, v, a->nouns);
	return way.kind != WAY_OUT_NONE;
}

/* The member of an action that this flag sets; or NULL. */
static bool *
action_flag(struct action *action, const char *flag)
{
	if (strcmp(flag, "--with-disks") == 0)
		return &action->with_disks;
	return strcmp(flag, "--other-disk") == 0 ? &action->other_disk : NULL;
}

static bool
can_add_flag(struct act *x)
{
	const bool *is_set = action_flag(&x->order.action, x->way.text);

	if (x->call.verb != NULL)
		return !verb_call_flag(&x->call, x->way.text);
	return is_set != NULL && !*is_set;
}

void
app_way_out_offer(struct app *a)
{
	struct act *x = &a->ui.act;

	x->stage = ACT_REFUSED;
	way_out_find(&x->way,
	    x->order.refusals != NULL ? x->order.refusals : "", refused_verb(a),
	    a->nouns);
	if (x->way.kind == WAY_OUT_OPTION && !can_add_flag(x))
		x->way.kind = WAY_OUT_NONE;
	/* Another command would not be a dry run. */
	if (x->dry && x->way.kind != WAY_OUT_OPTION)
		x->way.kind = WAY_OUT_NONE;
	/* A reorganisation is out of date after any job. */
	if (x->way.kind == WAY_OUT_FIRST && x->order.planning != NULL)
		x->way.kind = WAY_OUT_INSTEAD;
}

static void
plan_again(struct app *a)
{
	struct act *x = &a->ui.act;

	act_unplan(x);
	x->insist = true;
	x->stage = ACT_ASKING;
	if (x->call.verb != NULL)
		a->fx.inventory = verb_call_wants(&x->call);
	else
		a->fx.probe = true;
}

static void
add_flag(struct app *a)
{
	struct act *x = &a->ui.act;
	bool *is_set = action_flag(&x->order.action, x->way.text);

	if (x->call.verb != NULL) {
		words_append(&x->call.options, x->way.text);
		words_append(&x->call.options, "");
	} else if (is_set != NULL) {
		*is_set = true;
	}
	plan_again(a);
}

/* A box points into itself, so the refused one is of use only when it is back
 * in ui.act. */
static void
open_first(struct app *a)
{
	struct act *x = &a->ui.act, *refused = x_calloc(1, sizeof *refused);

	*refused = *x;
	*x = (struct act){ .stage = ACT_NONE };
	command_remedy(a, refused->way.text);
	x->then = refused;
	if (x->stage == ACT_NONE)
		act_close(x);
}

void
app_way_out_take(struct app *a)
{
	struct act *x = &a->ui.act;
	const struct way_out way = x->way;

	switch (way.kind) {
	case WAY_OUT_NONE: break;
	case WAY_OUT_OPTION: add_flag(a); break;
	case WAY_OUT_FIRST: open_first(a); break;
	case WAY_OUT_INSTEAD:
		act_close(x);
		command_remedy(a, way.text);
		break;
	case WAY_OUT_DRAFT:
		act_close(x);
		app_command_line(a, way.text);
		break;
	}
}

void
app_way_out_wait(struct app *a, struct act *refused)
{
	struct act *x = &a->ui.act;

	*x = *refused;
	x_free(refused);
	act_unplan(x);
	x->stage = ACT_WAITING;
	x->job = 0;
}

/* After a remedy that has failed, the plan is refused as before. */
bool
app_way_out_follow(struct app *a)
{
	const struct act *x = &a->ui.act;
	const struct job *job;

	if (x->stage != ACT_WAITING || a->fx.plan != NULL)
		return false;
	job = a->jobs != NULL ? jobs_find(a->jobs, x->job) : NULL;
	if (job != NULL && !job_over(job))
		return false;
	plan_again(a);
	return true;
}
