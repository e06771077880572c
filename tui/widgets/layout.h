#ifndef TUI_LAYOUT_H
#define TUI_LAYOUT_H

#include <stdbool.h>

#include "tui/term/canvas.h"
#include "tui/views/ui.h"

/* Where everything is on a screen. Drawing, scrolling and the mouse all ask
 * here, so that none of them can disagree. */

/* Screens smaller than this get a message instead. */
enum { SCREEN_MIN_W = 40, SCREEN_MIN_H = 8 };

/* What is not there has neither width nor height. Nothing overlaps. */
struct layout {
	bool small;           /* only that message is shown */
	struct rect header, tabs;
	struct rect main;     /* all from there to the status line; menus are
	                       * in it */
	struct rect story;    /* home: an incident or a running plan */
	struct rect tiles;    /* home: the hosts, */
	int across, tile_h;   /* so many in a line, and so high each */
	struct rect meters;   /* or a line for each, beside the tree */
	bool side_due;        /* a wider screen would have them there */
	struct rect head;     /* of a list or the forecast */
	struct rect titles;   /* of the columns, or of a view that is text */
	struct rect body;     /* its rows; below the titles, as wide */
	struct rect graphs;   /* home: of the selected row */
	struct rect details;  /* pane, with its frame */
	struct rect events;   /* likewise */
	struct rect guide, status, keys;
};

void layout_make(struct layout *l, const struct ui *ui, int w, int h);
/* Home's, also while another view hides it. */
void layout_home(struct layout *l, const struct ui *ui, int w, int h);

struct rect layout_tile(const struct layout *l, int host);
/* Whether so many rows leave room for a line of tiles. */
bool layout_is_roomy(size_t rows, int h);
/* Whether a list shows its inner rows until the operator folds them. */
bool layout_unfolds(const struct listing *t, const struct ui *ui);
/* The most lines that home gives to its story. */
int layout_story_lines(int h);

/* The least size of screen for the panes. */
enum {
	LAYOUT_EVENTS_H = 15,  /* lines */
	LAYOUT_BESIDE_W = 140, /* columns, for details beside the list */
	LAYOUT_BELOW_H = 30,   /* lines, for details below it */
};

/* The columns that the side pane leaves the tree at least. */
enum { LAYOUT_TREE_W = 84 };

/* Whether a screen of that size has room for the pane at all. */
bool layout_details_fit(int w, int h);
bool layout_events_fit(int h);

bool rect_has(struct rect r, int x, int y);

#endif
