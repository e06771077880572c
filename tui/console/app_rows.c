/* Moves in a list, folds it and sorts it. */
#include "tui/console/app_rows.h"

#include <string.h>

#include "tui/console/app_axis.h"
#include "tui/console/app_cmd.h"
#include "tui/views/listview.h"

/* The list as it is on the screen. It points into itself, so it is not copied.
 */
struct shown {
	struct frame f;
	struct listview list;
	struct listview_layout layout;
};

static void
open_shown(struct shown *s, const struct app *a)
{
	const struct layout screen = app_layout(a);

	s->f = app_frame(a);
	listview_open(&s->list, &s->f);
	listview_lay_out(&s->layout, &s->list, &screen);
}

/* --- The selection --- */

/* While no row is shown, no command may find a selected one. */
static void
select_line(struct app *a, const struct shown *s, size_t at)
{
	const struct listview *v = &s->list;
	const struct listing_row *row = at < v->n ? v->v[at].row : NULL;
	struct liststate *state = &app_layer(a)->list;

	state->at = row != NULL ? at : 0;
	state->top = s->layout.top < at ? s->layout.top : state->at;
	state->sel = row != NULL ? row->id : 0;
	if (at == 0 && state->search[0] == '\0' &&
	    v->view->follows_newest != NULL &&
	    v->view->follows_newest(state->sel))
		state->sel = 0;
	if (v->view->rows == NULL)
		a->ui.list.row =
		    row != NULL ? (size_t)(row - v->table->rows) : v->table->n;
}

void
app_rows_move(struct app *a, long by)
{
	struct shown s;
	long at;

	open_shown(&s, a);
	at = (long)s.list.at + by;
	if (at >= (long)s.list.n)
		at = (long)s.list.n - 1;
	select_line(a, &s, at > 0 ? (size_t)at : 0);
	listview_close(&s.list);
}

uint64_t
app_rows_settle(struct app *a)
{
	app_rows_move(a, 0);
	return app_layer(a)->list.sel;
}

void
app_rows_to_match(struct app *a)
{
	struct shown s;
	size_t at = 0;

	open_shown(&s, a);
	while (at < s.list.n && !s.list.v[at].matches)
		at++;
	s.layout.top = 0;
	select_line(a, &s, at);
	listview_close(&s.list);
}

long
app_rows_page(const struct app *a)
{
	struct shown s;
	int rows;

	open_shown(&s, a);
	listview_close(&s.list);
	rows = s.layout.rows.h / s.layout.row_h;
	return rows > 2 ? rows - 1 : 1;
}

/* --- Folding --- */

/* When too many groups differ, the one that has done so longest gives way. */
static void
toggle(struct liststate *s, uint64_t group)
{
	size_t i = 0;

	while (i < s->ntoggled && s->toggled[i] != group)
		i++;
	if (i < s->ntoggled) {
		s->toggled[i] = s->toggled[--s->ntoggled];
		return;
	}
	if (s->ntoggled == LISTSTATE_TOGGLED)
		memmove(s->toggled, s->toggled + 1,
		    --s->ntoggled * sizeof *s->toggled);
	s->toggled[s->ntoggled++] = group;
}

/* Ends the choice by the screen's height, which would invert the toggled. */
static void
toggle_group(struct app *a, uint64_t group)
{
	struct liststate *s = &app_layer(a)->list;

	if (s->fold == FOLD_AS_LISTED && app_layer(a)->view == VIEW_LIST)
		s->fold = layout_unfolds(&a->ui.list.table, &a->ui) ?
		    FOLD_NONE :
		    FOLD_ALL;
	toggle(s, group);
}

void
app_rows_reveal(struct app *a)
{
	struct shown s;

	open_shown(&s, a);
	if (s.list.is_folded_away)
		toggle_group(a, s.list.v[s.list.at].group);
	listview_close(&s.list);
	app_rows_settle(a);
}

static bool
may_fold(struct app *a)
{
	if (app_layer(a)->list.search[0] == '\0')
		return true;
	app_say(a, STYLE_STATUS,
	    "Everything is unfolded during a search; Esc ends the search.");
	return false;
}

/* All zeroes if there is none. Its row is not to be read. */
static struct listview_line
selected_line(struct app *a)
{
	struct listview_line line = { .row = NULL };
	struct shown s;

	open_shown(&s, a);
	if (s.list.n > 0)
		line = s.list.v[s.list.at];
	select_line(a, &s, s.list.at);
	listview_close(&s.list);
	return line;
}

/* On a member, it folds the group, and so selects the row that leads it. */
static void
set_open(struct app *a, bool open)
{
	const struct listview_line line = selected_line(a);
	bool is_open = line.members == 0 || line.is_open;

	if (line.group == 0) {
		app_say(a, STYLE_STATUS, "This row has no rows inside it.");
	} else if (is_open != open && may_fold(a)) {
		toggle_group(a, line.group);
		app_rows_settle(a);
	}
}

void
cmd_rows_fold(struct app *a)
{
	set_open(a, false);
}

void
cmd_rows_unfold(struct app *a)
{
	set_open(a, true);
}

bool
app_rows_toggle(struct app *a)
{
	const struct listview_line line = selected_line(a);

	if (line.members > 0)
		set_open(a, !line.is_open);
	return line.members > 0;
}

static void
fold_all(struct app *a, enum liststate_fold fold)
{
	struct liststate *s = &app_layer(a)->list;

	if (!may_fold(a))
		return;
	app_rows_settle(a);
	s->fold = fold;
	s->ntoggled = 0;
	app_rows_settle(a);
}

void
cmd_rows_fold_all(struct app *a)
{
	fold_all(a, FOLD_ALL);
}

void
cmd_rows_unfold_all(struct app *a)
{
	fold_all(a, FOLD_NONE);
}

/* --- Sorting --- */

/* The cursor goes to the first row: that is the one that was asked for. */
static void
sort_by(struct app *a, size_t sort, bool invert)
{
	struct liststate *state = &app_layer(a)->list;
	struct shown s;

	state->sort = sort;
	state->invert = invert;
	open_shown(&s, a);
	if (sort > 0)
		app_say(a, STYLE_STATUS, "Sorted by %s, the %s first.",
		    s.list.table->columns[sort - 1],
		    listview_descends(&s.list) ? "highest" : "lowest");
	else
		app_say(a, STYLE_STATUS, "In the list's own order%s.",
		    invert ? ", reversed" : "");
	if (s.list.n == 0 || !listview_selected(&s.list)->inner)
		select_line(a, &s, 0);
	listview_close(&s.list);
}

/* Round the columns on the screen, and the list's own order. */
static void
sort_step(struct app *a, bool forward)
{
	struct listview_columns c;
	struct shown s;
	size_t at = 0;

	open_shown(&s, a);
	listview_titles(&c, &s.list, a->w);
	listview_close(&s.list);
	while (at < c.n && c.v[at].index + 1 != app_layer(a)->list.sort)
		at++;
	at = (at + (forward ? 1 : c.n)) % (c.n + 1);
	sort_by(a, at < c.n ? c.v[at].index + 1 : 0, false);
}

void
cmd_rows_sort_next(struct app *a)
{
	sort_step(a, true);
}

void
cmd_rows_sort_prev(struct app *a)
{
	sort_step(a, false);
}

void
cmd_rows_invert(struct app *a)
{
	const struct liststate *s = &app_layer(a)->list;

	sort_by(a, s->sort, !s->invert);
}

/* --- The mouse --- */

static void
click_title(struct app *a, const struct listview *v, int x)
{
	struct listview_columns c;

	listview_titles(&c, v, a->w);
	for (size_t k = 0; k < c.n; k++) {
		size_t sort = c.v[k].index + 1;

		if (x >= c.v[k].x && x <= c.v[k].x + c.v[k].w)
			sort_by(a, sort,
			    sort == v->state->sort && !v->state->invert);
	}
}

bool
app_rows_click(struct app *a, struct mouse m, bool again)
{
	bool opens = false;
	struct shown s;
	size_t at;

	open_shown(&s, a);
	at = listview_line_at(&s.list, &s.layout, m.y);
	if (rect_has(app_layout(a).titles, m.x, m.y)) {
		click_title(a, &s.list, m.x);
	} else if (at < s.list.n) {
		select_line(a, &s, at);
		if (app_axis_click(a, &s.layout, m.x))
			again = false;
		if (m.x > s.layout.outer.fold_x + 1 || !app_rows_toggle(a)) {
			opens = again && at == s.list.at;
			a->clicked = !opens;
		}
	}
	listview_close(&s.list);
	return opens;
}
