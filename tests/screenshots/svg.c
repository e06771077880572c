/* Draws a canvas as SVG. Blocks, frames and Braille dots are shapes, as in a
 * good terminal, so that they join whatever font the viewer has. */
#include "tests/screenshots/svg.h"

enum { CELL_W = 9, CELL_H = 18, BASELINE = 14, MARGIN = 8 };

struct ink {
	unsigned fg, bg; /* 0xRRGGBB */
	unsigned attr;
};

/* xterm's palette. */
static unsigned
rgb(int colour)
{
	static const unsigned first[] = { 0x000000, 0xcd0000, 0x00cd00,
		0xcdcd00, 0x0000ee, 0xcd00cd, 0x00cdcd, 0xe5e5e5 };
	static const unsigned step[] = { 0, 95, 135, 175, 215, 255 };
	int cube = colour - 16;

	if (colour < 16)
		return first[colour % 8];
	if (colour >= 232)
		return 0x010101u * (unsigned)(8 + 10 * (colour - 232));
	return step[cube / 36] << 16 | step[cube / 6 % 6] << 8 | step[cube % 6];
}

static struct ink
ink_of(const struct theme *t, unsigned style)
{
	struct look l = style_look(t, style);
	bool light = t->background == BACKGROUND_LIGHT;
	unsigned fg = light ? 0x202020 : 0xd8d8d8;
	unsigned bg = light ? 0xffffff : 0x141416;

	if (l.fg >= 0)
		fg = rgb(l.fg);
	if (l.bg >= 0)
		bg = rgb(l.bg);
	if (l.attr & ATTR_DIM)
		fg = (fg >> 1 & 0x7f7f7f) + (bg >> 1 & 0x7f7f7f);
	if (l.attr & ATTR_REVERSE)
		return (struct ink){ bg, fg, l.attr };
	return (struct ink){ fg, bg, l.attr };
}

enum { SHAPE_RECTS = 8 };

static int
braille(struct rect out[SHAPE_RECTS], uint32_t cp)
{
	static const int column[] = { 0, 0, 0, 1, 1, 1, 0, 1 };
	static const int top[] = { 1, 5, 10, 1, 5, 10, 14, 14 };
	int n = 0;

	for (int dot = 0; dot < 8; dot++)
		if (cp & 1u << dot)
			out[n++] = (struct rect){ 1 + 4 * column[dot], top[dot],
				2, 2 };
	return n;
}

/* The rectangles that make up a character; 0 if the font draws it. */
static int
shape(struct rect out[SHAPE_RECTS], uint32_t cp)
{
	static const struct {
		uint32_t cp;
		struct rect r;
	} parts[] = {
		{ 0x2500, { 0, 9, 9, 1 } },
		{ 0x2502, { 4, 0, 1, 18 } },
		{ 0x250c, { 4, 9, 5, 1 } },
		{ 0x250c, { 4, 9, 1, 9 } },
		{ 0x2510, { 0, 9, 5, 1 } },
		{ 0x2510, { 4, 9, 1, 9 } },
		{ 0x2514, { 4, 9, 5, 1 } },
		{ 0x2514, { 4, 0, 1, 9 } },
		{ 0x2518, { 0, 9, 5, 1 } },
		{ 0x2518, { 4, 0, 1, 9 } },
		{ 0x2580, { 0, 0, 9, 9 } },
		{ 0x25a0, { 0, 5, 8, 9 } },
	};
	int n = 0;

	if (cp >> 8 == 0x28)
		return braille(out, cp);
	if (cp > 0x2580 && cp <= 0x2588) {
		int h = (int)(cp - 0x2580) * CELL_H / 8;

		out[n++] = (struct rect){ 0, CELL_H - h, CELL_W, h };
	}
	if (cp > 0x2588 && cp < 0x2590)
		out[n++] = (struct rect){ 0, 0, (int)(0x2590 - cp), CELL_H };
	for (size_t i = 0; i < sizeof parts / sizeof parts[0]; i++)
		if (parts[i].cp == cp)
			out[n++] = parts[i].r;
	return n;
}

static bool
is_letter(const struct cell *cell)
{
	struct rect unused[SHAPE_RECTS];

	return cell->cp[0] != ' ' && shape(unused, cell->cp[0]) == 0;
}

static void
put_shapes(FILE *out, const struct canvas *c, struct rect run, struct ink ink)
{
	bool any = false;

	for (int x = run.x; x < run.x + run.w; x++) {
		struct rect r[SHAPE_RECTS + 1];
		int n = shape(r, canvas_at(c, x, run.y)->cp[0]);

		if (ink.attr & ATTR_UNDERLINE)
			r[n++] = (struct rect){ 0, CELL_H - 2, CELL_W, 1 };
		if (n > 0 && !any)
			fprintf(out, "<path fill=\"#%06x\" d=\"", ink.fg);
		any |= n > 0;
		for (int i = 0; i < n; i++)
			fprintf(out, "M%d %dh%dv%dh-%dz", x * CELL_W + r[i].x,
			    run.y * CELL_H + r[i].y, r[i].w, r[i].h, r[i].w);
	}
	if (any)
		fputs("\"/>\n", out);
}

static void
put_letter(FILE *out, uint32_t cp)
{
	if (cp == '<' || cp == '>' || cp == '&' || cp > '~')
		fprintf(out, "&#%u;", cp);
	else if (cp != 0)
		fputc((int)cp, out);
}

/* Each word has its own position, so another font cannot shift the columns. */
static void
put_words(FILE *out, const struct canvas *c, struct rect run, struct ink ink)
{
	int end = run.x + run.w;

	for (int x = run.x; x < end; x++) {
		if (!is_letter(canvas_at(c, x, run.y)))
			continue;
		fprintf(out, "<text x=\"%d\" y=\"%d\" fill=\"#%06x\"%s>",
		    x * CELL_W, run.y * CELL_H + BASELINE, ink.fg,
		    ink.attr & ATTR_BOLD ? " font-weight=\"bold\"" : "");
		for (; x < end && is_letter(canvas_at(c, x, run.y)); x++)
			put_letter(out, canvas_at(c, x, run.y)->cp[0]);
		fputs("</text>\n", out);
	}
}

static void
put_line(FILE *out, const struct canvas *c, const struct theme *t, int y)
{
	for (struct rect run = { 0, y, 0, 1 }; run.x < c->w; run.x += run.w) {
		unsigned style = canvas_at(c, run.x, y)->style;
		struct ink ink = ink_of(t, style);

		run.w = 1;
		while (run.x + run.w < c->w &&
		    canvas_at(c, run.x + run.w, y)->style == style)
			run.w++;
		if (ink.bg != ink_of(t, STYLE_NORMAL).bg)
			fprintf(out,
			    "<rect x=\"%d\" y=\"%d\" width=\"%d\" "
			    "height=\"%d\" fill=\"#%06x\"/>\n",
			    run.x * CELL_W, y * CELL_H, run.w * CELL_W, CELL_H,
			    ink.bg);
		put_shapes(out, c, run, ink);
		put_words(out, c, run, ink);
	}
}

void
svg_write(FILE *out, const struct canvas *c, const struct theme *t)
{
	int w = c->w * CELL_W + 2 * MARGIN, h = c->h * CELL_H + 2 * MARGIN;

	fprintf(out,
	    "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"%d\" "
	    "height=\"%d\" viewBox=\"0 0 %d %d\" font-size=\"14.95\" "
	    "font-family=\"DejaVu Sans Mono,Menlo,monospace\">\n",
	    w, h, w, h);
	fprintf(out, "<rect width=\"%d\" height=\"%d\" fill=\"#%06x\"/>\n", w,
	    h, ink_of(t, STYLE_NORMAL).bg);
	fprintf(out, "<g transform=\"translate(%d %d)\">\n", MARGIN, MARGIN);
	for (int y = 0; y < c->h; y++)
		put_line(out, c, t, y);
	fputs("</g>\n</svg>\n", out);
}
