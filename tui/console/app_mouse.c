/* What the mouse does. All of it can be done with keys, and goes the same way
 * from where the place on the screen is known: a click on a title is the sort
 * command, one on the key bar the key. */
#include "tui/console/app_action.h"
#include "tui/console/app_cmd.h"

#include <string.h>

#include "tui/console/app_forecast.h"
#include "tui/console/app_palette.h"
#include "tui/console/app_rows.h"
#include "tui/console/app_sheet.h"
#include "tui/views/menu.h"
#include "tui/views/setup.h"
#include "tui/table/table.h"
#include "tui/views/tabs.h"
#include "tui/views/listview.h"

enum { WHEEL_ROWS = 3, DOUBLE_CLICK_MS = 600 };

static void
act(struct app *a, const char *name)
{
	const struct binding *b = keymap_named(&a->keys, name);

	if (b != NULL)
		app_act(a, b);
}

/* --- The home screen ----------------------------------------------------------- */

/* The column at x, or t->n. */
static size_t
column_at(const struct table_layout *t, int x)
{
	size_t i = 0;

	while (i < t->n && (x < t->v[i].x || x > t->v[i].x + t->v[i].w))
		i++;
	return i;
}

static void
click_title(struct app *a, const struct layout *l, int x)
{
	struct table_layout t;
	size_t i;

	table_layout(&t, l->titles.w, &a->ui);
	i = column_at(&t, x - l->titles.x);
	if (i == t.n)
		return;
	if (t.v[i].column == a->ui.sort)
		cmd_invert(a);
	else
		app_sort_by(a, t.v[i].column);
}

/* Whether it is on the triangle in front of the name. */
static bool
on_fold_mark(const struct app *a, const struct layout *l,
    const struct row *row, int x)
{
	struct table_layout t;
	size_t i;

	table_layout(&t, l->body.w, &a->ui);
	i = column_at(&t, x - l->body.x);
	return row->folds && i < t.n &&
	    t.v[i].column == table_find("name") &&
	    x - l->body.x - t.v[i].x <= row->depth + 1;
}

/* The first click selects, another one opens. */
static void
click_row(struct app *a, const struct layout *l, struct mouse m, bool again)
{
	size_t at = (size_t)a->ui.top + (size_t)(m.y - l->body.y);
	const struct row *row;

	if (at >= a->rows.n)
		return;
	again = again && at == a->ui.sel_row;
	app_select(a, at);
	row = app_selected(a);
	if (on_fold_mark(a, l, row, m.x)) {
		if (row->open)
			cmd_fold(a);
		else
			cmd_unfold(a);
	} else if (again) {
		act(a, "open");
	} else {
		a->clicked = true;
	}
}

static void
click_tile(struct app *a, const struct layout *l, struct mouse m)
{
	FOR_EACH_HOST (h, a->model)
		if (rect_has(layout_tile(l, (int)h->id), m.x, m.y))
			app_show_row(a, (struct row_id){ ROW_HOST, h->id, h->id });
}

static void
click_home(struct app *a, const struct layout *l, struct mouse m, bool again)
{
	if (rect_has(l->titles, m.x, m.y))
		click_title(a, l, m.x);
	else if (rect_has(l->body, m.x, m.y))
		click_row(a, l, m, again);
	else if (rect_has(l->tiles, m.x, m.y))
		click_tile(a, l, m);
	else if (rect_has(l->story, m.x, m.y))
		act(a, "alarms");
	else if (rect_has(l->details, m.x, m.y) || rect_has(l->graphs, m.x, m.y))
		act(a, "open");
	else if (rect_has(l->events, m.x, m.y))
		act(a, "jobs");
}

/* --- What is in front of it ------------------------------------------------------ */

/* Outside of it, it goes away. */
static void
click_menu(struct app *a, const struct layout *l, struct mouse m)
{
	bool columns = a->ui.menu == MENU_COLUMNS;
	int first, i;
	struct rect box = columns ? setup_box(&a->ui, l->main, &first) :
	    menu_box(&a->ui, l->main, &first);

	if (!rect_has(box, m.x, m.y)) {
		a->ui.menu = MENU_NONE;
		return;
	}
	i = first + m.y - box.y - 1;
	if (m.y == box.y || m.y == box.y + box.h - 1 || i < 0 ||
	    (size_t)i >= menu_count(&a->ui))
		return;
	a->ui.menu_at = (size_t)i;
	act(a, columns ? "column-toggle" : "choose");
}

static void
click_step(struct app *a, const struct layout *l, struct mouse m)
{
	if (rect_has(l->body, m.x, m.y))
		app_plan_click(a, m.y - l->body.y);
}

/* The second click on an alarm leads to where it is. */
static void
click_list(struct app *a, struct mouse m, bool again)
{
	enum view_id view = app_layer(a)->view;

	if (!app_rows_click(a, m, again))
		return;
	if (view == VIEW_ALARMS)
		act(a, "go-to-row");
	else if (view == VIEW_JOBS)
		act(a, "job-details");
	else if (view == VIEW_FORECAST)
		act(a, "remedy");
	else if (view == VIEW_LIST)
		app_key(a, KEYC_ENTER);
}

static void
click_head(struct app *a, const struct layout *l, struct mouse m)
{
	struct frame f = app_frame(a);
	uint32_t host = forecast_host_at(&f, l->head, a->h, m.x, m.y);

	if (host != MODEL_NONE)
		app_forecast_choose(a, host);
}

static void
click_tab(struct app *a, const struct layout *l, int x)
{
	struct frame f = app_frame(a);
	const struct tab *t = tabs_at(l->tabs, &f, x);

	if (app_layer(a)->view == VIEW_FORM)
		app_say(a, STYLE_STATUS, "Finish the form first, or cancel it with Esc.");
	else if (t != NULL && !app_plan_holds_key(a, KEYC_MOUSE))
		act(a, t->binding);
}

/* The bar changes under the pointer. So a click on an action always shows its
 * preview, and a double click does not answer that. */
static void
click_key(struct app *a, uint32_t key)
{
	enum context ctx = ui_context(&a->ui);
	const struct binding *b = keymap_find(&a->keys, ctx, key, a->demo);
	enum command cmd = b != NULL ? b->cmd : CMD_NONE;
	bool is_double = !mono_reached(a->double_until, a->now);

	a->double_until = mono_add_ms(a->now, DOUBLE_CLICK_MS);
	if (is_double && (ctx & (CTX_BOX | CTX_ACT_LINE)) != 0 && cmd != CMD_BACK)
		return;
	if (cmd == CMD_VM_START)
		app_action_preview(a, ACTION_START);
	else if (cmd == CMD_VM_SHUTDOWN)
		app_action_preview(a, ACTION_SHUTDOWN);
	else if (cmd == CMD_VM_REBOOT)
		app_action_preview(a, ACTION_REBOOT);
	else if (key != KEYC_NONE)
		app_key(a, key);
}

/* What Tab found; false: it is not there. */
static bool
click_found(struct app *a, const struct layout *l, struct mouse m)
{
	size_t first;
	struct rect box = cmdline_found_box(&a->ui, l->main, &first);

	if (!rect_has(box, m.x, m.y))
		return false;
	if (m.y > box.y && m.y < box.y + box.h - 1)
		app_found_choose(a, first + (size_t)(m.y - box.y - 1));
	return true;
}

/* Outside of it, it goes away, unless something was typed. */
static void
click_palette(struct app *a, const struct layout *l, struct mouse m)
{
	long first;
	struct rect box = palette_box(&a->ui.palette, l->main, &first);

	if (!rect_has(box, m.x, m.y)) {
		if (a->ui.line.len == 0)
			app_line_close(a);
	} else if (m.y > box.y && m.y < box.y + box.h - 1) {
		a->ui.palette.at = first + m.y - box.y - 1;
		app_palette_choose(a);
	}
}

static void
press(struct app *a, const struct layout *l, struct mouse m, bool again)
{
	struct frame f = app_frame(a);
	enum context ctx = ui_context(&a->ui);

	if (rect_has(l->keys, m.x, m.y)) {
		click_key(a, keybar_at(l->keys, &f, m.x, m.y));
		return;
	}
	if (click_found(a, l, m))
		return;
	if (ctx == CTX_COMMAND) {
		if (a->ui.palette.is_open && a->ui.line.found.n < 2)
			click_palette(a, l, m);
		return;
	}
	/* What an action needs is answered, or left by its keys. */
	if (a->ui.act.stage != ACT_NONE)
		return;
	if (ctx == CTX_INPUT) /* a row that it let through */
		cmd_accept(a);
	if (ctx & CTX_BOX)
		click_menu(a, l, m);
	else if (rect_has(l->tabs, m.x, m.y))
		click_tab(a, l, m.x);
	else if (app_layer(a)->view == VIEW_FORM)
		app_form_click(a, m.x, m.y);
	else if (ctx == CTX_FORECAST && rect_has(l->head, m.x, m.y))
		click_head(a, l, m);
	else if (listview_is(app_layer(a)->view))
		click_list(a, m, again);
	else if (ctx == CTX_PLAN)
		click_step(a, l, m);
	else if (app_home_top(a))
		click_home(a, l, m, again);
}

void
app_mouse(struct app *a, struct mouse m)
{
	struct layout l = app_layout(a);
	bool again = a->clicked;

	memset(&a->fx, 0, sizeof a->fx);
	a->ui.msg[0] = '\0';
	a->clicked = false;
	if (app_vmconsole_mouse(a, m) || l.small || !a->mouse ||
	    ui_context(&a->ui) == CTX_WALL)
		return;
	/* The reader's screen is older than the rows, and laid out in lines. */
	if (m.what == MOUSE_PRESS && !a->ui.reader)
		press(a, &l, m, again);
	else if (m.what != MOUSE_PRESS && a->ui.palette.is_open)
		app_palette_move(a, m.what == MOUSE_UP ? -WHEEL_ROWS : WHEEL_ROWS);
	else if (m.what != MOUSE_PRESS && !a->ui.command_typing)
		app_move(a, m.what == MOUSE_UP ? -WHEEL_ROWS : WHEEL_ROWS);
	reader_touch(a, true);
}
