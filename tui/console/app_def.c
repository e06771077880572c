/* The definition of a VM: shown, with where the cluster's hosts differ; or asked
 * for to be edited, which the outside does, since it has the terminal. */
#include "tui/call/edit_parse.h"
#include "tui/console/app_action.h"
#include "tui/console/app_cmd.h"

#include <stdio.h>

#include "core/base/answer.h"
#include "core/model/defdiff.h"
#include "core/base/mem.h"
#include "core/base/quote.h"
#include "tui/console/command_words.h"
#include "tui/session/deftext.h"
#include "tui/views/menu.h"
#include "tui/views/view.h"

static const struct vm *
vm_wanted(struct app *a)
{
	const struct vm *vm = model_vm(a->model, app_vm_meant(a));

	if (vm == NULL)
		app_say(a, STYLE_WARN, "Select a VM to see its definition.");
	return vm;
}

void
cmd_edit_def(struct app *a)
{
	const struct vm *vm = vm_wanted(a);

	if (vm == NULL || !app_can_act(a))
		return;
	a->fx.edit = true;
	a->editing = (struct editing_want){ .vm = vm->id, .host = MODEL_NONE };
}

void
app_edit_def(struct app *a, const char *args)
{
	struct verb_call call;
	struct err err;

	if (args[0] == '\0') {
		cmd_edit_def(a);
	} else if (app_can_act(a) &&
	    command_read(a, &call, noun_command(a->nouns, "edit"), args)) {
		a->fx.edit = verb_edit_read(&a->editing, &call, a->model, &err) == 0;
		if (!a->fx.edit)
			command_say(a, &err);
		verb_call_free(&call);
	}
}

/* Nothing is written that was not shown; whoever types ahead keeps his text. */
void
app_edited(struct app *a, uint32_t vm, const struct buf *told, bool can)
{
	const struct vm *v = model_vm(a->model, vm);
	char title[OBS_NAME_MAX + 40];

	snprintf(title, sizeof title, "The definition of %s", v != NULL ?
	    v->name : vm == MODEL_NONE ? a->editing.name : "a VM that is gone");
	app_output(a, title, told, true);
	a->ui.menu = MENU_EDITED;
	a->ui.menu_vm = vm;
	a->ui.menu_writes = can;
	a->ui.menu_at = can ? EDITED_KEEP : EDITED_KEEP - 1;
}

void
app_edited_choose(struct app *a, size_t i)
{
	size_t what = menu_edited(&a->ui, i);

	if (app_layer(a)->view == VIEW_OUTPUT)
		a->ui.nlayers--;
	a->fx.edit = what == EDITED_AGAIN;
	a->fx.write = what == EDITED_WRITE;
	a->fx.discard = what == EDITED_DROP;
	if (what == EDITED_KEEP)
		app_say(a, STYLE_STATUS, "Nothing was written; the text is "
		    "kept.");
	else if (what == EDITED_DROP)
		app_say(a, STYLE_STATUS, "Nothing was written; the text is "
		    "discarded.");
}

/* Passwords stay out of a screen that others may see. */
static void
put_text(struct buf *out, const struct def *d)
{
	struct buf secretless, clean;

	buf_init(&secretless, 2 * ANSWER_MAX);
	buf_init(&clean, 2 * ANSWER_MAX);
	if (def_redact(&secretless, d->text, d->len) == 0 &&
	    secretless.p != NULL)
		answer_clean(&clean, secretless.p, secretless.len);
	if (clean.p != NULL)
		buf_add(out, clean.p, clean.len);
	buf_free(&secretless);
	buf_free(&clean);
}

static void
put_copy(struct buf *out, const struct vm *vm, const char *from)
{
	buf_printf(out, "\nThis copies the definition on %s to another host:\n:", from);
	quote_argv(out, (const char *const[]){ "def", "copy",
	    vm->name, "--from", from, "--to", "HOST", NULL });
	buf_puts(out, "\n");
}

void
cmd_def(struct app *a)
{
	const struct vm *vm = vm_wanted(a);
	const struct def *d;
	char title[400];
	struct buf out = BUF_INIT(APP_OUTPUT_MAX);

	if (vm == NULL)
		return;
	d = def_of_vm(a->model, vm, MODEL_NONE);
	if (d == NULL) {
		app_say(a, STYLE_WARN, "No host that has answered defines "
		    "%.100s.", vm->name);
		return;
	}
	snprintf(title, sizeof title, "Definition of %.100s on %s, %.200s",
	    vm->name, model_host(a->model, vm->def_host)->name, d->path);
	put_text(&out, d);
	buf_puts(&out, "\n");
	if (deftext_spread(&out, a->model, vm) > 0)
		put_copy(&out, vm, model_host(a->model, vm->def_host)->name);
	app_output(a, title, &out, false);
	buf_free(&out);
}
