#ifndef TUI_WIDGETS_BOX_H
#define TUI_WIDGETS_BOX_H

#include "tui/term/canvas.h"

/* The titled boxes of all screens, and a grid of them. */

/* Lower screens have no lines for a box around details. */
enum { BOX_FROM_H = 30 };

struct box {
	const char *title;
	const char *state; /* behind the title; or NULL */
	enum style state_style, edge;
};

/* Returns what the title leaves of the upper edge. */
struct rect box_draw(struct canvas *c, struct rect r, const struct box *b);
/* At the right end of that edge, if all of it fits. */
void box_note(struct canvas *c, struct rect edge, enum style style,
    const char *text);
struct rect box_inside(struct rect r);

/* Boxes of one size that share a width, filled line by line. */
struct box_grid {
	int across, down;
};

/* In as few lines as boxes of least_w allow, and those evenly full. */
struct box_grid box_grid_for(int boxes, int least_w, int w);
/* The place of box i, in lines that are h high. */
struct rect box_place(struct rect all, int across, int h, int i);

#endif
