/* The keys of a command's form. Its plan is built again after each change, so
 * the preview is what would run. */
#include "tui/console/app_form.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "core/base/str.h"
#include "tui/call/choices.h"
#include "tui/console/app_action_ask.h"
#include "tui/console/app_cmd.h"
#include "tui/console/app_way_out.h"
#include "tui/term/input.h"

/* Defaults and the preview follow the hosts, which change under a form. */
enum { RENEW_MS = 1000 };

static size_t
selected(const struct sheet_form *s)
{
	return sheet_form_field(s, s->row);
}

/* Appends the text with labels in place of options, up to a command it quotes.
 */
static void
put_labelled(struct buf *out, const struct form *f, const char *text)
{
	while (*text != '\0' && *text != '`' &&
	    strncmp(text, "xendeck ", 8) != 0) {
		int n = (int)strcspn(text + 1, " ,.:;") + 1;
		size_t field = f->n;
		char option[FORM_VALUE];

		if (*text == ' ')
			n = 1;
		snprintf(option, sizeof option, "%.*s", n, text);
		for (size_t i = 0; i < f->n; i++)
			if (str_same(f->fields[i].option, option))
				field = i;
		if (field < f->n)
			buf_printf(out, "\"%s\"", f->fields[field].label);
		else
			buf_printf(out, "%.*s", n, text);
		text += n;
	}
	buf_puts(out, text);
}

static void
put_error(struct sheet_form *s, const struct err *err)
{
	const struct form *f = &s->form;
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	const char *rest = err->msg;

	s->wrong = form_field_of(f, rest);
	if (s->wrong < f->n) {
		buf_puts(&text, f->fields[s->wrong].label);
		rest += strcspn(rest, ": ");
	}
	put_labelled(&text, f, rest);
	snprintf(s->notice, sizeof s->notice, "%s", text.len > 0 ? text.p : "");
	buf_free(&text);
}

static void
preview(struct sheet_form *s, const struct model *m)
{
	struct verb_result result;
	struct err err = { 0 };

	s->wrong = form_bad_flag(&s->form);
	if (s->wrong < s->form.n) {
		snprintf(s->notice, sizeof s->notice, "%s: expected yes or no",
		    s->form.fields[s->wrong].label);
		return;
	}
	s->valid = verb_call_plan(&result, &s->form.call, m, &err) == 0;
	if (!s->valid) {
		put_error(s, &err);
		return;
	}
	snprintf(s->notice, sizeof s->notice, "%s", result.warning);
	order_brief_preview(s->preview, &result);
	snprintf(s->summary, sizeof s->summary, "%s", result.summary);
	snprintf(s->remark, sizeof s->remark, "%s", result.remark);
	s->memory = result.memory;
	s->pool = result.pool;
	if (s->preview[0] == '\0' && result.plan.n > 0) {
		snprintf(s->preview, sizeof s->preview, "%s.",
		    result.plan.title);
		s->preview[0] = (char)toupper((unsigned char)s->preview[0]);
	}
	plan_free(&result.plan);
}

static const char *
or_empty(const char *text)
{
	return text != NULL ? text : "";
}

/* Only the inventory's backups and source depend on what is entered. */
static void
name_wanted(char *out, size_t size, const struct sheet_form *s)
{
	struct inventory_want w = verb_call_wants(&s->form.call);

	if ((w.parts & WANT_MANIFEST) != 0)
		snprintf(out, size, "%s\t%s\t%s\t%s", or_empty(w.store),
		    or_empty(w.cluster), or_empty(w.vm), or_empty(w.backup));
	else
		snprintf(out, size, "%s", or_empty(w.source));
}

static bool
is_read(const struct sheet_form *s)
{
	char wanted[sizeof s->read];

	name_wanted(wanted, sizeof wanted, s);
	return strcmp(wanted, s->read) == 0;
}

/* Half a path or host name must not be unpacked or connected to. */
static bool
is_typing_source(const struct sheet_form *s)
{
	const char *source = verb_call_wants(&s->form.call).source;

	return source != NULL && !s->accepts && selected(s) < s->form.n &&
	    strcmp(s->form.values[selected(s)].text, source) == 0 &&
	    !is_read(s);
}

static const char *
awaited(const struct sheet_form *s)
{
	if (is_typing_source(s))
		return "The source is read when you leave this field.";
	return verb_call_wants(&s->form.call).source != NULL ?
	    "Reading the source ..." :
	    "Reading the storage ...";
}

static void
read_inventory(struct app *a)
{
	struct sheet_form *s = &a->ui.form;

	name_wanted(s->read, sizeof s->read, s);
	a->fx.inventory = verb_call_wants(&s->form.call);
	a->fx.inventory.parts |= s->form.call.verb->wants; /* for any field */
	if (a->fx.inventory.source != NULL) /* the next key frees the call */
		a->fx.inventory.source = s->read;
	s->waits = a->fx.inventory.parts != 0;
}

static void
update(struct sheet_form *s, const struct model *m)
{
	size_t missing;

	form_update(&s->form, selected(s), &s->offer, m);
	missing = form_missing(&s->form);
	s->waits |= !is_read(s);
	s->valid = false;
	s->wrong = s->form.n;
	s->notice[0] = s->summary[0] = '\0';
	if (s->waits)
		snprintf(s->preview, sizeof s->preview, "%s", awaited(s));
	else if (missing < s->form.n)
		snprintf(s->preview, sizeof s->preview, "Fill in: %s",
		    s->form.fields[missing].label);
	else {
		s->preview[0] = '\0';
		preview(s, m);
	}
}

static bool
names_vms(const struct sheet_form *s)
{
	return s->form.fields[selected(s)].offer == offer_vms;
}

/* An initial value, or the VM, is shown behind an empty line, so typing
 * replaces it. */
static void
go_to(struct app *a, size_t row)
{
	struct sheet_form *s = &a->ui.form;
	const struct form_value *v;

	s->row = row % sheet_form_rows(s);
	s->editing = true;
	v = selected(s) < s->form.n ? &s->form.values[selected(s)] : NULL;
	lineedit_start(&a->ui.line,
	    v != NULL && v->entered && !names_vms(s) ? v->text : "",
	    FORM_VALUE);
	update(s, a->model);
}

static void
go_to_field(struct app *a, size_t field)
{
	struct sheet_form *s = &a->ui.form;

	s->more |= field >= s->form.nmain;
	go_to(a, field + (field >= s->form.nmain));
}

void
app_form_typed(struct app *a)
{
	struct sheet_form *s = &a->ui.form;

	if (selected(s) == s->form.n)
		return;
	s->accepts = false;
	form_enter(&s->form, selected(s), a->ui.line.text);
	update(s, a->model);
}

static void
set_text(struct app *a, const char *text)
{
	lineedit_set(&a->ui.line, text);
	app_form_typed(a);
}

/* A host that was supplied also says which cluster's hosts are on offer. */
static void
enter_cluster(struct form *f, const struct conf *conf)
{
	const char *name = verb_call_option(&f->call, "--on");
	uint32_t host =
	    name != NULL ? conf_find_host(conf, name) : CONF_NO_HOST;
	size_t field = form_field_of(f, "--cluster");

	if (host != CONF_NO_HOST && field < f->n && !f->values[field].entered)
		form_enter(f, field,
		    conf->clusters[conf->hosts[host].cluster].name);
}

/* Whether it says where the subject is. A row supplies these, and the title or
 * the summary shows them, so they do not open "More". */
static bool
is_place(const char *option)
{
	return str_same(option, "--cluster") || str_same(option, "--on") ||
	    str_same(option, "--pool") || str_same(option, "--store");
}

void
app_form_open(struct app *a, const struct verb_call *call)
{
	struct sheet_form *s = &a->ui.form;
	size_t first = 0;

	app_push(a, VIEW_FORM, a->ui.sel);
	form_free(&s->form);
	memset(s, 0, sizeof *s);
	form_init(&s->form, call);
	enter_cluster(&s->form, model_conf(a->model));
	for (size_t i = s->form.nmain; i < s->form.n; i++)
		s->more |= s->form.values[i].entered &&
		    !is_place(s->form.fields[i].option);
	while (first + 1 < s->form.nmain && s->form.values[first].entered)
		first++;
	name_wanted(s->read, sizeof s->read, s);
	s->waits = call->verb->wants != 0;
	go_to(a, first);
	read_inventory(a);
}

void
app_form_go_to_option(struct app *a, const char *text)
{
	const struct form *f = &a->ui.form.form;
	char option[FORM_VALUE];

	snprintf(option, sizeof option, "%.*s", (int)strcspn(text, "= "), text);
	if (f->values[0].entered && form_field_of(f, option) < f->n)
		go_to_field(a, form_field_of(f, option));
}

void
app_form_close(struct app *a)
{
	a->ui.form.editing = false;
	a->ui.nlayers--;
}

static void
submit(struct app *a, bool dry)
{
	struct act *x = &a->ui.act;

	a->ui.form.editing = false;
	act_close(x);
	form_call(&x->call, &a->ui.form.form);
	x->insist = true;
	x->dry = dry || verb_call_flag(&x->call, "--dry-run");
	app_action_ask(a);
}

static void
accept(struct app *a, bool dry)
{
	struct sheet_form *s = &a->ui.form;

	s->accepts = s->waits && !dry;
	if (s->waits)
		return;
	if (s->valid)
		submit(a, dry);
	else if (form_missing(&s->form) < s->form.n)
		go_to_field(a, form_missing(&s->form));
	else if (s->wrong < s->form.n)
		go_to_field(a, s->wrong);
	else if (app_way_out_exists(a, s->notice, NULL))
		submit(a, dry); /* the box offers the remedy */
}

/* Only Tab completes: a new name may be the start of an old one. */
static void
complete(struct app *a)
{
	const struct field_offer *o = &a->ui.form.offer;
	size_t count, i = form_match(o, a->ui.line.text, &count);

	if (a->ui.line.len > 0 && count == 1)
		set_text(a, o->choices[i].value);
}

/* False if the key is for the cursor, in a value that is none of them. */
static bool
choose(struct app *a, bool forward)
{
	const struct sheet_form *s = &a->ui.form;
	const struct field_offer *o = &s->offer;
	const char *text = s->form.values[selected(s)].text;
	size_t i = form_match(o, text, NULL);

	if (o->n == 0 || (i == o->n && a->ui.line.len > 0))
		return false;
	if (i == o->n)
		i = forward ? 0 : o->n - 1;
	else if (strcmp(o->choices[i].value, text) == 0)
		i = (i + (forward ? 1 : o->n - 1)) % o->n;
	set_text(a, o->choices[i].value);
	return true;
}

/* An editing key takes the initial value into the line. */
static void
edit(struct app *a, enum command cmd)
{
	const struct sheet_form *s = &a->ui.form;

	if ((cmd == CMD_EDIT_LEFT || cmd == CMD_EDIT_RIGHT) &&
	    choose(a, cmd == CMD_EDIT_RIGHT))
		return;
	if (a->ui.line.len == 0)
		lineedit_set(&a->ui.line, s->form.values[selected(s)].text);
	if (a->ui.line.len > 0)
		app_edit(a, cmd);
}

/* A comma adds to the list that is shown, which other keys replace. */
static void
continue_list(struct app *a)
{
	const struct sheet_form *s = &a->ui.form;

	if (a->ui.line.len == 0 &&
	    (names_vms(s) ||
		(s->form.fields[selected(s)].flags & FIELD_LIST) != 0))
		lineedit_set(&a->ui.line, s->form.values[selected(s)].text);
}

/* Returns whether the key moved to another row. */
static bool
move(struct app *a, uint32_t key)
{
	struct sheet_form *s = &a->ui.form;
	size_t n = sheet_form_rows(s);

	if (key == KEYC_TAB && selected(s) < s->form.n)
		complete(a);
	if (key == KEYC_UP || key == KEYC_BACKTAB)
		go_to(a, s->row + n - 1);
	else if (key == KEYC_DOWN || key == KEYC_TAB)
		go_to(a, s->row + 1);
	else if (key == KEYC_PGUP || key == KEYC_PGDN)
		go_to(a, key == KEYC_PGUP ? 0 : n - 1);
	else
		return false;
	return true;
}

bool
app_form_key(struct app *a, const struct binding *b, uint32_t key)
{
	struct sheet_form *s = &a->ui.form;
	bool on_more = selected(s) == s->form.n;

	s->accepts = false;
	if (!s->editing)
		go_to(a, s->row);
	if (move(a, key))
		return true;
	if (on_more && (key == KEYC_ENTER || key == ' ')) {
		s->more = !s->more;
		go_to(a, s->row + s->more);
	} else if (key == KEYC_ENTER || (b != NULL && b->cmd == CMD_ACT_DRY)) {
		accept(a, key != KEYC_ENTER);
	} else if (key == KEYC_ESC) {
		app_form_close(a);
	} else if (b == NULL) {
		if (key == ',' && !on_more)
			continue_list(a);
		return on_more;
	} else if (b->cmd == CMD_QUIT || b->cmd == CMD_MORE ||
	    b->cmd >= CMD_REDRAW) {
		return false;
	} else if (b->cmd >= CMD_EDIT_LEFT && b->cmd <= CMD_EDIT_ERASE_AFTER &&
	    !on_more) {
		edit(a, b->cmd);
	}
	return true;
}

void
app_form_click(struct app *a, int x, int y)
{
	struct sheet_form *s = &a->ui.form;
	const struct sheet_form_layout l =
	    sheet_form_lay_out(s, app_layout(a).body, app_layer(a)->more);
	size_t n = sheet_form_rows(s);
	size_t row =
	    sheet_first_row(s->row, n, l.fields.h) + (size_t)(y - l.fields.y);

	s->accepts = false;
	if (rect_has(l.choices, x, y)) {
		size_t i = sheet_form_first_choice(s, l.choices.h) +
		    (size_t)(y - l.choices.y);

		set_text(a, s->offer.choices[i].value);
	}
	if (!rect_has(l.fields, x, y) || row >= n)
		return;
	if (sheet_form_field(s, row) == s->form.n) {
		s->more = !s->more;
		go_to(a, row + s->more);
	} else if (row == s->row) {
		choose(a, true);
	} else {
		go_to(a, row);
	}
}

bool
app_form_follow(struct app *a)
{
	struct sheet_form *s = &a->ui.form;

	if (!s->editing) {
		go_to(a, s->row);
	} else if (is_typing_source(s)) {
		return false;
	} else if (!is_read(s)) {
		update(s, a->model);
		read_inventory(a);
	} else if (s->waits) {
		s->waits = false;
		update(s, a->model);
		if (s->accepts)
			accept(a, false);
	} else if (mono_diff_ms(a->now, s->renewed) >= RENEW_MS) {
		s->renewed = a->now;
		update(s, a->model);
	} else {
		return false;
	}
	return true;
}
