#ifndef TUI_CALL_WAY_OUT_H
#define TUI_CALL_WAY_OUT_H

#include "tui/call/noun.h"

/* The remedy that a refusal names. It is read from the sentence, as the
 * operator reads it, so it is only ever offered: it gets its own preview and
 * question. */

struct way_out {
	enum way_out_kind {
		WAY_OUT_NONE,
		WAY_OUT_OPTION,  /* the same command, with this flag */
		WAY_OUT_FIRST,   /* this command, then the refused one again */
		WAY_OUT_INSTEAD, /* this command alone */
		WAY_OUT_DRAFT,   /* the same, but it has a word such as HOST */
	} kind;
	char text[sizeof((struct err *)NULL)->msg]; /* without "xendeck " */
};

/* Finds the first remedy in the first line of the text. refused may be NULL. */
void way_out_find(struct way_out *out, const char *text,
    const struct verb *refused, const struct noun *const *nouns);

#endif
