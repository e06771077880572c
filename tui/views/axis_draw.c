/* Draws tracks on the time axis: a mark for each point, and above it a bar of
 * how much changed. A row of one line has the bar in place of a plain mark. */
#include <stdio.h>
#include <string.h>

#include "core/base/units.h"
#include "core/base/utf8.h"
#include "tui/term/text.h"
#include "tui/views/axis.h"

enum {
	LINE = 0x2500,
	UPRIGHT = 0x2502,
	CROSSING = 0x253c,
	POINTS_DOWN = 0x25bc,
	POINTS_UP = 0x25b2,
	EIGHTHS = 8,
	DENSE_SHADES = 2, /* brighter rows of one line would drown the marks */
	ROW_MOST_H = 12,
	POINTER_FROM_H = 4, /* a row has a line for the pointer */
	CHART_H = 9,
	CHART_FROM_H = 30, /* of the body */
};

/* --- Layout --- */

static int
pane_height(int body_h)
{
	if (body_h >= 24)
		return 8;
	if (body_h >= 14)
		return 6;
	return body_h >= 7 ? 3 : body_h >= 4;
}

/* Rows grow until they fill the screen. If they stay low, a large screen shows
 * the selected one again as a chart. */
void
axis_lay_out(struct listview_layout *l, const struct listview *v,
    struct rect body)
{
	const int n = (int)v->table->n;
	int room = body.h - pane_height(body.h) - (body.h > 1), chart = 0;
	size_t lines;

	if (body.h >= CHART_FROM_H && room / n < POINTER_FROM_H)
		chart = CHART_H;
	room = room - chart > 0 ? room - chart : 1;
	l->row_h = room / n < ROW_MOST_H ? room / n : ROW_MOST_H;
	l->row_h = l->row_h > 0 ? l->row_h : 1;
	lines = (size_t)(room < n ? room : n);
	l->top = listview_first_line(v, lines);
	l->end = l->top + lines < v->n ? l->top + lines : v->n;
	l->rows = body;
	l->rows.h = (int)lines * l->row_h;
	l->rule = (struct rect){ body.x, body.y + l->rows.h, body.w,
		l->rows.h < body.h };
	l->chart =
	    (struct rect){ body.x, l->rule.y + l->rule.h, body.w, chart };
	l->detail = (struct rect){ body.x, l->chart.y + chart, body.w,
		body.h - l->rows.h - l->rule.h - chart };
}

int
axis_baseline(int row_h)
{
	return row_h - 1 - (row_h >= POINTER_FROM_H);
}

/* --- Marks --- */

/* Of two marks in one column, the later one is drawn. */
enum point_mark {
	MARK_BACKUP,
	MARK_KEPT,
	MARK_SNAPSHOT,
	MARK_ASIDE,
	MARK_SURGE,
	MARK_FAILED,
	MARKS
};

static const struct {
	uint32_t glyph;
	char ascii;
	enum style style;
	const char *word;
} marks[MARKS] = {
	[MARK_BACKUP] = { 0x2022, 'o', STYLE_LABEL, "backup" },
	[MARK_KEPT] = { 0x25a0, 'K', STYLE_GOOD, "kept" },
	[MARK_SNAPSHOT] = { 0x25c6, 'S', STYLE_MEM, "snapshot" },
	[MARK_ASIDE] = { 0x25cb, 'A', STYLE_MID, "set aside" },
	[MARK_SURGE] = { '!', '!', STYLE_HIGH, "surge" },
	[MARK_FAILED] = { 0x2717, 'x', STYLE_WARN, "failed" },
};

static enum point_mark
mark_of(const struct track_point *p)
{
	if (p->kind != TRACK_BACKUP)
		return p->kind == TRACK_SNAPSHOT ? MARK_SNAPSHOT : MARK_ASIDE;
	if (p->has_failed)
		return MARK_FAILED;
	if (p->is_surge)
		return MARK_SURGE;
	return p->note != NULL || p->is_held ? MARK_KEPT : MARK_BACKUP;
}

static void
put_mark(struct canvas *c, int x, int y, unsigned style, enum point_mark mark)
{
	canvas_put(c, x, y, style,
	    c->ascii ? (uint32_t)marks[mark].ascii : marks[mark].glyph);
}

void
axis_draw_legend(struct canvas *c, struct rect r)
{
	int x = r.x;

	for (enum point_mark m = 0; m < MARKS; m++) {
		int w = (int)strlen(marks[m].word) + 4;

		if (x + w > r.x + r.w)
			return;
		canvas_printf(c, x, r.y, w, STYLE_FAINT, "   %s ",
		    marks[m].word);
		put_mark(c, x + 1, r.y, marks[m].style, m);
		x += w - 1;
	}
}

/* --- Bars --- */

struct bars {
	int64_t kb[AXIS_SLOTS]; /* a slot's largest change; -1: unknown */
	bool is_surge[AXIS_SLOTS], has_surge;
	int64_t usual_kb; /* the largest change that is no surge; at least 1 */
};

static void
measure_bars(struct bars *b, const struct axis *a, const struct track *t)
{
	*b = (struct bars){ .usual_kb = 1 };
	for (int slot = 0; slot < AXIS_SLOTS; slot++)
		b->kb[slot] = -1;
	for (const struct track_point *p = t->v; p < t->v + t->n; p++) {
		int slot = axis_slot(a, p->ms);

		if (p->changed_kb > b->kb[slot])
			b->kb[slot] = p->changed_kb;
		b->is_surge[slot] |= p->is_surge;
		b->has_surge |= p->is_surge;
		if (!p->is_surge && p->changed_kb > b->usual_kb)
			b->usual_kb = p->changed_kb;
	}
}

/* In eighths of a line. To scale, a surge would flatten all other bars. So it
 * has the whole height, and they have five eighths of that. Without a surge,
 * they leave only a gap to the row above. */
static int
bar_height(const struct bars *b, int slot, int lines)
{
	const int most = b->has_surge ? lines * 5 : lines * EIGHTHS - 2;

	if (b->is_surge[slot])
		return lines * EIGHTHS;
	if (b->kb[slot] < 0)
		return 0;
	return 1 +
	    (int)((double)b->kb[slot] / (double)b->usual_kb * (most - 1));
}

/* A bar gets brighter towards the top of its lines, in so many shades. */
static void
draw_bar(struct canvas *c, struct rect r, int eighths, bool is_surge,
    int shades)
{
	for (int line = 0; line * EIGHTHS < eighths; line++) {
		int rest = eighths - line * EIGHTHS;
		int top = rest < EIGHTHS ? rest : EIGHTHS;
		int shade =
		    (line * EIGHTHS + top - 1) * shades / (r.h * EIGHTHS);

		canvas_fill(c,
		    (struct rect){ r.x, r.y + r.h - 1 - line, r.w, 1 },
		    is_surge ? STYLE_HIGH : style_shade(STYLE_NET, shade),
		    text_spark(top, EIGHTHS));
	}
}

/* A surge is not to scale, so its size stands beside it. */
static void
draw_bars(struct canvas *c, struct rect r, const struct axis *a,
    const struct bars *b, int shades)
{
	char size[UNITS_TEXT];

	for (int slot = 0; slot < AXIS_SLOTS; slot++) {
		const struct rect bar = { a->slots[slot].x, r.y,
			axis_bar_width(a, slot), r.h };

		draw_bar(c, bar, bar_height(b, slot, r.h), b->is_surge[slot],
		    shades);
		if (b->is_surge[slot] && b->kb[slot] >= 0 && r.h > 2)
			canvas_right(c, a->x, r.y, bar.x - a->x - 1, STYLE_HIGH,
			    units_memory(size, b->kb[slot]));
	}
}

/* --- A track --- */

static void
draw_grid(struct canvas *c, struct rect r, const struct axis *a)
{
	const int base = r.y + axis_baseline(r.h);

	if (r.h > 1)
		canvas_fill(c, (struct rect){ a->x, base, a->end - a->x, 1 },
		    STYLE_RULE, LINE);
	for (int i = 0; i < AXIS_ZONES - 1; i++) {
		canvas_fill(c, (struct rect){ a->rules[i], r.y, 1, r.h },
		    STYLE_RULE, UPRIGHT);
		if (r.h > 1)
			canvas_put(c, a->rules[i], base, STYLE_RULE,
			    c->ascii ? '+' : CROSSING);
	}
}

/* In a row of one line, a surge's mark has to stand for its bar too. */
static void
draw_marks(struct canvas *c, struct rect r, const struct axis *a,
    const struct track *t)
{
	for (enum point_mark m = 0; m < MARKS; m++)
		for (const struct track_point *p = t->v; p < t->v + t->n; p++)
			if (mark_of(p) == m &&
			    (r.h > 1 || m != MARK_BACKUP || p->changed_kb < 0))
				put_mark(c, axis_column(a, p),
				    r.y + axis_baseline(r.h),
				    r.h == 1 && m == MARK_SURGE ?
					STYLE_ALARM :
					marks[m].style,
				    m);
}

/* Its time is on the side that has more room. */
static void
draw_chosen(struct canvas *c, struct rect r, const struct axis *a,
    const struct track_point *p)
{
	const int x = axis_column(a, p), y = r.y + axis_baseline(r.h);
	char when[AXIS_TEXT];
	int w;

	put_mark(c, x, y, STYLE_TAB, mark_of(p));
	if (r.h < POINTER_FROM_H)
		return;
	w = utf8_columns(axis_when(when, p->ms, a->now_ms));
	canvas_put(c, x, y + 1, STYLE_TITLE, POINTS_UP);
	canvas_text(c, x - a->x > a->end - x ? x - w - 1 : x + 2, y + 1, w,
	    STYLE_TITLE, when);
}

/* chosen may be NULL. */
static void
draw_track(struct canvas *c, struct rect r, const struct axis *a,
    const struct track *t, const struct track_point *chosen)
{
	const int base = axis_baseline(r.h);
	struct bars bars;

	if (t->n == 0) {
		canvas_text(c, a->x, r.y + base, a->end - a->x,
		    t->lacks_backups ? STYLE_WARN : STYLE_FAINT,
		    t->lacks_backups ? "unknown: a store cannot be listed" :
				       "no points yet");
		return;
	}
	draw_grid(c, r, a);
	measure_bars(&bars, a, t);
	draw_bars(c, (struct rect){ r.x, r.y, r.w, base > 0 ? base : 1 }, a,
	    &bars, r.h > 1 ? STYLE_SHADES : DENSE_SHADES);
	draw_marks(c, r, a, t);
	if (chosen != NULL)
		draw_chosen(c, r, a, chosen);
}

/* --- The labels --- */

/* Unless it would touch another one. */
static void
try_label(struct canvas *c, int x, int y, const struct axis *a,
    const char *text)
{
	const int w = (int)strlen(text);

	if (x + w > a->end + 1)
		return;
	for (int i = x - 1; i <= x + w; i++)
		if (canvas_at(c, i, y)->cp[0] != ' ')
			return;
	canvas_text(c, x, y, w, STYLE_COLUMNS, text);
}

static bool
is_round_hour(const struct axis *a, int slot, const char *label)
{
	int hour = (label[0] - '0') * 10 + label[1] - '0';

	return hour % (a->slots[slot].w > 2 ? 3 : 6) == 0;
}

/* A label begins above its slot. The oldest slots of the zones come first. */
static void
draw_labels(struct canvas *c, int y, const struct axis *a)
{
	static const int firsts[] = { AXIS_SLOTS - 1,
		AXIS_HOURS + AXIS_DAYS + AXIS_WEEKS - 1,
		AXIS_HOURS + AXIS_DAYS - 1 };
	char text[AXIS_TEXT];

	try_label(c, a->end - 2, y, a, "now");
	for (size_t i = 0; i < sizeof firsts / sizeof firsts[0]; i++)
		if (i == 0 || a->slots[firsts[i]].x > a->x)
			try_label(c, a->slots[firsts[i]].x, y, a,
			    axis_label(text, a, firsts[i]));
	for (int slot = 0; slot < AXIS_SLOTS && a->slots[slot].x > a->x;
	     slot++) {
		axis_label(text, a, slot);
		if (slot >= AXIS_HOURS || is_round_hour(a, slot, text))
			try_label(c, a->slots[slot].x, y, a, text);
	}
}

void
axis_draw(struct canvas *c, int titles_y, const struct listview *v,
    const struct listview_layout *l)
{
	const struct listing_row *row = listview_selected(v);
	const struct track_point *chosen =
	    row != NULL ? axis_chosen(row->track, v->state) : NULL;
	struct rect r = l->rows;
	struct axis a;

	axis_make(&a, l, v->f->wall_ms);
	if (chosen != NULL && l->row_h < POINTER_FROM_H && l->chart.h == 0)
		canvas_put(c, axis_column(&a, chosen), titles_y, STYLE_SORTED,
		    POINTS_DOWN);
	draw_labels(c, titles_y, &a);
	r.h = l->row_h;
	for (size_t i = l->top; i < l->end; i++, r.y += r.h)
		draw_track(c, r, &a, v->v[i].row->track,
		    i == v->at ? chosen : NULL);
	if (row == NULL || l->chart.h == 0)
		return;
	canvas_text(c, l->outer.v[0].x, l->chart.y + axis_baseline(l->chart.h),
	    l->outer.end_x - l->outer.v[0].x, STYLE_TITLE, row->about.vm);
	draw_track(c, l->chart, &a, row->track, chosen);
}
