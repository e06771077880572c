#ifndef TUI_BIG_H
#define TUI_BIG_H

#include <stdbool.h>

#include "tui/term/canvas.h"

/* Letters and figures that are read from across a room: seven dots high. A dot
 * is `scale` columns wide and as many half lines high, and so square. */

/* The largest at which it fits; 0: none, or a character has no big form. */
int big_scale(const char *text, int w, int h);
int big_height(int scale);
int big_width(const char *text, int scale);
/* Returns the columns used. */
int big_text(struct canvas *c, int x, int y, int scale, unsigned style,
    const char *text);

#endif
