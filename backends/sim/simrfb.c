/* See simrfb.h; numbers in parentheses are sections of RFC 6143. */
#include "backends/sim/simrfb.h"

#include <stdio.h>
#include <string.h>

enum step { GREET, VERSION, SECURITY, INIT, MESSAGES };

enum { VERSION_SIZE = 12, FORMAT_SIZE = 16, NO_SECURITY = 1 };

static uint32_t
number(const char *p, size_t n)
{
	uint32_t v = 0;

	for (size_t i = 0; i < n; i++)
		v = v << 8 | (unsigned char)p[i];
	return v;
}

static void
put(struct buf *out, uint32_t v, size_t n)
{
	while (n-- > 0) {
		unsigned char b = (unsigned char)(v >> 8 * n);

		buf_add(out, &b, 1);
	}
}

/* --- The picture ------------------------------------------------------------------- */

static const uint32_t ground = 0x204a87, band = 0x2e3436, white = 0xeeeeec;

static uint32_t
colour(const struct simrfb *r, int x, int y)
{
	enum { BAND = 24, BOX = 16, POINTER = 4 };
	unsigned i = (unsigned)(x / BOX) % SIMRFB_KEYS;

	if (x >= r->x - POINTER && x <= r->x + POINTER &&
	    y >= r->y - POINTER && y <= r->y + POINTER)
		return white;
	if (y < SIMRFB_H - BAND)
		return ground;
	if (x / BOX >= SIMRFB_KEYS || i >= r->nkeys || x % BOX < 2 ||
	    y < SIMRFB_H - BOX - 4 || y >= SIMRFB_H - 4)
		return band;
	return r->keys[i] * 2654435761U >> 8 | 0x404040;
}

static void
put_pixel(const struct simrfb *r, unsigned char *p, uint32_t rgb)
{
	uint32_t v = 0;

	for (int i = 0; i < 3; i++)
		v |= ((rgb >> (16 - 8 * i) & 0xff) * r->max[i] / 255) <<
		    r->shift[i];
	for (unsigned i = 0; i < r->bytes; i++)
		p[i] = (unsigned char)(v >> 8 * (r->big_endian ?
		    r->bytes - 1 - i : i));
}

/* FramebufferUpdate (7.6.1), the whole of it, raw. */
static void
put_picture(struct simrfb *r, struct buf *out)
{
	unsigned char line[SIMRFB_W * 4];

	put(out, 0, 2);
	put(out, 1, 2);
	put(out, 0, 4);
	put(out, SIMRFB_W, 2);
	put(out, SIMRFB_H, 2);
	put(out, 0, 4);
	for (int y = 0; y < SIMRFB_H; y++) {
		for (int x = 0; x < SIMRFB_W; x++)
			put_pixel(r, line + (unsigned)x * r->bytes,
			    colour(r, x, y));
		buf_add(out, line, SIMRFB_W * r->bytes);
	}
	r->wanted = r->changed = false;
}

/* PIXEL_FORMAT (7.4); colour maps are none of ours. */
static int
set_format(struct simrfb *r, const char *p)
{
	unsigned bits = number(p, 1);

	if ((bits != 8 && bits != 16 && bits != 32) || p[3] == 0)
		return -1;
	r->bytes = bits / 8;
	r->big_endian = p[2] != 0;
	for (int i = 0; i < 3; i++) {
		r->max[i] = number(p + 4 + 2 * i, 2);
		r->shift[i] = number(p + 10 + i, 1) & 31;
	}
	return 0;
}

/* --- Before there is one ----------------------------------------------------------- */

static int
take_version(struct simrfb *r, const char *p, struct buf *out)
{
	char text[VERSION_SIZE + 1];
	int minor;

	memcpy(text, p, VERSION_SIZE);
	text[VERSION_SIZE] = '\0';
	if (sscanf(text, "RFB 003.%3d", &minor) != 1 || minor < 3)
		return -1;
	r->minor = minor >= 8 ? 8 : minor == 7 ? 7 : 3;
	if (r->minor == 3) { /* it is told what it will be (7.1.2) */
		put(out, NO_SECURITY, 4);
		r->step = INIT;
	} else {
		put(out, 1, 1);
		put(out, NO_SECURITY, 1);
		r->step = SECURITY;
	}
	return 0;
}

/* ServerInit (7.3.2). */
static void
put_init(struct simrfb *r, struct buf *out)
{
	static const char format[FORMAT_SIZE] = { 32, 24, 0, 1, 0, (char)255,
		0, (char)255, 0, (char)255, 16, 8, 0 };

	set_format(r, format);
	put(out, SIMRFB_W, 2);
	put(out, SIMRFB_H, 2);
	buf_add(out, format, sizeof format);
	put(out, (uint32_t)strlen(r->name), 4);
	buf_puts(out, r->name);
	r->step = MESSAGES;
}

/* --- Messages (7.5) ------------------------------------------------------------------ */

enum { SET_FORMAT = 0, SET_ENCODINGS = 2, WANT_PICTURE = 3, KEY = 4,
	POINTER = 5, CUT_TEXT = 6 };

static void
take_key(struct simrfb *r, const char *p)
{
	if (p[1] == 0)
		return;
	if (r->nkeys == SIMRFB_KEYS)
		memmove(r->keys, r->keys + 1,
		    --r->nkeys * sizeof r->keys[0]);
	r->keys[r->nkeys++] = number(p + 4, 4);
	r->changed = true;
}

/* How many bytes it took; 0: it is not whole; -1: it is none. */
static int
take_message(struct simrfb *r, const char *p, size_t n)
{
	static const size_t sizes[] = { [SET_FORMAT] = 4 + FORMAT_SIZE,
		[SET_ENCODINGS] = 4, [WANT_PICTURE] = 10, [KEY] = 8,
		[POINTER] = 6, [CUT_TEXT] = 8 };
	unsigned kind = number(p, 1);

	if (kind >= sizeof sizes / sizeof sizes[0] || sizes[kind] == 0)
		return -1;
	if (n < sizes[kind])
		return 0;
	if (kind == SET_FORMAT && set_format(r, p + 4) != 0)
		return -1;
	if (kind == SET_ENCODINGS)
		r->skip = 4 * (uint64_t)number(p + 2, 2);
	else if (kind == CUT_TEXT)
		r->skip = number(p + 4, 4);
	else if (kind == KEY)
		take_key(r, p);
	if (kind == WANT_PICTURE) {
		r->wanted = true;
		r->changed |= p[1] == 0;
	}
	if (kind == POINTER) {
		r->x = (int)number(p + 2, 2);
		r->y = (int)number(p + 4, 2);
		r->changed = true;
	}
	return (int)sizes[kind];
}

/* The same, of whatever is due. */
static int
take(struct simrfb *r, const char *p, size_t n, struct buf *out)
{
	switch ((enum step)r->step) {
	case GREET:
		break;
	case VERSION:
		if (n < VERSION_SIZE)
			return 0;
		return take_version(r, p, out) == 0 ? VERSION_SIZE : -1;
	case SECURITY:
		if (p[0] != NO_SECURITY)
			return -1;
		if (r->minor == 8)
			put(out, 0, 4);
		r->step = INIT;
		return 1;
	case INIT:
		put_init(r, out);
		return 1;
	case MESSAGES:
		return take_message(r, p, n);
	}
	return 0;
}

int
simrfb_talk(struct simrfb *r, struct buf *in, struct buf *out)
{
	int used = 1;

	if (r->step == GREET) {
		buf_puts(out, "RFB 003.008\n");
		r->step = VERSION;
	}
	while (in->len > 0 && used > 0) {
		size_t skip = r->skip < in->len ? (size_t)r->skip : in->len;

		r->skip -= skip;
		buf_drop(in, skip);
		used = in->len > 0 ? take(r, in->p, in->len, out) : 0;
		if (used > 0)
			buf_drop(in, (size_t)used);
	}
	if (r->wanted && r->changed)
		put_picture(r, out);
	return used < 0 ? -1 : 0;
}

void
simrfb_init(struct simrfb *r, const char *name)
{
	*r = (struct simrfb){ .name = name, .step = GREET, .x = SIMRFB_W / 2,
		.y = SIMRFB_H / 2 };
}
