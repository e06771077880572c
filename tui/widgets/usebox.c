/* Chooses, places and draws the boxes of the tab Load. */
#include "tui/widgets/usebox.h"

#include <stdio.h>

#include "core/base/utf8.h"
#include "tui/widgets/box.h"
#include "tui/widgets/meter.h"

enum {
	LEAST_W = 30,
	GOOD_W = 38,
	LEAST_H = 4,
	GOOD_H = 5,
	MOST_H = USEBOX_USERS + 2,
	FIGURE_W = 5,
	NAME_W = 8,
};

static int
least(int a, int b)
{
	return a < b ? a : b;
}

/* An even number keeps a host beside its pool. */
static int
count_across(const struct listing *t, int w)
{
	int fit = w >= 4 * GOOD_W ? w / GOOD_W : w >= 2 * LEAST_W ? 2 : 1;

	return least(fit > 2 ? fit - fit % 2 : fit, (int)t->nboxes);
}

static int
count_down(const struct listing *t, int w, int lines)
{
	int across = count_across(t, w);

	return least(((int)t->nboxes + across - 1) / across,
	    lines > GOOD_H ? lines / GOOD_H : 1);
}

/* A line for each user of the fullest box, one for who waits, and the edges. */
static int
useful_height(const struct listing *t)
{
	int h = GOOD_H;

	for (size_t i = 0; i < t->nboxes; i++)
		if (h < (int)t->boxes[i].nusers + 3)
			h = (int)t->boxes[i].nusers + 3;
	return least(h, MOST_H);
}

int
usebox_height(const struct listing *t, int w, int lines)
{
	int room = lines < 3 * GOOD_H ? lines / 2 : lines * 3 / 5, down;

	if (t->nboxes == 0 || room < LEAST_H)
		return 0;
	down = count_down(t, w, room);
	return down * least(room / down, useful_height(t));
}

/* --- One box --- */

static void
draw_users(struct canvas *c, struct rect in, const struct usebox *b)
{
	const int n = least((int)b->nusers, in.h);
	int name_w = NAME_W;

	for (int i = 0; i < n; i++)
		if (name_w < utf8_columns(b->users[i].name))
			name_w = utf8_columns(b->users[i].name);
	name_w = least(name_w, in.w * 3 / 5);
	for (int i = 0; i < n; i++) {
		const struct usebox_user *u = &b->users[i];
		enum style style = u->is_culprit ? STYLE_WARN : STYLE_NORMAL;
		char figure[16];

		snprintf(figure, sizeof figure, "%d%%", (u->share_pm + 5) / 10);
		canvas_text(c, in.x, in.y + i, name_w, style, u->name);
		/* A large share of a quiet pool is no reason to warn. */
		meter_bar(c,
		    (struct rect){ in.x + name_w + 1, in.y + i,
			in.w - name_w - 1 - FIGURE_W, 1 },
		    u->is_culprit ? STYLE_WARN : style_shade(b->style, 2),
		    u->share_pm, 1000);
		canvas_right(c, in.x, in.y + i, in.w, style, figure);
	}
}

static void
draw_box(struct canvas *c, struct rect r, const struct usebox *b,
    bool is_selected)
{
	const bool warns = b->waiting != NULL;
	const enum style calm = is_selected ? STYLE_BOX : STYLE_RULE;
	const struct box box = { b->title, b->figure,
		warns ? STYLE_WARN : b->style, warns ? STYLE_WARN : calm };
	const struct rect edge = box_draw(c, r, &box);
	struct rect in = box_inside(r);

	if (b->note != NULL)
		box_note(c, edge, STYLE_FAINT, b->note);
	if (warns)
		canvas_text(c, in.x, in.y + --in.h, in.w, STYLE_WARN,
		    b->waiting);
	if (b->nusers == 0)
		canvas_text(c, in.x, in.y, in.w, STYLE_FAINT, b->empty);
	draw_users(c, in, b);
}

/* --- All of them --- */

static bool
is_of(const struct listing_row *row, size_t box)
{
	return row != NULL &&
	    (row->boxes[0] == box + 1 || row->boxes[1] == box + 1);
}

enum rank { RANK_SELECTED, RANK_WAITED_FOR, RANK_OTHER, RANKS };

static enum rank
rank_of(const struct listing *t, const struct listing_row *selected, size_t box)
{
	if (is_of(selected, box))
		return RANK_SELECTED;
	return t->boxes[box].waiting != NULL ? RANK_WAITED_FOR : RANK_OTHER;
}

void
usebox_draw(struct canvas *c, struct rect r, const struct listing *t,
    const struct listing_row *selected)
{
	const int across = count_across(t, r.w), down = count_down(t, r.w, r.h);
	const int most = across * down;
	const bool all_fit = t->nboxes <= (size_t)most;
	char more[48];
	int n = 0;

	for (enum rank rank = 0; rank < RANKS; rank++)
		for (size_t i = 0; i < t->nboxes && n < most; i++)
			if (rank ==
			    (all_fit ? RANK_OTHER : rank_of(t, selected, i)))
				draw_box(c,
				    box_place(r, across, r.h / down, n++),
				    &t->boxes[i], is_of(selected, i));
	snprintf(more, sizeof more, " %zu more ", t->nboxes - (size_t)n);
	if (!all_fit)
		canvas_right(c, r.x, r.y + r.h / down * down - 1, r.w - 1,
		    STYLE_FAINT, more);
}
