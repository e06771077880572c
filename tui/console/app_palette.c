/* The palette: the command line, with the hits for its text above it. Enter
 * takes the selected hit, or else runs the line as it was typed. */
#include "tui/console/app_palette.h"

#include <stdio.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/base/str.h"
#include "tui/call/parse.h"
#include "tui/call/verb_act_parse.h"
#include "tui/console/app_action.h"
#include "tui/console/app_action_whom.h"
#include "tui/console/app_axis.h"
#include "tui/console/app_cmd.h"
#include "tui/console/app_form.h"
#include "tui/console/app_palette_fill.h"
#include "tui/console/command.h"
#include "tui/console/command_row.h"
#include "tui/console/command_verb.h"
#include "tui/console/command_words.h"
#include "tui/term/input.h"
#include "tui/views/palette_search.h"

/* --- What it is about --- */

static void
name_marked(char *out, size_t size, const struct app *a)
{
	snprintf(out, size, "%zu marked VMs", a->ui.marks.n);
	FOR_EACH_VM (vm, a->model)
		if (a->ui.marks.n == 1 && marks_has(&a->ui.marks, vm->id))
			snprintf(out, size, "%s, which is marked", vm->name);
}

static const char *
name_subject(const struct subject *s)
{
	const char *const names[] = { s->setting,
		s->kind == FOR_FILE ? s->file : NULL, s->volume, s->pool,
		s->template, s->vm, s->host, s->cluster };

	for (size_t i = 0; i < sizeof names / sizeof *names; i++)
		if (names[i] != NULL)
			return names[i];
	return "No row";
}

static void
name_whom(char *out, size_t size, struct app *a)
{
	struct command_row row;
	const struct subject *s = &row.about;

	if (a->ui.palette.named.kind == PALETTE_COMMAND &&
	    app_axis_name(out, size, a))
		return;
	command_row(a, &row);
	if (row.marks)
		name_marked(out, size, a);
	else if (s->kind == FOR_BACKUP)
		snprintf(out, size, "backup %s of %s", s->backup, s->vm);
	else if ((s->volume != NULL || s->pool != NULL) && s->host != NULL)
		snprintf(out, size, "%s on %s", name_subject(s), s->host);
	else
		snprintf(out, size, "%s", name_subject(s));
}

/* --- A search, or a command? --- */

/* Whether it has an option, a number, a pattern or a path. */
static bool
has_syntax(const char *text)
{
	return text[0] == '-' || strstr(text, " -") != NULL ||
	    strpbrk(text, "0123456789*?[/") != NULL;
}

static bool
has_name(const struct app *a, const char *text)
{
	char word[GLOBS_WORD];
	struct row_id id;

	while (globs_word(&text, word))
		if (name_find(a->model, word, &id))
			return true;
	return false;
}

/* Whether the operands are free text, as those of `find` are. */
static bool
takes_any_words(const struct verb *v, const char *args)
{
	if (v->takes_text != NULL)
		return v->takes_text(args);
	return !verb_in_shell(v) && v->open != NULL && verb_operands(v).n > 0;
}

/* Whether Enter takes the first hit. args is NULL unless the text begins with a
 * command: "delete snapshot" is a search, but "delete nobody" is not. */
static bool
is_search(const struct app *a, const char *text, const char *args)
{
	const struct palette *p = &a->ui.palette;

	if (text[0] == '\0')
		return !p->prefers_typed;
	if (p->prefers_typed &&
	    (command_is_known(a, text) || str_same(args, "")))
		return false;
	if (p->prefers_typed && p->is_corrected &&
	    p->named.kind != PALETTE_COMMAND)
		return false;
	if (args == NULL || args[0] == '\0')
		return !p->is_partial ||
		    (!p->prefers_typed && !has_syntax(text) &&
			!has_name(a, text));
	return !p->is_partial && !p->hits[0].is_weak && !has_name(a, args) &&
	    !(p->prefers_typed && p->is_corrected);
}

/* --- A name in the line --- */

/* Copies the words without the names of VMs and hosts, and sets the subject:
 * the VM, or else the host. False if there are several. */
static bool
take_names(struct palette_subject *named, struct buf *others, const char *words,
    const struct model *m)
{
	struct palette_subject vm = { 0 }, host = { 0 };
	size_t vms = 0, hosts = 0;
	char word[GLOBS_WORD];
	struct row_id id;

	while (globs_word(&words, word)) {
		if (!name_find(m, word, &id) || id.kind == ROW_CLUSTER) {
			buf_printf(others, "%s%s", others->len > 0 ? " " : "",
			    word);
		} else if (id.kind == ROW_VM) {
			vm = (struct palette_subject){ PALETTE_VM, id.id };
			vms++;
		} else {
			host = (struct palette_subject){ PALETTE_HOST, id.id };
			hosts++;
		}
	}
	*named = vms > 0 ? vm : host;
	return (vms > 0 ? vms : hosts) <= 1;
}

/* The entries depend on their subject, as a VM's rules do. */
static void
set_subject(struct app *a, struct palette_subject named)
{
	struct palette *p = &a->ui.palette;
	const bool prefers_typed = p->prefers_typed;

	if (named.kind == p->named.kind && named.id == p->named.id)
		return;
	palette_free(p);
	p->named = named;
	p->prefers_typed = prefers_typed;
	p->is_open = true;
	app_palette_fill(a);
	name_whom(a->ui.whom, sizeof a->ui.whom, a);
}

static bool
begins_with_name(const struct app *a, const char *text)
{
	char word[GLOBS_WORD];
	struct row_id id;

	return globs_word(&text, word) && name_find(a->model, word, &id);
}

/* Searches, and returns whether the name is also a word of a hit, as a VM's may
 * be in "test mail". */
static bool
finds_whole(struct palette *p, const char *line)
{
	palette_search(p, line);
	return p->nhits > 0 && !p->is_partial && !p->is_corrected &&
	    !p->hits[0].is_weak;
}

/* text has no names, and args is NULL unless it begins with a command. */
static void
search(struct app *a, const char *text, const char *args)
{
	const struct lineedit *l = &a->ui.line;
	struct palette *p = &a->ui.palette;

	p->nouns = a->nouns;
	if (p->named.kind == PALETTE_COMMAND || !finds_whole(p, l->text))
		palette_search(p, text);
	if (p->nhits > 0 && l->history_at == a->history.n &&
	    is_search(a, text, args))
		p->at = 0;
	else if (p->is_partial && args != NULL)
		p->nhits = 0; /* the command's usage takes their place */
}

/* A command that a name follows runs as it was typed, and one word may be the
 * name of a row to go to. */
void
app_palette_typed(struct app *a)
{
	const char *line = a->ui.line.text + strspn(a->ui.line.text, " "),
		   *rest;
	const struct verb *v = parse_find_in(a->nouns, line, &rest).verb;
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	struct palette_subject named = { 0 };
	bool is_typed;
	size_t kept;

	if (!a->ui.palette.is_open)
		return;
	if (v == NULL)
		rest =
		    command_count_words(line) > 1 ? line : line + strlen(line);
	for (kept = (size_t)(rest - line); kept > 0 && line[kept - 1] == ' ';)
		kept--;
	buf_printf(&text, "%.*s", (int)kept, line);
	is_typed = v != NULL && rest[0] != '\0' &&
	    (takes_any_words(v, rest) || begins_with_name(a, rest));
	if (!is_typed)
		is_typed = !take_names(&named, &text, rest, a->model);
	set_subject(a, named);
	a->ui.palette.at = PALETTE_NONE;
	a->ui.palette.nhits = 0;
	rest = v != NULL ? text.p + kept + (text.p[kept] == ' ') : NULL;
	if (!is_typed && (rest == NULL || !has_syntax(rest)))
		search(a, text.len > 0 ? text.p : "", rest);
	buf_free(&text);
}

/* --- Opening and selecting --- */

void
app_palette_open(struct app *a)
{
	name_whom(a->ui.whom, sizeof a->ui.whom, a);
	app_command_line(a, "");
	a->ui.palette.is_open = true;
	app_palette_typed(a);
}

static void
open_all(struct app *a, bool prefers_typed)
{
	app_line_close(a);
	app_palette_fill(a);
	a->ui.palette.prefers_typed = prefers_typed;
	app_palette_open(a);
}

void
cmd_vm_actions(struct app *a)
{
	open_all(a, false);
}

void
cmd_command(struct app *a)
{
	open_all(a, true);
}

void
app_palette_move(struct app *a, long by)
{
	struct palette *p = &a->ui.palette;
	long last = (long)p->nhits - 1;

	if (last < 0 || (p->at == PALETTE_NONE && by < 0))
		return;
	p->at = p->at + by > last ? last : p->at + by;
	if (p->at < 0)
		p->at = 0;
}

/* Above the first hit is the line as it was typed, and after `:` the history.
 */
static bool
go_up(struct app *a)
{
	struct palette *p = &a->ui.palette;

	if (p->at > 0)
		p->at--;
	else if (p->prefers_typed || a->ui.line.len > 0)
		p->at = PALETTE_NONE;
	return p->at != PALETTE_NONE || !p->prefers_typed;
}

bool
app_palette_key(struct app *a, const struct binding *b, uint32_t key)
{
	struct palette *p = &a->ui.palette;
	enum command cmd = b != NULL ? b->cmd : CMD_NONE;
	long first, page = palette_box(p, app_layout(a).main, &first).h - 2;

	if (!p->is_open || a->ui.line.found.n > 1)
		return false;
	if (cmd == CMD_EDIT_OLDER)
		return go_up(a);
	if (cmd == CMD_EDIT_NEWER && a->ui.line.history_at == a->history.n)
		app_palette_move(a, 1);
	else if (key == KEYC_PGUP || key == KEYC_PGDN)
		app_palette_move(a, key == KEYC_PGUP ? -page : page);
	else
		return false;
	return true;
}

/* --- Choosing --- */

static void
ask_for_operands(struct app *a, const struct palette_entry *e)
{
	char line[NOUN_TEXT + 1];

	snprintf(line, sizeof line, "%s ",
	    e->form != NULL ? e->form : e->verb->name);
	app_command_line(a, line);
}

/* Whether it has no form, and needs a name that the selected row lacks. */
static bool
lacks_subject(struct app *a, const struct verb *v)
{
	struct command_row row;

	command_row(a, &row);
	if (v->action != NULL)
		return !app_action_whom_any(a);
	if (v->fields != NULL || (v->subjects & row.about.kind) != 0)
		return false;
	return verb_operands(v).least > 0 ||
	    (v->key != NULL && verb_operands(v).n > 0);
}

static void
open_field(struct app *a, const struct verb *v, const char *option)
{
	command_choose(a, v);
	if (option != NULL && app_layer(a)->view == VIEW_FORM)
		app_form_go_to_option(a, option);
}

static void
choose_use(struct app *a, const struct palette_entry *e)
{
	const struct verb *v = e->verb;

	if (v->use_of->fields != NULL)
		open_field(a, v->use_of, v->operands[1].option);
	else
		ask_for_operands(a, e);
}

/* An action that was only guessed asks first, even if it is harmless. */
static void
choose_command(struct app *a, const struct palette_entry *e, bool is_guess)
{
	const struct verb *v = e->verb;

	if (e->standing == STANDING_SHELL)
		app_say(a, STYLE_WARN, "Run that in a shell: xendeck %s",
		    e->form);
	else if (v->use_of != NULL)
		choose_use(a, e);
	else if ((v->list == NULL || v->subjects == 0) && lacks_subject(a, v))
		ask_for_operands(a, e);
	else if (v->action != NULL && is_guess)
		app_action_preview(a, verb_act_kind(v));
	else
		open_field(a, v, e->argument);
}

static void
choose_setting(struct app *a, const char *key)
{
	struct verb_call call;
	struct err err;

	if (verb_call_read(&call, noun_command(a->nouns, "config set"), 0, NULL,
		&err) != 0) {
		command_say(a, &err);
		verb_call_free(&call);
		return;
	}
	words_append(&call.args, key);
	command_propose(a, &call);
}

static void
choose_entry(struct app *a, const struct palette_entry *e, bool is_guess)
{
	struct row_id id = { .id = (uint32_t)e->number, .host = MODEL_NONE };

	switch (e->kind) {
	case PALETTE_COMMAND: choose_command(a, e, is_guess); return;
	case PALETTE_KEY:
		app_act(a, keymap_named(&a->keys, e->argument));
		return;
	case PALETTE_SETTING: choose_setting(a, e->argument); return;
	case PALETTE_OWN: app_lend(a, e->title); return;
	case PALETTE_POINT: app_axis_choose(a, e->number); return;
	case PALETTE_VM:
		id.kind = ROW_VM;
		id.host = app_host_of(a, id);
		break;
	case PALETTE_HOST: id.kind = ROW_HOST; break;
	case PALETTE_CLUSTER: id.kind = ROW_CLUSTER; break;
	}
	app_reveal(a, id);
}

/* The named row is selected, and takes the place of the marked ones too. */
static void
choose_for(struct app *a, struct row_id named, const struct palette_entry *e)
{
	const struct marks marks = a->ui.marks;

	app_home(a);
	if (!app_show_row(a, named)) {
		app_say(a, STYLE_WARN,
		    "%s is not listed now: nothing was done.", a->ui.whom);
		return;
	}
	a->ui.marks = (struct marks){ .n = 0 };
	choose_entry(a, e, true);
	marks_free(&a->ui.marks);
	a->ui.marks = marks;
}

/* A row may vanish under the palette, and another one is selected then. */
bool
app_palette_choose(struct app *a)
{
	struct palette p = a->ui.palette;
	const struct palette_entry *e = palette_hit(&p, p.at);
	char whom[sizeof a->ui.whom];
	struct row_id named;
	const bool is_named = command_row_named(a, &named);

	if (e == NULL)
		return false;
	a->ui.palette = (struct palette){ .at = PALETTE_NONE };
	app_line_close(a);
	name_whom(whom, sizeof whom, a);
	if (e->kind < PALETTE_VM && is_named)
		choose_for(a, named, e);
	else if (e->kind < PALETTE_VM && strcmp(whom, a->ui.whom) != 0)
		app_say(a, STYLE_WARN,
		    "The selection changed from %s to %s: nothing was done.",
		    a->ui.whom, whom);
	else
		choose_entry(a, e,
		    p.is_corrected || p.is_partial || p.prefers_typed);
	palette_free(&p);
	return true;
}
