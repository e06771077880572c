/* Searches a canvas, so that any view's text can be searched as it is shown. */
#include "tui/widgets/found.h"

#include <string.h>

#include "core/base/utf8.h"

static uint32_t
lower(uint32_t cp)
{
	return cp >= 'A' && cp <= 'Z' ? cp + ('a' - 'A') : cp;
}

/* The columns that the n bytes of the word take at x; 0 if it is not there. */
static int
width_at(const struct canvas *c, int x, int y, const char *word, size_t n)
{
	size_t step;
	uint32_t cp;
	int w = 0;

	for (; (step = utf8_decode(&cp, word, n)) != 0;
	     word += step, n -= step) {
		const struct cell *cell = canvas_at(c, x + w, y);

		if (utf8_width(cp) == 0) /* it hangs on the cell before */
			continue;
		if (lower(cell->cp[0]) != lower(cp))
			return 0;
		w += cell->width;
	}
	return w;
}

/* Moves *words to its next word, and returns that word's length. */
static size_t
next_word(const char **words)
{
	*words += strspn(*words, " ");
	return strcspn(*words, " ");
}

bool
found_in_line(const struct canvas *c, int y, const char *words)
{
	bool any = false;

	for (size_t n; (n = next_word(&words)) > 0; words += n) {
		int x = 0;

		while (x < c->w && width_at(c, x, y, words, n) == 0)
			x++;
		if (x == c->w)
			return false;
		any = true;
	}
	return any;
}

void
found_mark(struct canvas *c, struct rect r, const char *words)
{
	for (size_t n; (n = next_word(&words)) > 0; words += n)
		for (int y = r.y; y < r.y + r.h; y++)
			for (int x = r.x; x < r.x + r.w; x++) {
				int w = width_at(c, x, y, words, n);

				canvas_restyle(c, (struct rect){ x, y, w, 1 },
				    STYLE_SELECTED, STYLE_MATCH);
			}
}
