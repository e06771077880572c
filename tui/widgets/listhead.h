#ifndef TUI_WIDGETS_LISTHEAD_H
#define TUI_WIDGETS_LISTHEAD_H

#include "tui/call/listing.h"
#include "tui/term/canvas.h"

/* The boxes above a list: one for each pool, or for each of its tallies. */

/* 0 unless all boxes fit into so many lines. */
int listhead_height(const struct listing *t, int w, int lines);
/* The selected row may be NULL. */
void listhead_draw(struct canvas *c, struct rect r, const struct listing *t,
    const struct listing_row *selected);

#endif
