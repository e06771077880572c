/* Lays sections out as rows of frames. A row is as high as its longest section.
 */
#include "tui/widgets/cards.h"

enum { LEAST_W = 58, EDGES_W = 3 };

void
cards_begin(struct cards *c, struct doc *page, bool plain)
{
	int fit = plain ? 1 : page->c.w / LEAST_W;

	*c = (struct cards){ page,
		.columns = fit < CARDS_ACROSS ? fit : CARDS_ACROSS };
}

/* The section's first line goes into the frame's upper edge. */
static void
draw_card(struct canvas *c, struct rect r, const struct doc *d)
{
	int title = 0;

	while (canvas_at(&d->c, title, 0)->style == STYLE_TITLE)
		title++;
	canvas_box(c, r, STYLE_RULE, NULL);
	canvas_fill(c, (struct rect){ r.x + 1, r.y, title + 2, 1 },
	    STYLE_NORMAL, ' ');
	canvas_blit(c, (struct rect){ r.x + 2, r.y, title, 1 }, &d->c, 0);
	canvas_blit(c, (struct rect){ r.x + 1, r.y + 1, d->c.w, d->y - 1 },
	    &d->c, 1);
}

static void
drop_empty(struct cards *c)
{
	if (c->n > 0 && c->row[c->n - 1].y == 0)
		doc_free(&c->row[--c->n]);
}

void
cards_end(struct cards *c)
{
	int h = 0;

	drop_empty(c);
	for (int i = 0; i < c->n; i++)
		if (h <= c->row[i].y)
			h = c->row[i].y + 1;
	doc_need(c->page, h);
	for (int i = 0; i < c->n; i++) {
		int w = c->row[i].c.w + EDGES_W;

		draw_card(&c->page->c, (struct rect){ i * w, c->page->y, w, h },
		    &c->row[i]);
		doc_free(&c->row[i]);
	}
	for (int i = 0; i < h; i++)
		doc_blank(c->page);
	c->n = 0;
}

struct doc *
cards_next(struct cards *c)
{
	if (c->columns < 2)
		return c->page;
	drop_empty(c);
	if (c->n == c->columns)
		cards_end(c);
	doc_init(&c->row[c->n], c->page->c.w / c->columns - EDGES_W,
	    c->page->c.ascii);
	return &c->row[c->n++];
}
