/* Runs commands with a plan builder from the `:` line. They use the same
 * confirmation box as the VM actions. */
#include "tui/console/command_verb.h"

#include <stdio.h>
#include <string.h>

#include "tui/console/app_action.h"
#include "tui/console/app_action_ask.h"
#include "tui/console/app_cmd.h"
#include "tui/console/app_sheet.h"
#include "tui/console/command.h"
#include "tui/console/command_words.h"

/* Without names, a command for VMs means the marked ones, or the selected one.
 */
static void
add_marked(const struct app *a, struct verb_call *call)
{
	for (size_t i = 0; i < model_nvms(a->model); i++) {
		const struct vm *vm = model_vm_at(a->model, i);

		if (a->ui.marks.n > 0 ?
			marks_has(&a->ui.marks, vm->id) :
			a->ui.sel.kind == ROW_VM && a->ui.sel.id == vm->id)
			words_add(&call->args, vm->name);
	}
}

static void
begin(struct app *a, struct act *x)
{
	const struct verb *v = x->call.verb;

	if (x->call.args.n == 0 && strcmp(v->args, "VM...") == 0)
		add_marked(a, &x->call);
	if (v->list != NULL) {
		app_list_open(a, &x->call);
	} else if (v->form && x->call.args.n == 0) {
		app_form_open(a, &x->call);
		act_close(x);
	} else if (v->wants != 0) {
		a->fx.inventory = verb_call_wants(&x->call);
		x->stage = ACT_ASKING;
	} else {
		app_action_ask(a);
	}
}

bool
command_verb(struct app *a, const char *line)
{
	struct act *x = &a->ui.act;
	struct command_words c;
	struct err err = { 0 };
	size_t n;
	const struct verb *v = verb_match(a->verbs, line, &n);

	if (v == NULL || v->run != NULL)
		return false;
	if ((v->list == NULL || v->wants != 0) && !app_can_act(a))
		return true;
	act_close(x);
	command_cut(&c, a->model, v->name, line + n);
	if (verb_call_read(&x->call, v, c.argc - 1, c.argv + 1, &err) == 0) {
		x->yes = verb_call_option(&x->call, "--yes") != NULL;
		x->dry = verb_call_option(&x->call, "--dry-run") != NULL;
		begin(a, x);
	} else {
		act_close(x);
		command_say(a, &err);
	}
	command_words_free(&c);
	return true;
}

void
command_verb_prompt(struct app *a, const struct verb *v, const char *vm)
{
	char line[LINEEDIT_MAX];

	snprintf(line, sizeof line, "%s %s%s ", v->name,
	    vm[0] == '-' ? "-- " : "", vm);
	app_command_line(a, line);
}

void
command_verb_offer(const struct app *a, const char *prefix, size_t n,
    struct words *out)
{
	for (const struct verb *const *v = a->verbs; *v != NULL; v++)
		if ((*v)->run == NULL)
			words_offer(out, prefix, n, (*v)->name);
}

size_t
command_verb_complete(const struct app *a, const struct verb *v,
    const char *args, size_t n, struct words *out)
{
	const struct verb_option *o;
	size_t from = n;

	while (from > 0 && args[from - 1] != ' ')
		from--;
	name_offer(a->model, args + from, n - from, true, out);
	for (size_t i = 0; from < n && (o = verb_option_at(v, i)) != NULL; i++)
		words_offer(out, args + from, n - from, o->name);
	return from;
}
