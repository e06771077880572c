/* Draws titled boxes, and places them in a grid. */
#include "tui/widgets/box.h"

#include "core/base/utf8.h"

struct rect
box_draw(struct canvas *c, struct rect r, const struct box *b)
{
	int x = r.x + 1, end = r.x + r.w - 1;
	int state_w = b->state != NULL ? utf8_columns(b->state) + 1 : 0;

	canvas_box(c, r, b->edge, NULL);
	x += canvas_printf(c, x, r.y, end - x - state_w, STYLE_HOST, " %s ",
	    b->title);
	if (b->state != NULL) {
		x += canvas_text(c, x, r.y, end - x, b->state_style, b->state);
		canvas_put(c, x++, r.y, STYLE_NORMAL, ' ');
	}
	return (struct rect){ x, r.y, end - x, 1 };
}

void
box_note(struct canvas *c, struct rect edge, enum style style, const char *text)
{
	int w = utf8_columns(text) + 2;

	if (w <= edge.w)
		canvas_printf(c, edge.x + edge.w - w, edge.y, w, style, " %s ",
		    text);
}

struct rect
box_inside(struct rect r)
{
	return (struct rect){ r.x + 2, r.y + 1, r.w - 4, r.h - 2 };
}

struct box_grid
box_grid_for(int boxes, int least_w, int w)
{
	int fit = w > least_w ? w / least_w : 1, down = (boxes + fit - 1) / fit;

	return (struct box_grid){ down > 0 ? (boxes + down - 1) / down : 1,
		down };
}

struct rect
box_place(struct rect all, int across, int h, int i)
{
	int column = i % across, x = all.w * column / across;

	return (struct rect){ all.x + x, all.y + i / across * h,
		all.w * (column + 1) / across - x, h };
}
