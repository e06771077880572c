#ifndef TUI_WIDGETS_FOUND_H
#define TUI_WIDGETS_FOUND_H

#include "tui/term/canvas.h"

/* Finds words in what has been drawn. The case of ASCII letters is ignored. */

/* Whether the line has all of the words; false if there are none. */
bool found_in_line(const struct canvas *c, int y, const char *words);
/* Gives each of the words STYLE_MATCH, wherever it is in r. */
void found_mark(struct canvas *c, struct rect r, const char *words);

#endif
