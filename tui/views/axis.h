#ifndef TUI_VIEWS_AXIS_H
#define TUI_VIEWS_AXIS_H

#include "tui/call/track.h"
#include "tui/views/listview.h"

/* The time axis of a list whose rows have tracks. It has a slot for each of the
 * last 24 hours, then for days, weeks and months, like a retention. Slot 0 is
 * the present hour, at the right end. The last slot has all that is older. */

enum {
	AXIS_HOURS = 24,
	AXIS_DAYS = 7,
	AXIS_WEEKS = 4,
	AXIS_MONTHS = 5,
	AXIS_SLOTS = AXIS_HOURS + AXIS_DAYS + AXIS_WEEKS + AXIS_MONTHS,
	AXIS_ZONES = 4,
	/* With a rule between the zones, and a blank at either end. */
	AXIS_LEAST_W = AXIS_SLOTS + AXIS_ZONES + 1,
	AXIS_TEXT = 64,
};

struct axis {
	int x, end; /* its first column, and the one behind its last */
	struct {
		int x, w;
	} slots[AXIS_SLOTS];
	int rules[AXIS_ZONES - 1]; /* their columns; -1: there is no room */
	int64_t now_ms, ahead_ms;  /* the latter: local time, of UTC */
};

/* Beside the list's columns, to the right end of its rows. */
void axis_make(struct axis *a, const struct listview_layout *l, int64_t now_ms);
/* An unknown time is in the last slot. */
int axis_slot(const struct axis *a, int64_t ms);
/* The columns of a slot that its bar takes. */
int axis_bar_width(const struct axis *a, int slot);
int axis_column(const struct axis *a, const struct track_point *p);
/* "14:00", "3d", "2w", "6mo". Returns out. */
const char *axis_label(char out[AXIS_TEXT], const struct axis *a, int slot);
/* "today 14:00", "yesterday 02:30", "2026-11-20 02:30". Returns out. */
const char *axis_when(char out[AXIS_TEXT], int64_t ms, int64_t now_ms);

/* The point that the operator chose. In another track, or once that point is
 * gone, it is the last one up to its time. NULL if the track has none. */
const struct track_point *
axis_chosen(const struct track *t, const struct liststate *s);
/* Choosing the newest point chooses whichever is the newest. */
void axis_choose(struct liststate *s, const struct track *t,
    const struct track_point *p);
/* What the row stands for: its chosen point if that is a backup, else its VM.
 */
struct subject
axis_subject(const struct listing_row *row, const struct liststate *s);

/* --- axis_draw.c --- */

/* Divides the body between the rows and what is below them. */
void axis_lay_out(struct listview_layout *l, const struct listview *v,
    struct rect body);
/* The line of a row that has its cells and its points. */
int axis_baseline(int row_h);
/* The labels among the titles, and the tracks beside the rows' cells. */
void axis_draw(struct canvas *c, int titles_y, const struct listview *v,
    const struct listview_layout *l);
/* As much of the legend as fits. */
void axis_draw_legend(struct canvas *c, struct rect r);

/* --- axis_detail.c --- */

/* The chosen point and the VM's schedule, in words. */
void
axis_draw_detail(struct canvas *c, struct rect r, const struct listview *v);

#endif
