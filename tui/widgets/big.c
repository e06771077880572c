/* A small font of blocks. Lower case is shown as upper case. */
#include "tui/widgets/big.h"

#include <stddef.h>
#include <stdint.h>
#include <string.h>

enum { DOTS = 7 }; /* from top to bottom */

static const struct letter {
	char c;
	uint8_t w;
	uint8_t row[DOTS]; /* the leftmost block is bit w - 1 */
} font[] = {
	{ '0', 4, { 6, 9, 9, 9, 9, 9, 6 } },
	{ '1', 3, { 2, 6, 2, 2, 2, 2, 7 } },
	{ '2', 5, { 14, 17, 1, 6, 8, 16, 31 } },
	{ '3', 5, { 30, 1, 1, 14, 1, 1, 30 } },
	{ '4', 5, { 17, 17, 17, 31, 1, 1, 1 } },
	{ '5', 5, { 31, 16, 30, 1, 1, 17, 14 } },
	{ '6', 5, { 14, 16, 16, 30, 17, 17, 14 } },
	{ '7', 5, { 31, 1, 2, 4, 4, 4, 4 } },
	{ '8', 5, { 14, 17, 17, 14, 17, 17, 14 } },
	{ '9', 5, { 14, 17, 17, 15, 1, 1, 14 } },
	{ 'A', 5, { 14, 17, 17, 31, 17, 17, 17 } },
	{ 'B', 5, { 30, 17, 17, 30, 17, 17, 30 } },
	{ 'C', 5, { 14, 17, 16, 16, 16, 17, 14 } },
	{ 'D', 5, { 30, 17, 17, 17, 17, 17, 30 } },
	{ 'E', 4, { 15, 8, 8, 14, 8, 8, 15 } },
	{ 'F', 4, { 15, 8, 8, 14, 8, 8, 8 } },
	{ 'G', 5, { 14, 16, 16, 19, 17, 17, 14 } },
	{ 'H', 5, { 17, 17, 17, 31, 17, 17, 17 } },
	{ 'I', 3, { 7, 2, 2, 2, 2, 2, 7 } },
	{ 'J', 4, { 1, 1, 1, 1, 1, 9, 6 } },
	{ 'K', 5, { 17, 18, 20, 24, 20, 18, 17 } },
	{ 'L', 4, { 8, 8, 8, 8, 8, 8, 15 } },
	{ 'M', 5, { 17, 27, 21, 21, 17, 17, 17 } },
	{ 'N', 5, { 17, 25, 25, 21, 19, 19, 17 } },
	{ 'O', 5, { 14, 17, 17, 17, 17, 17, 14 } },
	{ 'P', 5, { 30, 17, 17, 30, 16, 16, 16 } },
	{ 'Q', 5, { 14, 17, 17, 17, 21, 18, 13 } },
	{ 'R', 5, { 30, 17, 17, 30, 18, 17, 17 } },
	{ 'S', 5, { 15, 16, 16, 14, 1, 1, 30 } },
	{ 'T', 5, { 31, 4, 4, 4, 4, 4, 4 } },
	{ 'U', 5, { 17, 17, 17, 17, 17, 17, 14 } },
	{ 'V', 5, { 17, 17, 17, 17, 10, 10, 4 } },
	{ 'W', 5, { 17, 17, 17, 21, 21, 27, 17 } },
	{ 'X', 5, { 17, 17, 10, 4, 10, 17, 17 } },
	{ 'Y', 5, { 17, 17, 10, 4, 4, 4, 4 } },
	{ 'Z', 5, { 31, 1, 2, 4, 8, 16, 31 } },
	{ ' ', 3, { 0, 0, 0, 0, 0, 0, 0 } },
	{ ':', 1, { 0, 0, 1, 0, 0, 1, 0 } },
	{ '/', 3, { 1, 1, 2, 2, 2, 4, 4 } },
	{ '?', 5, { 14, 17, 1, 6, 4, 0, 4 } },
	{ '!', 1, { 1, 1, 1, 1, 1, 0, 1 } },
	{ '.', 1, { 0, 0, 0, 0, 0, 0, 1 } },
	{ ',', 2, { 0, 0, 0, 0, 0, 1, 2 } },
	{ '-', 3, { 0, 0, 0, 7, 0, 0, 0 } },
	{ '%', 5, { 25, 25, 2, 4, 8, 19, 19 } },
	{ '+', 3, { 0, 0, 2, 7, 2, 0, 0 } },
	{ '_', 4, { 0, 0, 0, 0, 0, 0, 15 } },
};

static const struct letter *
find(char c)
{
	if (c >= 'a' && c <= 'z')
		c = (char)(c - 'a' + 'A');
	for (size_t i = 0; i < sizeof font / sizeof font[0]; i++)
		if (font[i].c == c)
			return &font[i];
	return NULL;
}

static bool
big_can(const char *text)
{
	for (; *text != '\0'; text++)
		if (find(*text) == NULL)
			return false;
	return true;
}

int
big_width(const char *text, int scale)
{
	int w = 0;

	for (; *text != '\0'; text++) {
		const struct letter *l = find(*text);

		w += l != NULL ? l->w + 1 : 0;
	}
	return w > 0 ? scale * (w - 1) : 0;
}

int
big_height(int scale)
{
	return (DOTS * scale + 1) / 2;
}

/* half: counts half lines; an odd scale leaves the first one blank. */
static bool
is_set(const struct letter *l, int scale, int column, int half)
{
	half -= scale % 2;
	return half >= 0 &&
	    (l->row[half / scale] >> (l->w - 1 - column / scale) & 1) != 0;
}

static void
draw_letter(struct canvas *c, int x, int y, int scale, unsigned style,
    const struct letter *l)
{
	static const uint32_t blocks[2][2] = { { ' ', 0x2584 },
		{ 0x2580, 0x2588 } };

	for (int r = 0; r < big_height(scale); r++)
		for (int k = 0; k < l->w * scale; k++)
			canvas_put(c, x + k, y + r, style,
			    blocks[is_set(l, scale, k, 2 * r)]
			    [is_set(l, scale, k, 2 * r + 1)]);
}

int
big_scale(const char *text, int w, int h)
{
	int scale = 0;

	while (big_height(scale + 1) <= h && big_width(text, scale + 1) <= w)
		scale++;
	return big_can(text) ? scale : 0;
}

int
big_text(struct canvas *c, int x, int y, int scale, unsigned style,
    const char *text)
{
	int start = x;

	for (; *text != '\0'; text++) {
		const struct letter *l = find(*text);

		if (l == NULL)
			continue;
		draw_letter(c, x, y, scale, style, l);
		x += scale * (l->w + 1);
	}
	return x > start ? x - start - scale : 0;
}
