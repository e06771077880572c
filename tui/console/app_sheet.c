/* A command's table on the screen: its keys, and when it is read again. */
#include "tui/console/app_sheet.h"

#include <stdio.h>

#include "core/base/str.h"
#include "core/model/services.h"
#include "tui/console/app_axis.h"
#include "tui/console/app_browser.h"
#include "tui/console/app_cmd.h"
#include "tui/console/app_rows.h"
#include "tui/console/command_remedy.h"
#include "tui/console/command_row.h"
#include "tui/console/command_verb.h"
#include "tui/term/text.h"
#include "tui/views/listview.h"

/* A slow listing is repeated less often, so that it does not run all the time.
 */
enum { REFRESH_MS = 10000, REFRESH_MAX_MS = 120000, REFRESH_PER_READ = 10 };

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
cmd_protection(struct app *a)
{
	command_verb(a, "protection");
}

void
cmd_settings(struct app *a)
{
	command_verb(a, "settings");
}

void
cmd_services(struct app *a)
{
	command_verb(a, "checks");
}

/* A screen reader gets the table instead. */
static bool
wants_axis(const struct app *a, const struct verb_call *call)
{
	return call->verb->has_axis && call->args.n == 0 &&
	    !verb_call_flag(call, "--store") && !a->ui.reader;
}

static bool
is_same_subject(const struct subject *a, const struct subject *b)
{
	return a->kind != 0 && a->kind == b->kind &&
	    str_same(a->cluster, b->cluster) && str_same(a->host, b->host) &&
	    str_same(a->vm, b->vm) && str_same(a->pool, b->pool) &&
	    str_same(a->template, b->template) &&
	    str_same(a->volume, b->volume) && str_same(a->backup, b->backup) &&
	    str_same(a->store, b->store) && str_same(a->setting, b->setting) &&
	    str_same(a->file, b->file);
}

static bool
are_backups_of_one_vm(const struct subject *a, const struct subject *b)
{
	return a->kind == FOR_BACKUP && b->kind == FOR_BACKUP &&
	    str_same(a->cluster, b->cluster) && str_same(a->vm, b->vm);
}

static bool
are_copies_of_one_backup(const struct subject *a, const struct subject *b)
{
	return are_backups_of_one_vm(a, b) && str_same(a->backup, b->backup);
}

static void
reverse_runs(struct listing *t,
    bool (*together)(const struct subject *a, const struct subject *b))
{
	for (size_t first = 0, end = 1; first < t->n; first = end++) {
		while (end < t->n &&
		    together(&t->rows[first].about, &t->rows[end].about))
			end++;
		for (size_t i = first, k = end - 1; i < k; i++, k--) {
			struct listing_row row = t->rows[i];

			t->rows[i] = t->rows[k];
			t->rows[k] = row;
		}
	}
}

/* The shell prints the newest last. The stores keep their order. A VM's other
 * backups fold into the row of its newest. */
static void
put_newest_backups_first(struct listing *t)
{
	reverse_runs(t, are_backups_of_one_vm);
	reverse_runs(t, are_copies_of_one_backup);
	for (size_t i = 1; i < t->n; i++)
		t->rows[i].inner |= are_backups_of_one_vm(&t->rows[i - 1].about,
		    &t->rows[i].about);
}

/* Its newest backup; else its last row. */
static void
select_vm(struct sheet_list *s)
{
	for (size_t i = 0; s->vm[0] != '\0' && i < s->table.n; i++) {
		if (!str_same(s->table.rows[i].about.vm, s->vm))
			continue;
		s->row = i;
		if (s->table.rows[i].about.kind == FOR_BACKUP)
			break;
	}
	s->vm[0] = '\0';
}

static void
show_marks(struct listing *t, const struct marks *marks)
{
	for (size_t i = 0; i < t->n; i++) {
		uint32_t vm = listview_markable(t, i);

		if (vm == MODEL_NONE)
			continue;
		t->rows[i].mark = marks_has(marks, vm) ? "*" : NULL;
		t->rows[i].mark_style = STYLE_MATCH;
	}
}

/* An entry that was just added may lie far from the cursor. */
static void
select_new_setting(struct sheet_list *s, const struct listing *old)
{
	size_t i = 0;

	if (s->table.n != old->n + 1)
		return;
	while (i < old->n &&
	    str_same(old->rows[i].about.setting,
		s->table.rows[i].about.setting))
		i++;
	if (s->table.rows[i].about.setting != NULL)
		s->row = i;
}

/* The cursor stays on its subject, wherever that row is now. */
static void
fill_list(struct app *a)
{
	struct sheet_list *s = &a->ui.list;
	struct listing old = s->table;

	s->waits = false;
	if (s->call.verb->list == NULL) /* the history fills its own */
		return;
	s->call.alarms = a->alarms;
	s->call.on_screen = true;
	s->call.on_axis = wants_axis(a, &s->call);
	verb_call_list(&s->table, &s->call, a->model);
	put_newest_backups_first(&s->table);
	for (size_t i = 0; s->row < old.n && i < s->table.n; i++)
		if (is_same_subject(&old.rows[s->row].about,
			&s->table.rows[i].about)) {
			s->row = i;
			break;
		}
	select_new_setting(s, &old);
	listing_free(&old);
	select_vm(s);
	show_marks(&s->table, &a->ui.marks);
	app_browser_settle(a);
	app_rows_settle(a);
}

/* Never over a dialog or a guest's console, whose keys it would take. */
static void
open_popups(struct app *a)
{
	const struct services *all = services_of(a->model);
	char when[TEXT_MAX];
	struct buf text = BUF_INIT(APP_OUTPUT_MAX);

	if (a->popups_shown >= all->npopups ||
	    (ui_context(&a->ui) & (CTX_HOME | CTX_ALARMS | CTX_OUTPUT)) == 0)
		return;
	a->popups_shown = all->npopups;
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
	struct sheet_list *s = &a->ui.list;

	if (app_layer(a)->view == VIEW_LIST &&
	    (s->call.verb->wants == 0 || s->call.verb->live)) {
		bool awaits_inventory = s->waits && s->call.verb->live;

		fill_list(a);
		s->waits = awaits_inventory;
	}
	open_popups(a);
}

static size_t
count_jobs(const struct app *a)
{
	return a->jobs != NULL ? jobs_running(a->jobs) : 0;
}

static void
read_list(struct app *a)
{
	a->fx.inventory = verb_call_wants(&a->ui.list.call);
	if (wants_axis(a, &a->ui.list.call))
		a->fx.inventory.parts |= WANT_POOLS;
	a->ui.list.waits = true;
	a->ui.list.stale = false;
	a->ui.list.jobs = count_jobs(a);
	a->ui.list.asked = a->now;
}

void
app_list_show(struct app *a, struct verb_call *call)
{
	struct sheet_list *s = &a->ui.list;

	verb_call_free(&s->call);
	listing_free(&s->table);
	*s = (struct sheet_list){ .call = *call,
		.outer = s->outer,
		.outer_table = s->outer_table,
		.outer_row = s->outer_row,
		.outer_state = s->outer_state };
	for (size_t i = 0; i < a->ui.nlayers; i++)
		if (a->ui.layer[i].view == VIEW_LIST)
			a->ui.layer[i].list = (struct liststate){ .sel = 0 };
	*call = (struct verb_call){ .verb = NULL };
	read_list(a);
}

/* It takes the place of a list that it is opened from, until it is closed. */
void
app_list_open(struct app *a, struct verb_call *call)
{
	struct sheet_list *s = &a->ui.list;
	bool inner =
	    app_layer(a)->view == VIEW_LIST && s->call.verb->list != NULL;
	bool deeper = inner &&
	    (s->call.verb != call->verb ||
		(s->table.has_axis && !wants_axis(a, call)));
	struct command_row row;

	command_row(a, &row);
	if (!inner || deeper) {
		verb_call_free(&s->outer);
		listing_free(&s->outer_table);
		s->outer = (struct verb_call){ .verb = NULL };
	}
	if (deeper) {
		s->outer = s->call;
		s->outer_table = s->table;
		s->outer_row = s->row;
		s->outer_state = app_layer(a)->list;
		s->table = (struct listing){ .rows = NULL };
		s->call = (struct verb_call){ .verb = NULL };
	}
	app_list_show(a, call);
	if (row.vm != NULL && !sheet_is_browser(&s->call))
		snprintf(s->vm, sizeof s->vm, "%s", row.vm->name);
	if (!inner)
		app_push(a, VIEW_LIST, a->ui.sel);
}

static bool
list_key(struct app *a, uint32_t key)
{
	const struct listing *t = &a->ui.list.table;
	const char *command = key == KEYC_ENTER ? t->opens : NULL;
	const struct listing_row *row =
	    a->ui.list.row < t->n ? &t->rows[a->ui.list.row] : NULL;

	if (key == KEYC_ENTER && row != NULL && row->remedy != NULL) {
		command_remedy(a, row->remedy);
		return true;
	}
	if (command != NULL && row != NULL && row->opens != NULL)
		command = row->opens;
	for (const struct listing_key *k = t->keys; k != NULL && k->key != 0;
	     k++)
		if ((uint32_t)k->key == key)
			command = k->command;
	if (command != NULL)
		command_choose(a, noun_command(a->nouns, command));
	return command != NULL;
}

/* The marks are the same as the tree's. */
static bool
mark_key(struct app *a, uint32_t key)
{
	struct sheet_list *s = &a->ui.list;
	uint32_t vm = listview_markable(&s->table, s->row);

	if (key != ' ' || vm == MODEL_NONE)
		return false;
	marks_set(&a->ui.marks, vm, !marks_has(&a->ui.marks, vm));
	show_marks(&s->table, &a->ui.marks);
	app_run(a, CMD_DOWN);
	return true;
}

/* The keys that every list has, as far as the table has left them free. */
static bool
rows_key(struct app *a, uint32_t key)
{
	const struct binding *b = keymap_find(&a->keys, CTX_ALARMS, key, false);

	if (!keymap_is_of_rows(b))
		return key == KEYC_ENTER && app_rows_toggle(a);
	app_run(a, b->cmd);
	return true;
}

static bool
close_inner(struct app *a, const struct binding *b)
{
	struct sheet_list *s = &a->ui.list;
	struct verb_call outer = s->outer;

	if (b == NULL || (b->cmd != CMD_CLOSE && b->cmd != CMD_BACK) ||
	    outer.verb == NULL ||
	    (b->cmd == CMD_BACK && app_layer(a)->list.search[0] != '\0'))
		return false;
	s->outer = (struct verb_call){ .verb = NULL };
	app_list_show(a, &outer);
	s->table = s->outer_table;
	s->row = s->outer_row;
	app_layer(a)->list = s->outer_state;
	s->outer_table = (struct listing){ .rows = NULL };
	return true;
}

bool
app_sheet_key(struct app *a, const struct binding *b, uint32_t key)
{
	if (app_layer(a)->view == VIEW_FORM && a->ui.act.stage == ACT_NONE)
		return app_form_key(a, b, key);
	if (app_layer(a)->view != VIEW_LIST || ui_context(&a->ui) != CTX_OUTPUT)
		return false;
	if (app_browser_key(a, b, key) || app_axis_key(a, b, key) ||
	    close_inner(a, b) || list_key(a, key) || mark_key(a, key))
		return true;
	if (b != NULL && b->cmd != CMD_SIDE_LEFT && b->cmd != CMD_SIDE_RIGHT)
		return false;
	if (!rows_key(a, key))
		return false;
	reader_touch(a, true);
	return true;
}

static bool
follow_list(struct app *a)
{
	struct sheet_list *s = &a->ui.list;
	int64_t pause_ms = mono_diff_ms(a->now, s->asked) * REFRESH_PER_READ;

	if (s->waits && !s->stale) {
		if (app_browser_climb(a))
			return true;
		fill_list(a);
		pause_ms =
		    pause_ms < REFRESH_MAX_MS ? pause_ms : REFRESH_MAX_MS;
		s->due = mono_add_ms(a->now,
		    pause_ms > REFRESH_MS ? pause_ms : REFRESH_MS);
	} else if (s->stale || s->jobs != count_jobs(a) ||
	    (mono_reached(s->due, a->now) && !sheet_is_browser(&s->call))) {
		read_list(a);
	} else {
		return false;
	}
	return true;
}

/* A form or a question may replace the inventory with one that lacks the list's
 * part. The rows stay as they are under a menu, which is about one of them. */
bool
app_sheet_follow(struct app *a)
{
	enum view_id view = app_layer(a)->view;
	bool asks = a->ui.act.stage != ACT_NONE;
	bool has_menu = a->ui.menu != MENU_NONE || a->ui.palette.is_open;

	a->ui.list.stale |= asks || view == VIEW_FORM;
	/* The time for which it is hidden must not count as a slow listing. */
	a->ui.list.stale |= a->ui.list.waits &&
	    !sheet_is_browser(&a->ui.list.call) &&
	    (view != VIEW_LIST || has_menu);
	if (a->probing > 0 || asks)
		return false;
	if (view == VIEW_FORM)
		return app_form_follow(a);
	return view == VIEW_LIST && !has_menu && follow_list(a);
}
