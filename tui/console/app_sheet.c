/* The keys of a command's table and of its form. */
#include "tui/console/app_sheet.h"

#include <stdio.h>
#include <string.h>

#include "core/model/services.h"
#include "tui/console/app_action_ask.h"
#include "tui/console/app_cmd.h"
#include "tui/console/command_verb.h"
#include "tui/term/input.h"
#include "tui/term/text.h"
#include "tui/views/view.h"

void
cmd_storage(struct app *a)
{
	command_verb(a, "volume list");
}

void
cmd_backups(struct app *a)
{
	command_verb(a, "backup list");
}

void
cmd_services(struct app *a)
{
	command_verb(a, "checks");
}

static void
fill_list(struct app *a)
{
	struct sheet_list *s = &a->ui.list;

	s->waits = false;
	listing_free(&s->table);
	verb_call_list(&s->table, &s->call, a->model);
	app_list_move(a, 0);
}

/* Never over a dialog or a guest's console, whose keys it would take. */
static void
open_popups(struct app *a)
{
	const struct services *all = services_of(a->model);
	char when[TEXT_MAX];
	struct buf text;

	if (a->popups_shown >= all->npopups ||
	    (ui_context(&a->ui) & (CTX_HOME | CTX_ALARMS | CTX_OUTPUT)) == 0)
		return;
	a->popups_shown = all->npopups;
	buf_init(&text, APP_OUTPUT_MAX);
	for (size_t back = 1; back <= all->npopups && back <= SERVICES_POPUPS;
	     back++) {
		size_t i = (all->npopups - back) % SERVICES_POPUPS;

		text_when(when, all->popups[i].ms, a->wall_ms);
		buf_printf(&text, "%s %s\n\n", when, all->popups[i].text);
	}
	app_output(a, "Notifications from guard", &text, true);
	buf_free(&text);
}

void
app_sheet_tick(struct app *a)
{
	if (app_layer(a)->view == VIEW_LIST && a->ui.list.call.verb->wants == 0)
		fill_list(a);
	open_popups(a);
}

static void
read_list(struct app *a)
{
	a->fx.inventory = verb_call_wants(&a->ui.list.call);
	a->ui.list.waits = true;
	a->ui.list.stale = false;
}

void
app_list_open(struct app *a, struct verb_call *call)
{
	struct sheet_list *s = &a->ui.list;

	verb_call_free(&s->call);
	listing_free(&s->table);
	*s = (struct sheet_list){ .call = *call };
	*call = (struct verb_call){ .verb = NULL };
	read_list(a);
	app_push(a, VIEW_LIST, a->ui.sel);
}

void
app_list_move(struct app *a, long by)
{
	struct sheet_list *s = &a->ui.list;
	long at = (long)s->row + by, last = (long)s->table.n - 1;

	at = at < last ? at : last;
	s->row = at > 0 ? (size_t)at : 0;
}

static bool
list_key(struct app *a, uint32_t key)
{
	const struct listing *t = &a->ui.list.table;
	const char *target = t->n > 0 ? t->rows[a->ui.list.row].target : NULL;
	const struct listing_key *k = t->keys;
	char line[LINEEDIT_MAX];
	const struct verb *v;

	while (k != NULL && k->key != 0 && (uint32_t)k->key != key)
		k++;
	if (k == NULL || k->key == 0)
		return false;
	if (!k->any_row && target == NULL) {
		app_say(a, STYLE_WARN, "Select an entry first.");
		return true;
	}
	snprintf(line, sizeof line, "%s %s%s", k->command,
	    k->any_row ? "" : target, k->any_row ? "" : " ");
	v = verb_match(a->verbs, line, NULL);
	if (v != NULL && v->form)
		command_verb(a, line);
	else
		app_command_line(a, line);
	return true;
}

/* Free the call afterwards. */
static void
read_form(struct verb_call *call, const struct sheet_form *s)
{
	*call = (struct verb_call){ .verb = s->verb, .seed = s->seed };
	if (s->values[0][0] != '\0')
		words_add(&call->args, s->values[0]);
	for (size_t i = 1; i < s->n; i++) {
		const struct verb_option *o = &s->verb->options[i - 1];

		if (s->values[i][0] == '\0' ||
		    (o->value == NULL && s->values[i][0] == 'n'))
			continue;
		words_add(&call->options, o->name);
		words_add(&call->options, s->values[i]);
	}
}

void
app_form_typed(struct app *a)
{
	struct sheet_form *s = &a->ui.form;
	struct verb_result result;
	struct verb_call call;
	struct err err = { 0 };

	memcpy(s->values[s->at], a->ui.line.text, LINEEDIT_MAX);
	read_form(&call, s);
	s->valid =
	    !s->waits && verb_call_plan(&result, &call, a->model, &err) == 0;
	snprintf(s->preview, sizeof s->preview, "%s",
	    s->valid ? result.preview : err.msg);
	if (s->valid)
		plan_free(&result.plan);
	verb_call_free(&call);
}

static void
edit_field(struct app *a, size_t at)
{
	struct sheet_form *s = &a->ui.form;

	s->at = at % s->n;
	s->editing = true;
	lineedit_start(&a->ui.line, s->values[s->at], LINEEDIT_MAX);
}

void
app_form_open(struct app *a, const struct verb_call *call)
{
	struct sheet_form *s = &a->ui.form;

	*s = (struct sheet_form){
		.verb = call->verb, .n = 1, .waits = true, .seed = call->seed
	};
	for (const struct verb_option *o = s->verb->options;
	     o->name != NULL && s->n < FORM_FIELDS; o++, s->n++)
		if (verb_call_option(call, o->name) != NULL)
			snprintf(s->values[s->n], LINEEDIT_MAX, "%s",
			    o->value != NULL ? verb_call_option(call, o->name) :
					       "yes");
	a->fx.inventory = (struct inventory_want){ .parts = s->verb->wants };
	app_push(a, VIEW_FORM, a->ui.sel);
}

static void
submit(struct app *a, bool dry)
{
	struct act *x = &a->ui.act;

	a->ui.form.editing = false;
	act_close(x);
	read_form(&x->call, &a->ui.form);
	x->insist = true;
	x->dry = dry;
	app_action_ask(a);
}

static bool
form_key(struct app *a, const struct binding *b, uint32_t key)
{
	struct sheet_form *s = &a->ui.form;
	bool dry = b != NULL && b->cmd == CMD_ACT_DRY;

	if (!s->editing)
		edit_field(a, s->at);
	if (key == KEYC_UP) {
		edit_field(a, s->at + s->n - 1);
	} else if ((key == KEYC_ENTER || dry) && s->valid) {
		submit(a, dry);
	} else if (key == KEYC_DOWN || key == KEYC_TAB || key == KEYC_ENTER) {
		edit_field(a, s->at + 1);
	} else if (key == KEYC_ESC) {
		s->editing = false;
		a->ui.nlayers--;
	} else if (b == NULL || b->cmd == CMD_QUIT || b->cmd >= CMD_REDRAW) {
		return false;
	} else if (b->cmd >= CMD_EDIT_LEFT && b->cmd <= CMD_EDIT_ERASE_AFTER &&
	    a->ui.line.len > 0) {
		app_edit(a, b->cmd);
	}
	return true;
}

bool
app_sheet_key(struct app *a, const struct binding *b, uint32_t key)
{
	if (app_layer(a)->view == VIEW_FORM && a->ui.act.stage == ACT_NONE)
		return form_key(a, b, key);
	return app_layer(a)->view == VIEW_LIST &&
	    ui_context(&a->ui) == CTX_OUTPUT && list_key(a, key);
}

bool
app_sheet_follow(struct app *a)
{
	struct sheet_list *s = &a->ui.list;
	enum view_id view = app_layer(a)->view;
	bool busy = jobs_running(a->jobs) > 0;

	s->stale |= busy || (s->waits && a->ui.act.stage != ACT_NONE);
	if (a->probing > 0 || a->ui.act.stage != ACT_NONE)
		return false;
	if (view == VIEW_FORM && (a->ui.form.waits || !a->ui.form.editing)) {
		a->ui.form.waits = false;
		edit_field(a, a->ui.form.at);
		app_form_typed(a);
	} else if (view == VIEW_LIST && s->stale && !busy) {
		read_list(a);
	} else if (view == VIEW_LIST && s->waits) {
		fill_list(a);
	} else {
		return false;
	}
	return true;
}
