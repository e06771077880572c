/* The key bar: the keys of this moment, as far as there is room. Help and the way
 * out have the right end. */
#include "core/base/utf8.h"
#include "tui/term/input.h"
#include "tui/views/offers.h"
#include "tui/views/view.h"

struct bar {
	struct offers offers;
	int x[OFFERS_MAX], w[OFFERS_MAX]; /* w 0: it has no room */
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

static void
make(struct bar *bar, const struct frame *f, struct rect r)
{
	const struct offer *v = bar->offers.v;
	int room = r.w, left = r.x, right = r.x + r.w;

	*bar = (struct bar){ .offers.n = 0 };
	offers_collect(&bar->offers, f);
	for (int need = OFFER_WAY_OUT; need >= OFFER_OPTIONAL; need--)
		for (size_t i = 0; i < bar->offers.n; i++) {
			if ((int)v[i].need != need)
				continue;
			room -= width(&v[i]);
			bar->w[i] = room >= 0 ? width(&v[i]) : 0;
			if (need >= OFFER_HELP)
				bar->x[i] = right -= bar->w[i];
		}
	for (size_t i = 0; i < bar->offers.n; i++)
		if (v[i].need < OFFER_HELP) {
			bar->x[i] = left;
			left += bar->w[i];
		}
}

void
keybar_draw(struct canvas *c, struct rect r, const struct frame *f)
{
	struct bar bar;
	char name[16];

	make(&bar, f, r);
	canvas_fill(c, r, STYLE_KEY_LABEL, ' ');
	for (size_t i = 0; i < bar.offers.n; i++) {
		if (bar.w[i] == 0)
			continue;
		input_key_name(name, bar.offers.v[i].key);
		canvas_text(c, bar.x[i] + 1, r.y, bar.w[i], STYLE_KEY, name);
		canvas_right(c, bar.x[i], r.y, bar.w[i] - 1, STYLE_KEY_LABEL,
		    bar.offers.v[i].label);
	}
}

uint32_t
keybar_at(struct rect r, const struct frame *f, int x)
{
	struct bar bar;

	make(&bar, f, r);
	for (size_t i = 0; i < bar.offers.n; i++)
		if (x >= bar.x[i] && x < bar.x[i] + bar.w[i])
			return bar.offers.v[i].key;
	return KEYC_NONE;
}
