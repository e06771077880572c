/* The menu of all commands for the selected row, or for the marked VMs. It is made
 * from the command table when it opens. */
#include "tui/console/app_action_menu.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "core/model/lost.h"
#include "tui/call/verb_act_parse.h"
#include "tui/console/app_action.h"
#include "tui/console/app_axis.h"
#include "tui/console/app_cmd.h"
#include "tui/console/command_row.h"
#include "tui/console/command_verb.h"
#include "tui/table/table.h"
#include "tui/term/input.h"
#include "tui/views/view.h"
#include "core/model/bootentry.h"
#include "core/model/wanted.h"

static const enum verb_group order[GROUP_COUNT] = { GROUP_VM, GROUP_BACKUP,
	GROUP_DEVICES, GROUP_CLUSTER, GROUP_HA, GROUP_STORAGE, GROUP_VIEW,
	GROUP_SETUP };

/* The rows whose menu has two levels. */
enum { FOR_TREE = FOR_CLUSTER | FOR_HOST | FOR_VM };

/* The first level, which must fit on 80x24. */
static const struct {
	const char *name;
	unsigned subjects;
} everyday[] = {
	{ "status", FOR_CLUSTER | FOR_HOST },
	{ "repair", FOR_VM },
	{ "start", FOR_VM },
	{ "console", FOR_VM },
	{ "unpause", FOR_VM },
	{ "stop", FOR_VM },
	{ "reboot", FOR_VM },
	{ "migrate", FOR_VM },
	{ "set", FOR_VM },
	{ "config vm", FOR_VM },
	{ "snapshot", FOR_VM },
	{ "snapshot list", FOR_VM },
	{ "protect", FOR_VM },
	{ "backup create", FOR_VM },
	{ "backup restore", FOR_VM },
	{ "checks add", FOR_VM },
	{ "create", FOR_CLUSTER | FOR_HOST },
	{ "shell", FOR_HOST },
	{ "maintenance", FOR_HOST },
	{ "failover", FOR_HOST },
	{ "failback", FOR_HOST },
	{ "update", FOR_CLUSTER | FOR_HOST },
	{ "protection", FOR_CLUSTER | FOR_HOST },
	{ "outlook", FOR_CLUSTER | FOR_HOST },
	{ "rules", FOR_CLUSTER | FOR_HOST },
	{ "notify add", FOR_CLUSTER },
	{ "host add", FOR_CLUSTER },
	{ "ha enable", FOR_CLUSTER },
	{ "stats", FOR_TREE },
	{ "settings", FOR_CLUSTER | FOR_HOST },
	{ "doctor", FOR_CLUSTER | FOR_HOST },
	{ "clone", FOR_VM },
	{ "delete", FOR_VM },
};

/* --- What it offers ---------------------------------------------------------------- */

static bool
fits_vm(const struct verb *v, const struct vm *vm, const struct model *m)
{
	if (v->action != NULL)
		return action_fits(verb_act_kind(v), vm) ||
		    (verb_act_kind(v) == ACTION_SHUTDOWN &&
		    (wanted_is_missing(m, vm) || vm->crashed ||
		    bootentry_has_failed(m, vm)));
	return v->fits == NULL || v->fits(vm, m);
}

/* Of marked VMs, it has to fit one. */
static bool
fits(const struct app *a, const struct verb *v, const struct command_row *row)
{
	if ((v->subjects & row->about.kind) == 0)
		return false;
	if (!row->marks)
		return row->vm == NULL || fits_vm(v, row->vm, a->model);
	if (v->action == NULL && !command_row_takes_marks(v))
		return false;
	FOR_EACH_VM (vm, a->model)
		if (marks_has(&a->ui.marks, vm->id) && fits_vm(v, vm, a->model))
			return true;
	return false;
}

/* A letter, if it has one. */
static void
name_key(char out[16], struct app *a, const struct verb *v)
{
	const struct listing_key *k = a->ui.list.table.keys;
	const struct binding *b;

	if (app_layer(a)->view == VIEW_LIST) {
		for (; k != NULL && k->key != 0; k++)
			if (strcmp(k->command, v->name) == 0)
				out[0] = k->key;
		return;
	}
	b = v->key != NULL ? keymap_named(&a->keys, v->key) : NULL;
	for (size_t i = 0; b != NULL && i < BINDING_KEYS; i++)
		if (b->key[i] > ' ' && b->key[i] < 0x7f && out[0] == '\0')
			out[0] = (char)b->key[i];
}

static bool
is_listed(const struct action_menu *m, const struct verb *v)
{
	for (size_t i = 0; i < m->n; i++)
		if (m->all[i].verb == v)
			return true;
	return false;
}

/* To the level that is being filled. heading may be NULL. */
static void
add_line(struct app *a, const struct command_row *row, const char *heading,
    const struct verb *v)
{
	struct action_menu *m = &a->ui.actions;
	struct action_line line = { .name = v->name, .help = v->help, .verb = v,
		.level = m->level };

	if (is_listed(m, v) || (m->level != LEVEL_UNFIT && !fits(a, v, row)))
		return;
	name_key(line.key, a, v);
	action_menu_add(m, heading, &line);
}

static void
add_everyday(struct app *a, const struct command_row *row)
{
	for (size_t i = 0; i < sizeof everyday / sizeof everyday[0]; i++)
		for (const struct verb *const *v = a->verbs; *v != NULL; v++)
			if ((everyday[i].subjects & row->about.kind) != 0 &&
			    strcmp((*v)->name, everyday[i].name) == 0)
				add_line(a, row, NULL, *v);
	action_menu_add(&a->ui.actions, NULL, &(struct action_line){
	    .name = "More ...", .help = "all other actions; typing finds them too",
	    .opens_more = true });
}

/* The replica comes first in any case: a restore over it keeps both. */
static void
add_ways_back(struct app *a, const struct command_row *row)
{
	static const char *const names[] = { "replica choose", "backup restore",
		"backup list", "delete" };

	for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
		const struct verb *v = verb_match(a->verbs, names[i], NULL);

		if (v != NULL)
			add_line(a, row, "Lost VM", v);
	}
}

static void
add_group(struct app *a, const struct command_row *row, enum verb_group group,
    bool rare)
{
	for (const struct verb *const *v = a->verbs; *v != NULL; v++)
		if ((*v)->group == group && (*v)->rare == rare)
			add_line(a, row, rare ? "Advanced" :
			    verb_group_titles[group], *v);
}

static void
add_configured(struct app *a)
{
	const struct conf *conf = model_conf(a->model);

	for (size_t i = 0; i < conf->ncommands; i++)
		action_menu_add(&a->ui.actions, "Your commands",
		    &(struct action_line){ .name = conf->commands[i].name,
		    .help = conf->commands[i].command, .command = i,
		    .level = a->ui.actions.level });
}

static bool
explains_refusal(const struct verb *v)
{
	return v->action != NULL || (v->key != NULL && v->subjects == FOR_VM);
}

static void
add_all(struct app *a, const struct command_row *row)
{
	struct action_menu *m = &a->ui.actions;

	if ((row->about.kind & FOR_TREE) != 0) {
		add_everyday(a, row);
		m->level = LEVEL_MORE;
	}
	if (row->vm != NULL && vm_main(row->vm) != NULL)
		add_configured(a);
	for (size_t i = 0; i < GROUP_COUNT; i++)
		add_group(a, row, order[i], false);
	for (size_t i = 0; i < GROUP_COUNT; i++)
		add_group(a, row, order[i], true);
	m->level = LEVEL_UNFIT;
	for (const struct verb *const *v = a->verbs; *v != NULL; v++)
		if (row->about.kind == FOR_VM && explains_refusal(*v) && !(*v)->rare)
			add_line(a, row, NULL, *v);
	m->level = LEVEL_FIRST;
}

static void
name_marked(char *out, size_t size, const struct app *a)
{
	snprintf(out, size, "%zu marked VMs", a->ui.marks.n);
	for (size_t i = 0; a->ui.marks.n == 1 && i < model_nvms(a->model); i++)
		if (marks_has(&a->ui.marks, model_vm_at(a->model, i)->id))
			snprintf(out, size, "%s, which is marked",
			    model_vm_at(a->model, i)->name);
}

static void
name_whom(char *out, size_t size, struct app *a,
    const struct command_row *row)
{
	const struct subject *s = &row->about;
	const char *stored = s->volume != NULL ? s->volume : s->pool;

	if (app_axis_name(out, size, a))
		return;
	if (row->marks)
		name_marked(out, size, a);
	else if (s->setting != NULL)
		snprintf(out, size, "%s", s->setting);
	else if (s->kind == FOR_FILE)
		snprintf(out, size, "%s", s->file);
	else if (s->kind == FOR_BACKUP)
		snprintf(out, size, "backup %s of %s", s->backup, s->vm);
	else if (stored != NULL && s->host != NULL)
		snprintf(out, size, "%s on %s", stored, s->host);
	else
		snprintf(out, size, "%s", stored != NULL ? stored :
		    s->template != NULL ? s->template : s->vm != NULL ? s->vm :
		    s->host != NULL ? s->host :
		    s->cluster != NULL ? s->cluster : "nothing");
}

/* --- Keys -------------------------------------------------------------------------- */

void
app_action_menu_settle(struct app *a, bool up)
{
	const struct action_line *line = action_menu_at(&a->ui.actions,
	    a->ui.menu_at);

	if (a->ui.menu != MENU_ACTIONS || line == NULL || line->help != NULL)
		return;
	if (up && a->ui.menu_at > 0)
		a->ui.menu_at--;
	else
		a->ui.menu_at++;
}

static void
filter(struct app *a)
{
	action_menu_filter(&a->ui.actions);
	a->ui.menu_at = 0;
	app_action_menu_settle(a, false);
}

static void
open_level(struct app *a, enum action_level level)
{
	a->ui.menu = MENU_ACTIONS;
	a->ui.actions.level = level;
	filter(a);
}

void
app_action_menu_open(struct app *a)
{
	struct command_row row;

	command_row(a, &row);
	name_whom(a->ui.whom, sizeof a->ui.whom, a, &row);
	open_level(a, LEVEL_FIRST);
}

void
cmd_vm_actions(struct app *a)
{
	struct ui *ui = &a->ui;
	struct command_row row;

	command_row(a, &row);
	ui->actions = (struct action_menu){ .n = 0 };
	if (!row.marks && row.vm != NULL && lost_is(a->model, row.vm))
		add_ways_back(a, &row);
	else
		add_all(a, &row);
	if (ui->actions.n == 0) {
		app_say(a, STYLE_WARN, "This row has no actions.");
		return;
	}
	app_action_menu_open(a);
}

/* The first one whose name begins so, else the first that has these words; or
 * table_ncolumns. */
static size_t
find_sort_column(const char *typed)
{
	size_t found = table_ncolumns;

	for (size_t i = 0; i < table_ncolumns; i++) {
		const struct column *c = &table_columns[i];

		if (c->key == NULL)
			continue;
		if (strncasecmp(c->name, typed, strlen(typed)) == 0)
			return i;
		if (found == table_ncolumns &&
		    (words_occur(typed, c->name) || words_occur(typed, c->title)))
			found = i;
	}
	return found;
}

/* Typing selects a column. As first letters, j, k and the like stay keys. */
static bool
sort_menu_key(struct app *a, uint32_t key)
{
	char *text = a->ui.actions.filter;
	size_t n = strlen(text);

	if (key == KEYC_BACKSPACE)
		n -= n > 0;
	else if (key >= 0x7f || (!isalpha((int)key) && key != ' ') ||
	    (n == 0 && keymap_find(&a->keys, CTX_MENU, key, a->demo) != NULL))
		return false;
	else if (n + 1 < sizeof a->ui.actions.filter)
		text[n++] = (char)key;
	text[n] = '\0';
	if (n > 0 && find_sort_column(text) < table_ncolumns)
		a->ui.menu_at = find_sort_column(text);
	reader_touch(a, true);
	return true;
}

bool
app_action_menu_key(struct app *a, uint32_t key)
{
	char *text = a->ui.actions.filter;
	size_t n = strlen(text);

	if (ui_context(&a->ui) == CTX_MENU && a->ui.menu == MENU_SORT)
		return sort_menu_key(a, key);
	if (ui_context(&a->ui) != CTX_MENU || a->ui.menu != MENU_ACTIONS)
		return false;
	if (key == KEYC_ESC && n == 0 && a->ui.actions.level == LEVEL_MORE)
		a->ui.actions.level = LEVEL_FIRST;
	else if (key == KEYC_CTRL_OF('U'))
		n = 0;
	else if (key == KEYC_BACKSPACE)
		n -= n > 0;
	else if (key >= 0x7f || (!isalnum((int)key) && key != '-' && key != ' '))
		return false;
	else if (n + 1 < sizeof a->ui.actions.filter && (n > 0 || key != ' '))
		text[n++] = (char)key;
	text[n] = '\0';
	filter(a);
	reader_touch(a, true);
	return true;
}

/* A row may vanish under the menu, and another one is selected then. */
void
app_action_choose(struct app *a, size_t i)
{
	const struct action_line *line = action_menu_at(&a->ui.actions, i);
	char whom[sizeof a->ui.whom];
	struct command_row row;

	command_row(a, &row);
	name_whom(whom, sizeof whom, a, &row);
	if (line == NULL || line->help == NULL)
		a->ui.menu = MENU_ACTIONS;
	else if (line->opens_more)
		open_level(a, LEVEL_MORE);
	else if (strcmp(whom, a->ui.whom) != 0)
		app_say(a, STYLE_WARN, "The selection changed from %s to %s: "
		    "nothing was done.", a->ui.whom, whom);
	else if (line->is_for_point)
		app_axis_choose(a, line);
	else if (line->verb != NULL)
		command_choose(a, line->verb);
	else
		app_lend_choose(a, line->command);
}
