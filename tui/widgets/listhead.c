/* Draws the boxes above a list, from what its table has. */
#include "tui/widgets/listhead.h"

#include <stdio.h>

#include "core/base/str.h"
#include "tui/term/text.h"
#include "tui/widgets/box.h"
#include "tui/widgets/meter.h"
#include "tui/widgets/spacebar.h"
#include "tui/widgets/usebox.h"

enum {
	POOL_W = 38,
	POOL_H = 5, /* the bar, and two lines for its legend */
	TALLY_W = 24,
	TALLY_H = 3,
};

static int
count_pools(const struct listing *t)
{
	int n = 0;

	for (size_t i = 0; t->meter != NULL && i < t->n; i++)
		n += t->rows[i].space != NULL;
	return n;
}

static int
count_tallies(const struct listing *t)
{
	int n = 0;

	while (t->n > 0 && n < LISTING_TALLIES && t->tallies[n].title != NULL)
		n++;
	return n;
}

int
listhead_height(const struct listing *t, int w, int lines)
{
	int h = box_grid_for(count_pools(t), POOL_W, w).down * POOL_H;

	if (h == 0 && count_tallies(t) * TALLY_W <= w)
		h = count_tallies(t) > 0 ? TALLY_H : 0;
	return h <= lines ? h : 0;
}

static const char *
cell_named(const struct listing *t, const struct listing_row *row,
    const char *name)
{
	for (size_t i = 0; i < row->n; i++)
		if (str_same(t->columns[i], name))
			return row->cells[i];
	return "";
}

static void
draw_pool(struct canvas *c, struct rect r, const struct listing *t,
    const struct listing_row *row, bool is_selected)
{
	const struct space *s = row->space;
	const struct subject *about = &row->about;
	const struct rect in = box_inside(r);
	char title[200], used[TEXT_MAX];
	struct box box = { title, cell_named(t, row, t->meter),
		meter_figure_style(STYLE_DISK, s->used_kb, s->size_kb),
		row->alert      ? STYLE_WARN :
		    is_selected ? STYLE_BOX :
				  STYLE_RULE };
	struct doc d;

	snprintf(title, sizeof title, "%s %s %s", about->pool,
	    about->host != NULL ? "on" : "of",
	    about->host != NULL ? about->host : about->cluster);
	text_of(used, s->used_kb, s->size_kb);
	box_note(c, box_draw(c, r, &box), STYLE_FAINT, used);
	doc_init(&d, in.w, c->ascii);
	spacebar_put(&d, s);
	canvas_blit(c, in, &d.c, 0);
	doc_free(&d);
}

static void
draw_tally(struct canvas *c, struct rect r, const struct listing_tally *t,
    size_t all)
{
	enum style style = t->good == all ? STYLE_GOOD : STYLE_WARN;
	char count[48];

	snprintf(count, sizeof count, "%zu of %zu", t->good, all);
	box_draw(c, r, &(struct box){ t->title, count, style, STYLE_RULE });
	meter_bar(c, box_inside(r), STYLE_GOOD, (int64_t)t->good, (int64_t)all);
}

void
listhead_draw(struct canvas *c, struct rect r, const struct listing *t,
    const struct listing_row *selected)
{
	const int pools = count_pools(t), tallies = count_tallies(t);
	const int across = box_grid_for(pools, POOL_W, r.w).across;
	int n = 0;

	if (r.h == 0)
		return;
	if (t->nboxes > 0) {
		usebox_draw(c, r, t, selected);
		return;
	}
	while (selected != NULL && selected > t->rows && selected->inner)
		selected--;
	for (size_t i = 0; n < pools; i++)
		if (t->rows[i].space != NULL)
			draw_pool(c, box_place(r, across, POOL_H, n++), t,
			    &t->rows[i], &t->rows[i] == selected);
	for (int i = 0; pools == 0 && i < tallies; i++)
		draw_tally(c, box_place(r, tallies, TALLY_H, i), &t->tallies[i],
		    t->n);
}
