/* Lays out and draws a list: titles, rows, a rule that counts the rows which
 * are out of sight, and the selected row in full. */
#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "core/base/str.h"
#include "core/base/utf8.h"
#include "core/base/words.h"
#include "tui/views/axis.h"
#include "tui/views/dashboard.h"
#include "tui/views/listview.h"
#include "tui/widgets/box.h"
#include "tui/widgets/found.h"
#include "tui/widgets/listhead.h"
#include "tui/widgets/meter.h"

enum {
	RULE = 0x2500,
	MEMBER = 0x2502,
	FOLDED = 0x25b8,
	OPEN = 0x25be,
	ASCENDING = 0x25b2,
	DESCENDING = 0x25bc,
	SMALL_PANE_H = 3, /* with its rule */
	PANE_H = 5,
	DETAIL_LEAST_H = 3,  /* in its box, so the graphs mostly stand still */
	SPARE_FOR_BOX_H = 8, /* on a low screen */
	WRAP_FROM_W = 20,
	PERCENT_W = 4,
};

/* --- Layout --- */

static const struct listview_columns *
columns_of(const struct listview_layout *l, const struct listing_row *row)
{
	return row->inner ? &l->inner : &l->outer;
}

static const struct listview_column *
last_column(const struct listview_columns *c)
{
	return &c->v[c->n > 0 ? c->n - 1 : 0];
}

static int
row_height(const struct listview_layout *l, const struct listing_row *row)
{
	const struct listview_column *last = last_column(columns_of(l, row));
	struct doc d;
	int h;

	if (!l->wraps)
		return l->row_h;
	doc_init_part(&d, last->w, false, 0, 1);
	doc_text(&d, 0, STYLE_NORMAL, row->cells[last->index]);
	h = d.y;
	doc_free(&d);
	return h;
}

/* It stops counting beyond `most`. */
static int
rows_height(const struct listview *v, const struct listview_layout *l, int most)
{
	int h = 0;

	for (size_t i = 0; i < v->n && h <= most; i++)
		h += row_height(l, v->v[i].row);
	return h;
}

/* The lines that a long list gives to the selected row. They do not depend on
 * that row, so the list stands still while the cursor moves. */
static int
pane_height(const struct listview *v, const struct listview_layout *l, int h)
{
	const struct listing *t = v->table;
	int want = 0;

	if (v->view->explain != NULL || t->rows[0].detail != NULL)
		want = h / 5 > PANE_H ? h / 5 : PANE_H;
	else if (l->outer.is_cut || l->inner.is_cut)
		want = SMALL_PANE_H;
	want += want > 0 && l->is_boxed;
	if (want > h / 2 - 1)
		want = h / 2 - 1;
	return want > 1 ? want : 0;
}

static struct rect
cut_line(struct rect *r, bool wanted)
{
	int h = wanted && r->h > 2;

	r->h -= h;
	return (struct rect){ r->x, r->y + r->h, r->w, h };
}

/* The selected row keeps its line of the screen while others come and go. */
size_t
listview_first_line(const struct listview *v, size_t lines)
{
	const struct liststate *s = v->state;
	size_t above = s->at > s->top ? s->at - s->top : 0, top;

	if (v->n <= lines)
		return 0;
	if (above >= lines)
		above = lines - 1;
	top = v->at > above ? v->at - above : 0;
	return top < v->n - lines ? top : v->n - lines;
}

static void
divide(struct listview_layout *l, const struct listview *v, struct rect r)
{
	int pane = pane_height(v, l, r.h);
	int least = pane < SMALL_PANE_H ? pane : SMALL_PANE_H, h;

	if (least == 0 && v->state->search[0] != '\0')
		least = 1;
	l->wraps = v->table->wraps && last_column(&l->outer)->w >= WRAP_FROM_W;
	if (l->wraps && rows_height(v, l, r.h) > r.h - least)
		l->wraps = false;
	h = rows_height(v, l, r.h);
	l->end = v->n;
	if (h > r.h - least) {
		h = r.h - (pane > 0 ? pane : 1);
		h = h > 0 ? h : 1;
		l->top = listview_first_line(v, (size_t)h);
		if (l->top + (size_t)h < v->n)
			l->end = l->top + (size_t)h;
	}
	l->rows = (struct rect){ r.x, r.y, r.w, h };
	l->rule = (struct rect){ r.x, r.y + h, r.w, h < r.h };
	l->detail = (struct rect){ r.x + 1, r.y + h + 1, r.w - 2,
		h < r.h ? r.h - h - 1 : 0 };
	l->is_boxed =
	    l->detail.h >= (l->is_boxed ? SMALL_PANE_H : SPARE_FOR_BOX_H) &&
	    !v->f->ui->reader;
	if (l->is_boxed)
		l->detail =
		    box_inside((struct rect){ r.x, l->rule.y, r.w, r.h - h });
}

/* A screen reader has no key bar, so a command's keys take the last line. */
void
listview_lay_out(struct listview_layout *out, const struct listview *v,
    const struct layout *screen)
{
	const struct listing *t = v->table;
	struct rect body = screen->body;

	*out = (struct listview_layout){ .row_h = 1,
		.has_head = screen->head.h > 0,
		.is_boxed = v->f->ui->screen_h >= BOX_FROM_H &&
		    !v->f->ui->reader && !t->has_axis };
	cut_line(&body, v->f->ui->reader && v->view->rows == NULL);
	out->place = cut_line(&body, t->place[0] != '\0');
	if (t->n == 0)
		return;
	out->note = cut_line(&body, t->note[0] != '\0');
	listview_columns(&out->outer, v, false, body.w);
	listview_columns(&out->inner, v, true, body.w);
	if (t->has_axis)
		axis_lay_out(out, v, body);
	else
		divide(out, v, body);
}

size_t
listview_line_at(const struct listview *v, const struct listview_layout *l,
    int y)
{
	int below = l->rows.y;

	for (size_t i = l->top; y >= l->rows.y && i < l->end; i++) {
		below += row_height(l, v->v[i].row);
		if (y < below)
			return i;
	}
	return v->n;
}

/* --- Titles --- */

static bool
is_meter(const struct listing *t, size_t i)
{
	return str_same(t->columns[i], t->meter);
}

static bool
is_size(const struct listing *t, size_t i)
{
	return str_same(t->units[i], "_kb");
}

/* Returns the x behind it. */
static int
draw_title(struct canvas *c, int y, const struct listing *t,
    const struct listview_column *column, enum style style)
{
	const char *name = t->columns[column->index];
	int x = column->x, end = x + column->w;

	if (is_size(t, column->index) && (int)strlen(name) < column->w)
		x = end - (int)strlen(name);
	for (; *name != '\0' && x < end; name++)
		canvas_put(c, x++, y, style,
		    (uint32_t)toupper((unsigned char)*name));
	return x;
}

static void
draw_titles(struct canvas *c, struct rect r, const struct listview *v)
{
	const char *summary = v->table->summary;
	struct listview_columns columns;
	int x = 0;

	canvas_fill(c, r, STYLE_COLUMNS, ' ');
	listview_titles(&columns, v, r.w);
	for (size_t k = 0; k < columns.n; k++) {
		bool is_sorted = v->state->sort == columns.v[k].index + 1;

		x = draw_title(c, r.y, v->table, &columns.v[k],
		    is_sorted ? STYLE_SORTED : STYLE_COLUMNS);
		if (is_sorted)
			canvas_put(c, x++, r.y, STYLE_SORTED,
			    listview_descends(v) ? DESCENDING : ASCENDING);
	}
	if (x + 2 + utf8_columns(summary) < r.w)
		canvas_right(c, x, r.y, r.w - x - 1, STYLE_COLUMNS, summary);
}

/* --- Rows --- */

static void
draw_wrapped(struct canvas *c, struct rect r, unsigned style, const char *text)
{
	struct doc d;

	doc_init_part(&d, r.w, c->ascii, 0, r.h);
	doc_text(&d, 0, style, text);
	canvas_blit(c, r, &d.c, 0);
	doc_free(&d);
}

static void
draw_cell(struct canvas *c, struct rect r, const struct listing *t,
    const struct listing_row *row, size_t i)
{
	unsigned style = row->styles[i];

	if (row->alert && style == STYLE_NORMAL)
		style = STYLE_WARN;
	if (is_meter(t, i) && row->suffixes[i] != NULL && r.w > PERCENT_W + 1)
		meter_bar(c, (struct rect){ r.x, r.y, r.w - PERCENT_W - 1, 1 },
		    STYLE_DISK, (int64_t)row->numbers[i], 100);
	if (is_meter(t, i) || is_size(t, i))
		canvas_right(c, r.x, r.y, r.w, style, row->cells[i]);
	else if (r.h > 1)
		draw_wrapped(c, r, style, row->cells[i]);
	else
		canvas_text(c, r.x, r.y, r.w, style, row->cells[i]);
}

/* The count follows the group's name: further right, it would seem to belong to
 * a column. */
static void
draw_fold(struct canvas *c, int y, const struct listview_line *line,
    const struct listview_columns *columns, int name_end)
{
	if (line->row->inner)
		canvas_put(c, columns->fold_x, y, STYLE_RULE, MEMBER);
	if (line->members == 0)
		return;
	canvas_put(c, columns->fold_x, y, STYLE_LABEL,
	    line->is_open ? OPEN : FOLDED);
	if (!line->is_open)
		canvas_printf(c, name_end + 1, y, c->w - name_end - 1,
		    line->hides_alert ? STYLE_WARN : STYLE_FAINT, "+%zu%s",
		    line->members, line->hides_alert ? "!" : "");
}

static void
draw_line(struct canvas *c, struct rect r, const struct listview *v,
    const struct listview_layout *l, const struct listview_line *line)
{
	const struct listing_row *row = line->row;
	struct listview_columns columns = *columns_of(l, row);
	int name_end = columns.v[0].x;

	if (row->mark != NULL)
		canvas_text(c, r.x, r.y, 2, row->mark_style, row->mark);
	if (row->heading != NULL) {
		int x = columns.v[0].x, count_w = line->members > 0 ? 6 : 0;

		name_end += canvas_text(c, x, r.y, r.w - x - count_w,
		    row->alert ? STYLE_WARN : STYLE_HOST, row->heading);
	} else if (line->members > 0) {
		int w = utf8_columns(row->cells[columns.v[0].index]);

		columns.v[0].w -= columns.count_w;
		name_end += w < columns.v[0].w ? w : columns.v[0].w;
	}
	for (size_t k = 0; row->heading == NULL && k < columns.n; k++) {
		const struct listview_column *column = &columns.v[k];

		if (column->index < row->n)
			draw_cell(c,
			    (struct rect){ column->x, r.y, column->w,
				k + 1 == columns.n ? r.h : 1 },
			    v->table, row, column->index);
	}
	draw_fold(c, r.y, line, &columns, name_end);
}

/* Beside an axis, the cells have only one line, up to where the track begins.
 */
static struct rect
cells_of(struct rect row, const struct listview *v,
    const struct listview_layout *l)
{
	if (!v->table->has_axis)
		return row;
	return (struct rect){ row.x, row.y + axis_baseline(row.h),
		l->outer.end_x + 1, 1 };
}

static void
draw_rows(struct canvas *c, const struct listview *v,
    const struct listview_layout *l)
{
	struct rect row = l->rows, r;

	for (size_t i = l->top; i < l->end; i++, row.y += row.h) {
		row.h = row_height(l, v->v[i].row);
		r = cells_of(row, v, l);
		draw_line(c, r, v, l, &v->v[i]);
		found_mark(c, r, v->state->search);
		if (i != v->at)
			continue;
		canvas_select(c, (struct rect){ r.x, r.y, r.w, 1 });
		canvas_restyle(c, r, 0xff, STYLE_SELECTED);
	}
}

/* --- Below the rows --- */

/* The counts come first: the search gets the room that they leave. */
static void
draw_rule(struct canvas *c, const struct listview *v,
    const struct listview_layout *l)
{
	const struct rect r = l->rule;
	char above[40] = "", below[40] = "", counts[90];
	int room = r.w - 2;

	if (l->top > 0)
		snprintf(above, sizeof above, " ▲ %zu more ", l->top);
	if (l->end < v->n)
		snprintf(below, sizeof below, " ▼ %zu more ", v->n - l->end);
	snprintf(counts, sizeof counts, "%s%s", above, below);
	canvas_right(c, r.x, r.y, r.w - 1, STYLE_LABEL, counts);
	room -= utf8_columns(counts);
	if (v->state->search[0] != '\0')
		canvas_printf(c, r.x + 1, r.y, room, STYLE_TITLE,
		    " %zu of %zu rows have \"%s\"; Esc shows all ", v->matches,
		    v->table->n, v->state->search);
	else if (v->table->has_axis)
		axis_draw_legend(c, (struct rect){ r.x + 1, r.y, room, 1 });
}

/* The rows that are folded into the selected one, under their titles. */
static void
draw_members(struct canvas *c, struct rect r, const struct listview *v,
    const struct listview_layout *l)
{
	const struct listview_line *leader = &v->v[v->at];
	size_t n = leader->members;

	if (n == 0 || leader->is_open || l->wraps || r.h < PANE_H)
		return;
	if (n >= (size_t)r.h) {
		n = (size_t)r.h - 2;
		canvas_printf(c, l->inner.v[0].x, r.y + r.h - 1, r.w,
		    STYLE_FAINT, "and %zu more; Right unfolds all",
		    leader->members - n);
	}
	r.h = 1;
	for (size_t k = 0; k < l->inner.n; k++)
		draw_title(c, r.y, v->table, &l->inner.v[k], STYLE_FAINT);
	for (size_t i = 1; i <= n; i++) {
		r.y++;
		draw_line(c, r, v, l,
		    &(struct listview_line){ .row = leader->row + i });
	}
}

/* What the selected row's box is called. */
static const char *
name_of(const struct listview *v, const struct listview_layout *l)
{
	const struct listing_row *row = listview_selected(v);

	if (v->state->search[0] != '\0')
		return NULL;
	if (row->heading != NULL)
		return row->heading;
	if (row->about.setting != NULL)
		return row->about.setting;
	return row->about.kind != 0 || row->graphed_vm > 0 ?
	    row->cells[columns_of(l, row)->v[0].index] :
	    "Details";
}

/* Draws the box for so many lines of details, and below it the row's graphs,
 * if it has any and they fit. Returns the inside of the box. */
static struct rect
draw_box(struct canvas *c, const struct listview *v,
    const struct listview_layout *l, int lines)
{
	const struct listview_line *line = &v->v[v->at];
	const struct listing_row *row = line->row;
	struct rect box = { l->rule.x, l->rule.y, l->rule.w, l->detail.h + 2 };
	int h = lines +
	    (line->members > 0 && !line->is_open ? (int)line->members + 2 : 0);

	h = 2 + (h > DETAIL_LEAST_H ? h : DETAIL_LEAST_H);
	if (row->graphed_vm + row->graphed_host > 0 &&
	    box.h - h >= DASHBOARD_GRAPHS_H) {
		dashboard_graphs(c,
		    (struct rect){ box.x, box.y + h, box.w, box.h - h }, v->f,
		    row->graphed_vm - 1, row->graphed_host - 1,
		    v->table->is_of_disks ? DASHBOARD_DISK : DASHBOARD_ALL);
		box.h = h;
	}
	if (name_of(v, l) != NULL)
		box_draw(c, box,
		    &(struct box){ name_of(v, l), .edge = STYLE_RULE });
	else
		canvas_box(c, box, STYLE_RULE, NULL);
	return box_inside(box);
}

static void
draw_below(struct canvas *c, const struct listview *v,
    const struct listview_layout *l)
{
	struct rect r = l->detail;
	struct doc d;

	if (l->rule.h == 0)
		return;
	if (v->table->has_axis) {
		canvas_fill(c, l->rule, STYLE_RULE, RULE);
		draw_rule(c, v, l);
		axis_draw_detail(c, r, v);
		return;
	}
	doc_init(&d, r.w, c->ascii);
	if (r.h > 0)
		listview_put_detail(&d, v, l);
	if (l->is_boxed && v->n > 0 && d.y > 0)
		r = draw_box(c, v, l, d.y);
	else if (d.y > 0 || l->end - l->top < v->n ||
	    v->state->search[0] != '\0')
		canvas_fill(c, l->rule, STYLE_RULE, RULE);
	draw_rule(c, v, l);
	canvas_blit(c, r, &d.c, 0);
	if (d.y > r.h) {
		char more[40];

		snprintf(more, sizeof more, " … +%d line%s", d.y - r.h,
		    words_plural((size_t)(d.y - r.h)));
		canvas_right(c, r.x, r.y + r.h - 1, r.w, STYLE_FAINT, more);
	} else if (d.y > 0) {
		struct rect old = canvas_clip(c,
		    (struct rect){ r.x, r.y, r.w + !l->is_boxed, r.h });

		draw_members(c,
		    (struct rect){
			l->rows.x, r.y + d.y + 1, l->rows.w, r.h - d.y - 1 },
		    v, l);
		c->clip = old;
	}
	doc_free(&d);
}

bool
listview_draw(struct canvas *c, const struct layout *lay, const struct frame *f)
{
	struct listview_layout l;
	struct listview v;
	bool has_rows;

	listview_open(&v, f);
	listview_lay_out(&l, &v, lay);
	if (v.view->rows == NULL)
		listhead_draw(c, lay->head, v.table, listview_selected(&v));
	draw_titles(c, lay->titles, &v);
	draw_rows(c, &v, &l);
	if (v.table->has_axis && v.table->n > 0)
		axis_draw(c, lay->titles.y, &v, &l);
	draw_below(c, &v, &l);
	if (l.note.h > 0)
		canvas_text(c, 1, l.note.y, l.note.w - 2, STYLE_WARN,
		    v.table->note);
	if (l.place.h > 0)
		canvas_text(c, 1, l.place.y, l.place.w - 2, STYLE_HOST,
		    v.table->place);
	has_rows = v.table->n > 0;
	listview_close(&v);
	return has_rows;
}
