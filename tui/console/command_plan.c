/* The verbs that reorganise, on the command line: ":plan down adler", ":evacuate
 * adler". What they would do is looked at first, and Enter there does it, or --yes
 * as in the shell. Without a host or cluster the selected one is meant. */
#include "tui/console/command_plan.h"

#include <string.h>

#include "tui/call/verb_plan_parse.h"
#include "tui/console/app_cmd.h"
#include "tui/console/command_words.h"

/* The operands that the goal takes, if the call has none of them; else NULL. */
static const char *
missing_operands(const struct verb_call *call)
{
	if (strcmp(call->verb->name, "plan") != 0)
		return call->args.n == 0 ? call->verb->args : NULL;
	for (size_t i = 0; call->args.n == 1 && i < REORG_GOALS; i++)
		if (goal_find(call->args.v[0]) == i)
			return goal_infos[i].args;
	return NULL;
}

/* What is not named is what the cursor is on, as with the key. */
static void
add_selected(struct app *a, struct verb_call *call)
{
	const char *args = missing_operands(call);
	uint32_t host = app_host_meant(a);

	if (args == NULL)
		return;
	if (strncmp(args, "HOST", 4) == 0 && host != MODEL_NONE) {
		words_append(&call->args, model_host(a->model, host)->name);
	} else if (args[0] == '\0' && !verb_call_flag(call, "--cluster")) {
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

	add_selected(a, call);
	if (maintains)
		app_maintenance_supply(a, call);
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
	if (verb_call_read(&call, verb_match(a->verbs, name, NULL), (int)all.n,
	    all.v, &err) == 0) {
		run(a, &call);
	} else {
		command_say(a, &err);
		verb_call_free(&call);
	}
	words_free(&all);
}
