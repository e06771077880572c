#ifndef TUI_VIEWS_PALETTE_SEARCH_H
#define TUI_VIEWS_PALETTE_SEARCH_H

#include "tui/views/palette.h"

/* How a text finds its entry, from the best way to the worst. */
enum palette_way {
	FOUND_BY_CALLING, /* people call this very action so */
	FOUND_BY_NAME,    /* its title or its form */
	FOUND_BY_WORDS,   /* each of them has to do with it */
	FOUND_BY_HELP,
};

/* Lets the text, which may be NULL, find the entry. Commas separate callings.
 */
void palette_search_by(struct palette *p, struct palette_entry *e,
    enum palette_way way, const char *text);
/* Makes the hits for a typed text. Without one, they are the row's entries. */
void palette_search(struct palette *p, const char *typed);

#endif
