/* The verbs that act, on the command line: ":shutdown web*", ":migrate web1 --to
 * beta", ":mem-set 2GiB". Their words are read as in the shell; from there they go
 * the same way as the keys, through the box in which it is agreed to. Without a
 * name they are about what is selected. */
#include "tui/console/command_act.h"

#include <stdio.h>
#include <string.h>

#include "tui/console/app_action.h"
#include "tui/console/app_cmd.h"
#include "tui/console/command_words.h"
#include "tui/session/target.h"
#include "tui/call/verb_act_parse.h"

/* --- What is meant ------------------------------------------------------------ */

/* ":mem-set 1GiB": no VM is named, and it is what the verb wants. More words
 * than that are a name that was mistyped. */
static bool
is_argument(const struct app *a, const struct verb_act_args *w,
    const char *text)
{
	const struct action_info *info = &action_infos[w->kind];
	struct action action;
	struct err err;
	char hint[400];

	if (!verb_act_takes_one(w->kind) || w->nnames == 0 ||
	    target_count(a->model, w->names[0], hint, sizeof hint) > 0)
		return false;
	if (info->arg == ARG_PATH)
		return text[0] == '/';
	action_init(&action, w->kind, MODEL_NONE);
	return command_count_words(text) <= command_count_words(info->args) &&
	    action_set_arg(&action, a->model, text, &err) == 0;
}

static void
take_argument(const struct app *a, struct verb_act_args *w)
{
	char text[sizeof w->text];

	if (w->nnames == 0 || (size_t)snprintf(text, sizeof text, "%s%s%s",
	    w->names[0], w->text[0] != '\0' ? " " : "", w->text) >=
	    sizeof text || !is_argument(a, w, text))
		return;
	memcpy(w->text, text, sizeof text);
	w->nnames = 0;
}

/* --- Doing it ------------------------------------------------------------------- */

static void
act(struct app *a, struct verb_act_args *w)
{
	struct order o = { .v = NULL };
	struct err err = { 0 };
	struct buf notes = BUF_INIT(APP_OUTPUT_MAX);

	take_argument(a, w);
	if (w->timeout_ms > 0 && !w->hard) {
		app_say(a, STYLE_WARN, "--timeout is for the shell: the "
		    "console does not wait, and tab 4 shows the progress.");
	} else if (verb_act_order(&o, w, a->model, &notes, &err) != 0) {
		command_say(a, &err);
	} else {
		if (notes.len > 0)
			app_say(a, STYLE_WARN, "%.*s%s", (int)strcspn(notes.p, "\n"),
			    notes.p, strchr(notes.p, '\n')[1] != '\0' ?
			    "; and so are others." : ".");
		if (o.n > 0 || w->nnames == 0)
			app_action_said(a, &o, w);
	}
	buf_free(&notes);
	order_free(&o);
}

void
command_act(struct app *a, const struct verb *v, const char *args)
{
	struct verb_act_args w;
	struct err err = { 0 };
	struct verb_call call;

	if (!command_read(a, &call, v, args))
		return;
	if (verb_act_read(&w, &call, &err) == 0)
		act(a, &w);
	else
		command_say(a, &err);
	verb_call_free(&call);
}

void
command_act_confirm(struct app *a, const struct verb_call *call)
{
	struct verb_act_args w;
	struct err err = { 0 };

	if (verb_act_read(&w, call, &err) != 0) {
		command_say(a, &err);
		return;
	}
	w.insist = true;
	act(a, &w);
}
