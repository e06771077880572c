/* The graphs of the past fill the screen, so nothing scrolls. */
#include <stdio.h>

#include "tui/views/statsview.h"
#include "tui/views/view.h"

struct chart
statsview_chart(const struct statsview *v, struct rect body)
{
	enum { AXIS = 2, LINES_PER_MARK = 12 };
	int room = body.h - AXIS - 1 - body.h / LINES_PER_MARK;
	struct chart c = { v->timeline, body.w,
		room / (int)chart_count(v->want.kind) - 1, v->cursor,
		v->selected, false, v->vcpus };

	if (c.lines < 1) {
		c.alone = true;
		c.lines = room > 2 ? room - 1 : 1;
	}
	return c;
}

static void
title(char *out, size_t size, const struct frame *f, const struct layer *l)
{
	const struct statsview *v = &f->ui->stats;
	char subject[2 * TIMELINE_NAME];

	(void)l;
	chart_subject(subject, sizeof subject, &v->want);
	snprintf(out, size, "%.300s%s%s", subject,
	    v->period != NULL ? ", last " : "",
	    v->period != NULL ? v->period : "");
}

static void
put_graphs(struct doc *d, const struct chart *c, int height)
{
	chart_put(d, c);
	if (d->y < height)
		chart_put_marks(d, c, (size_t)(height - d->y));
	chart_put_legend(d);
}

static void
draw(struct canvas *c, const struct layout *l, const struct frame *f)
{
	const struct statsview *v = &f->ui->stats;
	const struct chart chart = statsview_chart(v, l->body);
	char text[TIMELINE_NAME], period[3 * TEXT_MAX] = "";
	const struct rect r = l->titles;
	struct doc d;
	int used;

	doc_init(&d, l->body.w, c->ascii);
	if (v->timeline == NULL) {
		doc_text(&d, 1, STYLE_FAINT, "Reading the history ...");
	} else if (v->timeline->err.kind != ERR_NONE) {
		doc_text(&d, 1, STYLE_WARN, v->timeline->err.msg);
	} else if (timeline_is_empty(v->timeline)) {
		doc_text(&d, 1, STYLE_NORMAL, CHART_NO_DATA);
	} else {
		put_graphs(&d, &chart, l->body.h);
		chart_period(period, sizeof period, &chart);
	}
	title(text, sizeof text, f, NULL);
	canvas_fill(c, r, STYLE_COLUMNS, ' ');
	used = 3 + canvas_text(c, r.x + 1, r.y, r.w - 2, STYLE_COLUMNS, text);
	canvas_right(c, r.x + used, r.y, r.w - used - 1, STYLE_COLUMNS, period);
	canvas_blit(c, l->body, &d.c, 0);
	c->cursor_x = r.x;
	c->cursor_y = r.y;
	doc_free(&d);
}

const struct view view_stats = {
	.name = "graphs",
	.ctx = CTX_STATS,
	.draw = draw,
	.title = title,
};
