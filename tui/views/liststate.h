#ifndef TUI_VIEWS_LISTSTATE_H
#define TUI_VIEWS_LISTSTATE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* What the operator has done to a list or a long text. All zeroes: nothing. */

enum { LISTSTATE_SEARCH = 80, LISTSTATE_TOGGLED = 64 };

enum liststate_fold { FOLD_AS_LISTED, FOLD_ALL, FOLD_NONE };

struct liststate {
	uint64_t sel; /* the selected row's id; 0: whichever row is at `at` */
	size_t at;  /* its place in the list; in a text, the line found last */
	size_t top; /* the first row on the screen, while `at` was true */
	char search[LISTSTATE_SEARCH];
	size_t sort; /* 1 + the table's column; 0: the table's own order */
	bool invert;
	enum liststate_fold fold;
	uint64_t
	    toggled[LISTSTATE_TOGGLED]; /* groups that differ from `fold` */
	size_t ntoggled;
	/* On a time axis: the chosen point, or 0 for the newest; and its time.
	 */
	uint64_t point;
	int64_t point_ms;
};

#endif
