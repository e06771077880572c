/* Draws the account of space. Each part has a glyph of its own, so the bar
 * needs no colour. */
#include "tui/widgets/spacebar.h"

#include <stdio.h>
#include <string.h>

#include "core/base/units.h"

enum { DOT = 0xb7, WIDEST = 100, GAP = 2 };

static const struct look_of_part {
	uint32_t glyph;
	enum style style;
} looks[SPACE_PARTS] = {
	/* A full block would merge with its key in the next line. */
	[SPACE_VMS] = { 0x25a0, STYLE_DISK },
	[SPACE_REPLICAS] = { 0x2592, STYLE_CPU },
	[SPACE_SNAPSHOTS] = { 0x2591, STYLE_MEM },
	[SPACE_STORE] = { '=', STYLE_NET },
	[SPACE_ASIDE] = { 'x', STYLE_WARN },
	[SPACE_OTHER] = { '+', STYLE_FAINT },
};

/* Whatever is more than nothing gets a cell, as long as there is one. */
static void
put_bar(struct doc *d, const struct space *s)
{
	int w = d->c.w < WIDEST ? d->c.w : WIDEST, x = 0;
	double kb = 0;

	doc_need(d, 1);
	canvas_fill(&d->c, (struct rect){ 0, d->y, w, 1 }, STYLE_RULE, DOT);
	for (int i = 0; i < SPACE_PARTS && x < w; i++) {
		int end;

		if (s->kb[i] == 0)
			continue;
		kb += (double)s->kb[i];
		end = (int)(kb * w / (double)s->size_kb + 0.5);
		end = end > x ? end : x + 1;
		canvas_fill(&d->c, (struct rect){ x, d->y, end - x, 1 },
		    looks[i].style, looks[i].glyph);
		x = end;
	}
	d->y++;
}

static void
put_legend(struct doc *d, const struct space *s)
{
	int x = 0;

	for (int i = 0; i < SPACE_PARTS; i++) {
		char size[UNITS_TEXT], text[2 * UNITS_TEXT];
		int w;

		if (s->kb[i] == 0)
			continue;
		snprintf(text, sizeof text, " %s %s%s", space_part_names[i],
		    s->is_estimate[i] ? "~" : "", units_memory(size, s->kb[i]));
		w = 1 + (int)strlen(text);
		if (x > 0 && x + w > d->c.w) {
			d->y++;
			x = 0;
		}
		doc_need(d, 1);
		canvas_put(&d->c, x, d->y, looks[i].style, looks[i].glyph);
		canvas_text(&d->c, x + 1, d->y, d->c.w - x - 1, STYLE_NORMAL,
		    text);
		x += w + GAP;
	}
	d->y += x > 0;
}

void
spacebar_put(struct doc *d, const struct space *s)
{
	if (s->size_kb <= 0)
		return;
	if (!d->spoken)
		put_bar(d, s);
	put_legend(d, s);
}
