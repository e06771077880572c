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
	AMBER_PM = 700,
	WARN_PM = 900,
	RED_PM = 950,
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

static int
per_mille(int64_t part, int64_t whole)
{
	return steps(part, whole, 1000);
}

/* Of a cell that spans from..to, per mille of the capacity. Its place alone
 * decides its shade, so calm figures send few changes of colour. It warns only
 * of what the value has reached. */
static unsigned
gradient(enum style style, int from, int to, int value)
{
	int reached = value < to ? value : to;

	if (style < STYLE_CPU || style > STYLE_DISK)
		return style;
	if (reached >= RED_PM)
		return STYLE_HIGH;
	if (reached > AMBER_PM)
		return style_shade(STYLE_MID,
		    (reached - AMBER_PM) * STYLE_SHADES / (RED_PM - AMBER_PM));
	return style_shade(style, (from + to) / 2 * STYLE_SHADES / AMBER_PM);
}

enum style
meter_figure_style(enum style resource, int64_t part, int64_t whole)
{
	if (resource == STYLE_STALE)
		return STYLE_STALE;
	return per_mille(part, whole) >= WARN_PM ? STYLE_WARN : STYLE_NORMAL;
}

unsigned
meter_cell_style(enum style resource, int i, int n, int64_t part, int64_t whole)
{
	return gradient(resource, per_mille(i, n), per_mille(i + 1, n),
	    per_mille(part, whole));
}

void
meter_bar(struct canvas *c, struct rect r, enum style style, int64_t part,
    int64_t whole)
{
	int full = steps(part, whole, r.w);

	for (int i = 0; i < full; i++)
		canvas_fill(c, (struct rect){ r.x + i, r.y, 1, r.h },
		    meter_cell_style(style, i, r.w, part, whole),
		    r.h > 1 ? BLOCK : SQUARE);
	canvas_fill(c, (struct rect){ r.x + full, r.y, r.w - full, r.h },
	    STYLE_RULE, DOT);
}

void
meter_bar_plus(struct canvas *c, struct rect r, enum style style, int64_t part,
    int64_t more, int64_t whole)
{
	int from = steps(part, whole, r.w),
	    end = from + steps(more, whole, r.w);

	meter_bar(c, r, style, part, whole);
	for (int i = from; i < end && i < r.w; i++)
		canvas_put(c, r.x + i, r.y,
		    meter_figure_style(style, part + more, whole), '+');
}

void
meter_line(struct canvas *c, struct rect r, const struct meter *m)
{
	struct rect bar = { r.x + LABEL_W, r.y, r.w - LABEL_W - FIGURE_W, r.h };

	canvas_text(c, r.x, r.y, r.w, m->style, m->label);
	if (bar.w > 0)
		meter_bar(c, bar, m->style, m->part, m->whole);
	canvas_right(c, bar.x, r.y, r.w - LABEL_W,
	    meter_figure_style(m->style, m->part, m->whole), m->figure);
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
		int64_t v =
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

/* One line of two columns of so many dots. Line 0 is the lowest. */
static uint32_t
braille(int left, int right, int line)
{
	static const uint32_t lefts[] = { 0, 0x40, 0x44, 0x46, 0x47 };
	static const uint32_t rights[] = { 0, 0x80, 0xa0, 0xb0, 0xb8 };

	return BRAILLE | lefts[dots_in_cell(left - line * DOTS_HIGH)] |
	    rights[dots_in_cell(right - line * DOTS_HIGH)];
}

void
meter_plot(struct canvas *c, struct rect r, enum style style,
    const struct history *h, int64_t top, int64_t capacity)
{
	int dots = r.h * DOTS_HIGH;
	int top_pm = capacity > 0 ? per_mille(top, capacity) : AMBER_PM;

	for (int x = 0; x < r.w && r.h == 1; x++) {
		int64_t value = value_at(h, r.w, x, 0, 1);
		int pm = per_mille(value, capacity);

		canvas_put(c, r.x + x, r.y, gradient(style, 0, pm, pm),
		    text_spark(value, top));
	}
	for (int x = 0; x < r.w && r.h > 1; x++) {
		int64_t left = value_at(h, r.w, x, 0, 2);
		int64_t right = value_at(h, r.w, x, 1, 2);
		int64_t most = left > right ? left : right;

		for (int i = 0; i * DOTS_HIGH < steps(most, top, dots); i++) {
			unsigned shade = gradient(style, top_pm * i / r.h,
			    top_pm * (i + 1) / r.h, per_mille(most, capacity));

			canvas_put(c, r.x + x, r.y + r.h - 1 - i, shade,
			    braille(steps(left, top, dots),
				steps(right, top, dots), i));
		}
	}
}
