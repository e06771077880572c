/* The home screen's body: titles and the rows that fit, the selected one
 * marked over its whole width, with the terminal's own cursor parked on it. */
#include <string.h>

#include "core/alarms/alarm.h"
#include "tui/views/alarms.h"
#include "tui/table/rows.h"
#include "tui/table/table.h"
#include "tui/views/dashboard.h"
#include "tui/views/story.h"
#include "tui/views/view.h"

static void
draw_nothing(struct canvas *c, struct rect r, const struct frame *f)
{
	const char *text = f->ui->filter.n > 0 ?
	    "Nothing matches. Esc shows everything again." :
	    model_nhosts(f->model) == 0 ? "No host is configured." :
	    "No VM is known yet.";

	canvas_text(c, r.x + 2, r.y + 1, r.w - 4, STYLE_FAINT, text);
}

/* Beside the row, where the tree's first column leaves room; in the list, at the
 * end of the name. */
static void
draw_alarm_mark(struct canvas *c, struct rect r, const struct table_layout *t,
    const struct item *it)
{
	const struct alarm *x = row_alarm(it);
	size_t name = 0;
	int at;

	if (x == NULL || alarm_is_folded(x))
		return;
	while (name + 1 < t->n && table_columns[t->v[name].column].rank > 0)
		name++;
	at = t->v[name].x + (it->row->depth > 0 ? 0 : t->v[name].w - 1);
	canvas_put(c, r.x + at, r.y, alarm_style(x),
	    alarm_is_loud(x) ? '!' : 0xb7);
}

static void
draw_rows(struct canvas *c, struct rect r, const struct frame *f,
    const struct table_layout *t)
{
	const struct rows *rows = f->rows;
	size_t top = f->ui->top > 0 ? (size_t)f->ui->top : 0;

	for (size_t i = top; i < rows->n && i - top < (size_t)r.h; i++) {
		struct rect line = { r.x, r.y + (int)(i - top), r.w, 1 };
		struct item it = row_item(f, &rows->v[i]);

		table_draw_row(c, line, t, &it);
		draw_alarm_mark(c, line, t, &it);
		if (row_id_equal(rows->v[i].id, f->ui->sel))
			canvas_select(c, line);
	}
}

/* A low screen has no lines for a frame. */
static int
story_margin(int h)
{
	return h >= LAYOUT_BELOW_H ? 1 : 0;
}

static void
build_story(struct doc *d, const struct frame *f, int w, int h, bool ascii)
{
	doc_init(d, w - 2 * story_margin(h), ascii);
	story_put(d, f, layout_story_lines(h));
}

int
home_story_height(const struct frame *f, int w, int h)
{
	struct doc d;
	int lines;

	build_story(&d, f, w, h, false);
	lines = d.y < layout_story_lines(h) ? d.y : layout_story_lines(h);
	doc_free(&d);
	return lines > 0 ? lines + 2 * story_margin(h) : 0;
}

void
home_story_draw(struct canvas *c, struct rect r, const struct frame *f)
{
	int margin = story_margin(c->h);
	unsigned style;
	struct doc d;

	if (r.h == 0)
		return;
	build_story(&d, f, r.w, c->h, c->ascii);
	style = canvas_at(&d.c, 1, 0)->style; /* of its headline */
	if (margin > 0)
		canvas_box(c, r, style, NULL);
	canvas_blit(c, (struct rect){ r.x + margin, r.y + margin, d.c.w,
	    r.h - 2 * margin }, &d.c, 0);
	if (margin == 0)
		canvas_fill(c, (struct rect){ r.x, r.y, 1, r.h }, style, 0x2502);
	doc_free(&d);
}

static void
home_draw(struct canvas *c, const struct layout *l, const struct frame *f)
{
	struct table_layout t;

	home_story_draw(c, l->story, f);
	panes_draw(c, l, f);
	dashboard_draw(c, l, f);
	table_layout(&t, l->body.w, f->ui);
	table_draw_titles(c, l->titles, &t, f->ui);
	if (f->rows->n == 0)
		draw_nothing(c, l->body, f);
	else
		draw_rows(c, l->body, f, &t);
}

const struct view view_home = {
	.name = "home",
	.ctx = CTX_HOME,
	.draw = home_draw,
};
