/* Runs the entries of the command table in the console. The selected row fills
 * in what the operator did not type, and such a plan is always confirmed. */
#include "tui/console/command_verb.h"

#include <stdio.h>
#include <string.h>

#include "tui/call/file_operands.h"
#include "tui/call/parse.h"
#include "tui/call/verb_act_parse.h"
#include "tui/call/verb_plan_parse.h"
#include "tui/console/app_action.h"
#include "tui/console/app_action_ask.h"
#include "tui/console/app_cmd.h"
#include "tui/console/app_report.h"
#include "tui/console/app_sheet.h"
#include "tui/console/app_stats.h"
#include "tui/console/command.h"
#include "tui/console/command_plan.h"
#include "tui/console/command_row.h"
#include "tui/console/command_words.h"

static bool
lacks_operands(const struct verb_call *call)
{
	for (size_t i = 0; i < call->args.n; i++)
		if (call->args.v[i][0] == '\0' &&
		    verb_call_operands(call, NULL) != 0)
			return true;
	return call->args.n < verb_operands(call->verb).least;
}

/* Whether the key action of the same name does all of it. */
static bool
is_key(const struct verb *v)
{
	return v->key != NULL && v->plan == NULL;
}

/* A password is typed only into a form. Without any option, such a command
 * would change nothing. */
static bool
lacks_form_values(const struct verb_call *call)
{
	if ((call->verb->wants & WANT_SOURCE) != 0 &&
	    call->args.n < verb_operands(call->verb).n)
		return true;
	return lacks_operands(call) || verb_call_flag(call, "--password") ||
	    (call->verb->fields->needs_option && call->options.n == 0);
}

/* Takes the call over. insist: the operator has not typed its operand. */
static void
begin(struct app *a, struct verb_call *call, bool insist, bool form)
{
	const struct verb *v = call->verb;
	struct act *x = &a->ui.act;

	act_close(x);
	if ((v->list == NULL || (v->wants != 0 && !v->live)) &&
	    !app_can_act(a)) {
		verb_call_free(call);
		return;
	}
	if (v->list != NULL) {
		app_list_open(a, call);
		return;
	}
	if (v->fields != NULL && (form || lacks_form_values(call))) {
		app_form_open(a, call);
		verb_call_free(call);
		return;
	}
	verb_files_find_key(call);
	x->call = *call;
	x->yes = verb_call_option(call, "--yes") != NULL;
	x->dry = verb_call_option(call, "--dry-run") != NULL;
	x->verbose = verb_call_flag(call, "--verbose");
	x->insist = insist;
	if (verb_call_wants(call).parts == 0) {
		app_action_ask(a);
		return;
	}
	a->fx.inventory = verb_call_wants(&x->call);
	x->stage = ACT_ASKING;
}

static void
put_word(struct buf *line, const char *word)
{
	const char *quote = strchr(word, ' ') == NULL ? "" :
	    strchr(word, '"') == NULL                 ? "\"" :
							"'";

	buf_printf(line, "%s%s%s ", quote, word, quote);
}

/* Options first, so that the next operand can be typed. */
static void
put_arguments(struct buf *line, const struct verb_call *call)
{
	for (size_t i = 0; i < call->options.n; i++)
		put_word(line, call->options.v[i]);
	if (call->args.n > 0 && call->args.v[0][0] == '-')
		put_word(line, "--");
	for (size_t i = 0; i < call->args.n; i++)
		put_word(line, call->args.v[i]);
}

/* Whether a plan could take anything that the row did not supply. */
static bool
has_more(const struct verb_call *call)
{
	const struct verb_option *o = call->verb->options;

	for (; o != NULL && o->name != NULL; o++)
		if (verb_call_option(call, o->name) == NULL &&
		    strcmp(o->name, "--on") != 0 &&
		    strcmp(o->name, "--cluster") != 0)
			return true;
	return call->args.n < verb_operands(call->verb).n;
}

/* Its own code and the `:` line take the arguments as text. */
static void
choose_as_line(struct app *a, const struct verb_call *call)
{
	const struct verb *v = call->verb;
	struct buf line = BUF_INIT(1 << 20);

	buf_printf(&line, "%s ", v->name);
	put_arguments(&line, call);
	if (line.len >= LINEEDIT_MAX)
		app_say(a, STYLE_WARN,
		    "The selection is too long for the command line.");
	else if (v->plan != NULL || lacks_operands(call))
		app_command_line(a, line.p);
	else
		command_run(a, line.p);
	buf_free(&line);
}

/* The VM or host of a list's selected row; "" in other views. */
static const char *
listed_name(struct app *a, const struct verb *v)
{
	struct command_row row;

	command_row(a, &row);
	if (app_layer(a)->view != VIEW_LIST &&
	    app_layer(a)->view != VIEW_FORECAST)
		return "";
	if ((v->subjects & row.about.kind & FOR_VM) != 0 &&
	    row.about.vm != NULL)
		return row.about.vm;
	if ((v->subjects & row.about.kind & FOR_HOST) != 0 &&
	    row.about.host != NULL)
		return row.about.host;
	return "";
}

static void
press_key(struct app *a, const struct verb *v, const char *name)
{
	struct row_id id;

	if (name[0] == '\0') /* a key acts on the tree's selection */
		name = listed_name(a, v);
	if (name[0] != '\0') {
		if (!command_named(a, name, &id))
			return;
		app_reveal(a, id);
		if (a->ui.sel.kind != id.kind || a->ui.sel.id != id.id)
			return;
	}
	app_act(a, keymap_named(&a->keys, v->key));
}

static bool
refuses_marks(struct app *a, const struct verb *v)
{
	return v->plan != NULL && command_row_takes_marks(v) &&
	    command_row_refuses_marks(a);
}

void
command_choose(struct app *a, const struct verb *v)
{
	struct err err = { 0 };
	struct verb_call call;

	if (refuses_marks(a, v))
		return;
	if (v->goal == verb_plan_read_maintenance) {
		app_maintenance_toggle(a, app_host_meant(a));
	} else if (v->open == app_history) {
		cmd_history(a);
	} else if (v->open == app_stats) {
		cmd_stats(a);
	} else if (v->action != NULL) {
		app_action(a, verb_act_kind(v));
	} else if (v->key != NULL && v->list != NULL) {
		command_call(a, v, "");
	} else if (is_key(v)) {
		press_key(a, v, "");
	} else if (verb_call_read(&call, v, 0, NULL, &err) != 0) {
		command_say(a, &err);
	} else {
		command_row_supply(a, &call, true);
		if (v->list != NULL || v->fields != NULL ||
		    (v->plan != NULL && !has_more(&call))) {
			begin(a, &call, true, true);
			return;
		}
		choose_as_line(a, &call);
		verb_call_free(&call);
	}
}

void
command_confirm(struct app *a, struct verb_call *call)
{
	begin(a, call, true, false);
}

void
command_propose(struct app *a, struct verb_call *call)
{
	begin(a, call, true, true);
}

/* The line opens again, so that it can be completed. */
static void
reopen(struct app *a, const struct verb *v, const char *args)
{
	char line[LINEEDIT_MAX + NOUN_TEXT], said[sizeof a->ui.msg];

	memcpy(said, a->ui.msg, sizeof said);
	snprintf(line, sizeof line, "%s %s%s", v->name, args,
	    args[0] != '\0' ? " " : "");
	app_command_line(a, line);
	app_say(a, STYLE_WARN, "%s", said);
}

static void
call_typed(struct app *a, const struct verb *v, const char *args)
{
	struct verb_call call;
	bool is_needed;

	if (!command_read(a, &call, v, args)) {
		if (v->use_of != NULL)
			reopen(a, v, args);
		return;
	}
	is_needed = command_row_is_needed(&call);
	if (is_needed && verb_is_about_vm(call.verb) &&
	    refuses_marks(a, call.verb)) {
		verb_call_free(&call);
		return;
	}
	command_row_supply(a, &call, false);
	begin(a, &call, is_needed && !command_row_is_needed(&call), false);
}

bool
command_call(struct app *a, const struct verb *v, const char *args)
{
	const struct verb_operands o = verb_operands(v);
	const struct verb *code = verb_code(v);

	if (args[0] == '\0' && o.least > 0 && !is_key(v) &&
	    v->line_args == NULL && command_row_names(a, v))
		command_choose(a, v);
	else if (code->plan != NULL || code->list != NULL)
		call_typed(a, v, args);
	else if ((code->report != NULL && code->open == NULL) ||
	    code->spawn != SPAWN_NEVER)
		app_report(a, v, args);
	else if (args[0] != '\0' && args[0] != '-' && o.n == 0)
		return false;
	else if (code->goal != NULL)
		command_plan(a, v, args);
	else if (code->open != NULL)
		code->open(a, args);
	else
		press_key(a, code, args);
	return true;
}

bool
command_verb(struct app *a, const char *line)
{
	const char *args;
	const struct verb *v = parse_find_in(a->nouns, line, &args).verb;

	return v != NULL && command_call(a, v, args);
}
