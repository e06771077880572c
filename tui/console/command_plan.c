/* The verbs that reorganise, on the command line: ":plan down adler", ":evacuate
 * adler". What they would do is looked at first, and Enter there does it, or --yes
 * as in the shell. Without a host or cluster the selected one is meant. */
#include "tui/console/command_plan.h"

#include <string.h>

#include "tui/call/verb_plan_parse.h"
#include "tui/console/app_cmd.h"
#include "tui/console/command_words.h"

/* The goal, if the call names nothing more; else REORG_GOALS. */
static size_t
bare_goal(const struct verb_call *call)
{
	if (call->verb->aim != NULL)
		return call->args.n == 0 ? goal_find(call->verb->aim) : REORG_GOALS;
	return call->args.n == 1 ? goal_find(call->args.v[0]) : REORG_GOALS;
}

/* What is not named is what the cursor is on, as with the key. */
static void
add_selected(struct app *a, struct verb_call *call)
{
	const size_t goal = bare_goal(call);
	uint32_t host = app_host_meant(a);

	if (goal == REORG_GOALS)
		return;
	if (goal_infos[goal].takes == GOAL_HOSTS && host != MODEL_NONE) {
		words_append(&call->args, model_host(a->model, host)->name);
	} else if (goal_infos[goal].takes == GOAL_NOTHING &&
	    !verb_call_flag(call, "--cluster")) {
		words_append(&call->options, "--cluster");
		words_append(&call->options,
		    model_conf(a->model)->clusters[app_cluster(a)].name);
	}
}

/* Frees the call. */
static void
run(struct app *a, struct verb_call *call)
{
	struct planning p = { .r.supposed = a->ui.supposed };
	bool maintains = call->verb->goal == verb_plan_read_maintenance;
	struct err err = { 0 };

	if (call->args.n > 0 && call->args.v[0][0] == '\0')
		words_remove(&call->args, 0);
	if (maintains)
		app_maintenance_supply(a, call);
	else
		add_selected(a, call);
	if (command_check_output(call, &err) != 0 ||
	    call->verb->goal(&p, call, a->model, &err) != 0)
		command_say(a, &err);
	else if (!maintains)
		app_plan_open(a, &p);
	else if (call->args.n == 1)
		app_maintenance_show(a, p.r.mark.host);
	else
		app_maintain(a, &p);
	planning_close(&p);
	verb_call_free(call);
}

void
command_plan(struct app *a, const struct verb *v, const char *args)
{
	struct verb_call call;

	if (command_read(a, &call, v, args))
		run(a, &call);
}

void
command_plan_words(struct app *a, const char *name, const char *const *words)
{
	struct words all = { .v = NULL };
	struct verb_call call;
	struct err err;

	while (*words != NULL)
		words_append(&all, *words++);
	if (verb_call_read(&call, noun_command(a->nouns, name), (int)all.n,
	    all.v, &err) == 0) {
		run(a, &call);
	} else {
		command_say(a, &err);
		verb_call_free(&call);
	}
	words_free(&all);
}
