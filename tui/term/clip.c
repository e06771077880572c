/* OSC 52. tmux takes it itself when its set-clipboard is on, and else lets it
 * through in an envelope when its allow-passthrough is: it gets both, since it
 * ignores what it does not want. GNU screen hands on what stands in a DCS, in
 * pieces of the length that it can keep. */
#include "tui/term/clip.h"

#include <stdlib.h>
#include <string.h>

#include <openssl/evp.h>

#include "core/base/mem.h"

static void
put_base64(struct buf *out, const char *s, size_t n)
{
	unsigned char *text = x_malloc((n + 2) / 3 * 4 + 1);

	EVP_EncodeBlock(text, (const unsigned char *)s, (int)n);
	buf_puts(out, (const char *)text);
	x_free(text);
}

static void
put_in_pieces(struct buf *out, const struct buf *seq)
{
	enum { PIECE = 250 };

	for (size_t i = 0; i < seq->len; i += PIECE) {
		buf_puts(out, "\033P");
		buf_add(out, seq->p + i,
		    seq->len - i < PIECE ? seq->len - i : PIECE);
		buf_puts(out, "\033\\");
	}
}

enum clip_around
clip_around(void)
{
	const char *type = getenv("TERM");

	if (getenv("TMUX") != NULL)
		return CLIP_TMUX;
	return getenv("STY") != NULL && type != NULL &&
	    strncmp(type, "screen", 6) == 0 ? CLIP_SCREEN : CLIP_PLAIN;
}

void
clip_sequence(struct buf *out, const char *text, enum clip_around around)
{
	size_t n = strlen(text);
	struct buf seq = BUF_INIT(2 * CLIP_MAX);

	if (n > CLIP_MAX)
		return;
	buf_puts(&seq, "\033]52;c;");
	put_base64(&seq, text, n);
	buf_puts(&seq, "\a");
	if (around == CLIP_SCREEN) {
		put_in_pieces(out, &seq);
	} else {
		buf_add(out, seq.p, seq.len);
	}
	if (around == CLIP_TMUX) {
		buf_puts(out, "\033Ptmux;\033");
		buf_add(out, seq.p, seq.len);
		buf_puts(out, "\033\\");
	}
	buf_free(&seq);
}
