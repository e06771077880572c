/* Bars and plots. Glyphs alone tell full from empty, so they need no colour. */
#include "tui/widgets/meter.h"

#include "tui/term/text.h"

enum {
	LABEL_W = 5,
	FIGURE_W = 10,
	SQUARE = 0x25a0, /* unlike a block, it leaves a gap to the next line */
	BLOCK = 0x2588,
	DOT = 0xb7,
	BRAILLE = 0x2800,
	DOTS_HIGH = 4,
};

/* So many of n steps. Whatever is more than nothing shows. */
static int
steps(int64_t part, int64_t whole, int n)
{
	int rounded;

	if (part <= 0 || whole <= 0)
		return 0;
	if (part >= whole)
		return n;
	rounded = (int)((double)part * n * 2 / (double)whole + 1) / 2;
	return rounded > 0 ? rounded : 1;
}

enum style
meter_style(enum style resource, int64_t part, int64_t whole)
{
	bool is_high = whole > 0 && part >= whole - whole / 10;

	return is_high && resource != STYLE_STALE ? STYLE_WARN : resource;
}

void
meter_bar(struct canvas *c, struct rect r, enum style style, int64_t part,
    int64_t whole)
{
	int full = steps(part, whole, r.w), calm = steps(7, 10, r.w);

	canvas_fill(c, (struct rect){ r.x, r.y, full, r.h }, style,
	    r.h > 1 ? BLOCK : SQUARE);
	canvas_fill(c, (struct rect){ r.x + full, r.y, r.w - full, r.h },
	    STYLE_RULE, DOT);
	if (style == STYLE_CPU || style == STYLE_MEM || style == STYLE_DISK)
		canvas_restyle(c,
		    (struct rect){ r.x + calm, r.y, full - calm, r.h }, 0,
		    STYLE_MID);
}

void
meter_line(struct canvas *c, struct rect r, const struct meter *m)
{
	struct rect bar = { r.x + LABEL_W, r.y, r.w - LABEL_W - FIGURE_W, r.h };
	enum style style = meter_style(m->style, m->part, m->whole);
	bool is_plain = style != STYLE_STALE && style != STYLE_WARN;

	canvas_text(c, r.x, r.y, r.w, m->style, m->label);
	if (bar.w > 0)
		meter_bar(c, bar, style, m->part, m->whole);
	canvas_right(c, bar.x, r.y, r.w - LABEL_W,
	    is_plain ? STYLE_NORMAL : style, m->figure);
}

/* The value in one of the `parts` of cell x, in a plot of w cells; or -1.
 * Cells are tied to places in the history's ring, so a plot scrolls only when
 * a cell is complete. That spares a slow line most of the redrawing. */
static int64_t
value_at(const struct history *h, int w, int x, int part, int parts)
{
	int newest = h->next + 2 * HISTORY_LEN - 1;
	int last_cell = ((newest + 1) * w - 1) / HISTORY_LEN;
	int column = (last_cell - (w - 1 - x)) * parts + part;
	int at = column * HISTORY_LEN / (w * parts);
	int end = (column + 1) * HISTORY_LEN / (w * parts);
	int64_t most = -1;

	do {
		uint32_t v =
		    history_get(h, (size_t)(at < newest ? newest - at : 0));

		if (v != HISTORY_GAP && v > most)
			most = v;
	} while (++at < end);
	return most == 0 ? 1 : most; /* idle has a line, unknown has none */
}

static int
dots_in_cell(int dots)
{
	return dots < 0 ? 0 : dots > DOTS_HIGH ? DOTS_HIGH : dots;
}

/* Two columns of dots, from the line y upwards. */
static void
put_dots(struct canvas *c, int x, int y, enum style style, int left, int right)
{
	static const uint32_t lefts[] = { 0, 0x40, 0x44, 0x46, 0x47 };
	static const uint32_t rights[] = { 0, 0x80, 0xa0, 0xb0, 0xb8 };

	for (; left > 0 || right > 0; left -= DOTS_HIGH, right -= DOTS_HIGH)
		canvas_put(c, x, y--, style,
		    BRAILLE | lefts[dots_in_cell(left)] |
			rights[dots_in_cell(right)]);
}

void
meter_plot(struct canvas *c, struct rect r, enum style style,
    const struct history *h, int64_t full)
{
	int dots = r.h * DOTS_HIGH;

	for (int x = 0; x < r.w && r.h == 1; x++)
		canvas_put(c, r.x + x, r.y, style,
		    text_spark(value_at(h, r.w, x, 0, 1), full));
	for (int x = 0; x < r.w && r.h > 1; x++)
		put_dots(c, r.x + x, r.y + r.h - 1, style,
		    steps(value_at(h, r.w, x, 0, 2), full, dots),
		    steps(value_at(h, r.w, x, 1, 2), full, dots));
}
