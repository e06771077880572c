#ifndef TUI_CARDS_H
#define TUI_CARDS_H

#include "tui/widgets/doc.h"

/* Sections of a text in frames, side by side. In one column they stay plain. */

enum { CARDS_ACROSS = 2 };

struct cards {
	struct doc *page;
	int columns, n;
	struct doc row[CARDS_ACROSS]; /* n of them wait to be drawn */
};

/* plain: one column at any width. */
void cards_begin(struct cards *c, struct doc *page, bool plain);
/* Where the next section goes. It begins with its title, or stays empty. */
struct doc *cards_next(struct cards *c);
void cards_end(struct cards *c);

#endif
