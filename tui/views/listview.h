#ifndef TUI_VIEWS_LISTVIEW_H
#define TUI_VIEWS_LISTVIEW_H

#include "tui/call/listing.h"
#include "tui/views/view.h"

/* The one list of the console. Every tab but the tree, and every command's
 * table, is a struct listing that is searched, sorted, folded and drawn here.
 * Drawing, keys and the mouse each open it, so they cannot disagree. */

/* A row that is neither folded away nor left out by the search. */
struct listview_line {
	const struct listing_row *row;
	uint64_t group; /* the key of its group, for liststate.toggled */
	size_t members; /* of the group that it leads; else 0 */
	bool is_open;
	bool hides_alert; /* a member that is folded away stands out */
	bool matches;     /* else it only leads a member that does */
};

struct listview {
	const struct frame *f;
	const struct view *view;
	const struct liststate *state;
	const struct listing *table;
	struct listing own; /* the table, unless it is a command's */
	struct listview_line *v;
	size_t n, at; /* `at` is selected, if there is any line */
	size_t matches;
	size_t most_members; /* of a group; 0: the table has none */
	bool is_folded_away; /* the selection: its group stands for it */
	bool has_marks;
};

/* Whether the view is such a list. */
bool listview_is(enum view_id view);
/* Of the topmost view, which must be one. It borrows the frame. */
void listview_open(struct listview *v, const struct frame *f);
void listview_close(struct listview *v);
/* NULL if no row is shown. */
const struct listing_row *listview_selected(const struct listview *v);
/* Its id, or 0; it opens and closes the list. */
uint64_t listview_selected_id(const struct frame *f);
/* The VM of a row that Space marks, whose id is the VM's plus 1; or MODEL_NONE.
 */
uint32_t listview_markable(const struct listing *t, size_t row);
/* Whether the column is sorted with its highest value first. */
bool listview_descends(const struct listview *v);

/* --- listview_columns.c --- */

struct listview_columns {
	struct listview_column {
		size_t index; /* in the table */
		int x, w;
	} v[LISTING_COLUMNS];
	size_t n;
	int fold_x;  /* of a group's mark */
	int count_w; /* of its number of members, in the first column */
	int end_x;   /* behind the last column */
	bool is_meant[LISTING_COLUMNS]; /* for the screen, by the table's index
					 */
	bool is_cut;                    /* the table is wider than the screen */
};

/* Those of the rows inside a group, or of the others. */
void listview_columns(struct listview_columns *out, const struct listview *v,
    bool inner, int width);
/* Those that the line of titles has: the selected row's. */
void listview_titles(struct listview_columns *out, const struct listview *v,
    int width);

/* --- listview_draw.c --- */

/* The parts of the body, from the top. One that is not there has no height. */
struct listview_layout {
	struct rect rows, rule, chart, detail, note, place;
	struct listview_columns outer, inner;
	size_t top, end; /* the lines on the screen */
	bool wraps;      /* a row may take several lines of the screen */
	bool has_head;   /* boxes are above it */
	bool is_boxed;   /* the rule is the upper edge of a box */
	int row_h;       /* else each takes so many */
};

void listview_lay_out(struct listview_layout *out, const struct listview *v,
    const struct layout *screen);
/* The first of so many lines that the screen shows. */
size_t listview_first_line(const struct listview *v, size_t lines);
/* The line at that height of the screen; v->n if none is. */
size_t listview_line_at(const struct listview *v,
    const struct listview_layout *l, int y);
/* Returns false if the table has no rows: the view then says why. */
bool
listview_draw(struct canvas *c, const struct layout *l, const struct frame *f);

/* --- listview_detail.c --- */

/* What the selected row's line does not show of it. */
void listview_put_detail(struct doc *d, const struct listview *v,
    const struct listview_layout *l);

#endif
