/* The key bar: the keys of this moment, as far as there is room. Help and the way
 * out have the right end. */
#include "core/base/utf8.h"
#include "tui/term/input.h"
#include "tui/views/offers.h"
#include "tui/views/view.h"

struct bar {
	struct offers offers;
	struct rect at[OFFERS_MAX]; /* w 0: it has no room */
};

/* With a blank on either side. */
static int
width(const struct offer *o)
{
	char name[16];

	input_key_name(name, o->key);
	return 1 + utf8_columns(name) +
	    (o->label[0] != '\0' ? utf8_columns(o->label) + 2 : 0);
}

/* The offers from `first` on share the last line. */
static void
fill_last_line(struct bar *bar, size_t first, struct rect r)
{
	const struct offer *v = bar->offers.v;
	int room = r.w, left = r.x, right = r.x + r.w;

	for (int need = OFFER_WAY_OUT; need >= OFFER_OPTIONAL; need--)
		for (size_t i = first; i < bar->offers.n; i++) {
			if ((int)v[i].need != need)
				continue;
			room -= width(&v[i]);
			bar->at[i] = (struct rect){ 0, r.y + r.h - 1,
				room >= 0 ? width(&v[i]) : 0, 1 };
			if (need >= OFFER_HELP)
				bar->at[i].x = right -= bar->at[i].w;
		}
	for (size_t i = first; i < bar->offers.n; i++)
		if (v[i].need < OFFER_HELP) {
			bar->at[i].x = left;
			left += bar->at[i].w;
		}
}

static void
make(struct bar *bar, const struct frame *f, struct rect r)
{
	const struct offer *v = bar->offers.v;
	size_t i = 0;

	*bar = (struct bar){ .offers.n = 0 };
	offers_collect(&bar->offers, f);
	for (int x = 0; r.h > 1 && i < bar->offers.n && v[i].need < OFFER_HELP &&
	    x + width(&v[i]) <= r.w; x += bar->at[i++].w)
		bar->at[i] = (struct rect){ r.x + x, r.y, width(&v[i]), 1 };
	fill_last_line(bar, i, r);
}

void
keybar_draw(struct canvas *c, struct rect r, const struct frame *f)
{
	struct bar bar;
	char name[16];

	make(&bar, f, r);
	canvas_fill(c, r, STYLE_KEY_LABEL, ' ');
	for (size_t i = 0; i < bar.offers.n; i++) {
		struct rect at = bar.at[i];

		if (at.w == 0)
			continue;
		input_key_name(name, bar.offers.v[i].key);
		canvas_text(c, at.x + 1, at.y, at.w, STYLE_KEY, name);
		canvas_right(c, at.x, at.y, at.w - 1, STYLE_KEY_LABEL,
		    bar.offers.v[i].label);
	}
}

uint32_t
keybar_at(struct rect r, const struct frame *f, int x, int y)
{
	struct bar bar;

	make(&bar, f, r);
	for (size_t i = 0; i < bar.offers.n; i++)
		if (rect_has(bar.at[i], x, y))
			return bar.offers.v[i].key;
	return KEYC_NONE;
}
