/* Fits a list's columns to the width of the screen. Empty columns are left out.
 * In a table that is too wide, wide ones shrink, and then the end is cut. */
#include <stdio.h>
#include <string.h>

#include "tui/views/axis.h"
#include "tui/views/listview.h"

enum {
	GAP = 2,
	INDENT = 2,
	METER_W = 11, /* the bar and a blank, */
	WIDE_METER_W = 25,
	WIDE_FROM = 110, /* on screens of so many columns */
	SHRINK_TO = 20,
	READABLE_W = 30,   /* of a sentence */
	STUMP_W = 6,       /* less of a cell says nothing */
	NAME_LEAST_W = 10, /* beside a time axis */
	NAME_MOST_W = 32,
};

static size_t
column_named(const struct listing *t, const char *name)
{
	size_t i = 0;

	while (strcmp(t->columns[i], name) != 0)
		i++;
	return i;
}

static const char *const *
names_of(const struct listing *t, bool inner, int width)
{
	if (!inner && t->of_groups != NULL)
		return t->of_groups;
	if (width >= WIDE_FROM && t->on_wide != NULL)
		return t->on_wide;
	return t->on_screen != NULL ? t->on_screen : t->columns;
}

static int
natural_width(const struct listing *t, size_t i, int width)
{
	int title = (int)strlen(t->columns[i]);
	int w = t->widths[i] > title ? t->widths[i] : title;

	if (t->meter != NULL && strcmp(t->columns[i], t->meter) == 0)
		w += width >= WIDE_FROM ? WIDE_METER_W : METER_W;
	return w;
}

static int
total_width(const struct listview_columns *c)
{
	int w = -GAP;

	for (size_t k = 0; k < c->n; k++)
		w += c->v[k].w + GAP;
	return w;
}

/* Whether no row has a text there. Rows with columns of their own count only
 * for those. */
static bool
is_empty(const struct listing *t, size_t column, bool inner)
{
	if (t->of_groups == NULL)
		return t->widths[column] == 0;
	for (const struct listing_row *r = t->rows; r < t->rows + t->n; r++)
		if (r->inner == inner && column < r->n &&
		    r->cells[column][0] != '\0')
			return false;
	return true;
}

/* The first one stays, as a heading begins there. */
static void
drop_empty(struct listview_columns *c, const struct listing *t, bool inner)
{
	for (size_t k = c->n; k-- > 1;)
		if (is_empty(t, c->v[k].index, inner))
			memmove(&c->v[k], &c->v[k + 1],
			    (--c->n - k) * sizeof *c->v);
}

/* Until the start of the last column can be read. */
static void
shrink(struct listview_columns *c, int room)
{
	int last = c->v[c->n - 1].w, over = total_width(c) - room;

	for (over -= last > READABLE_W ? last - READABLE_W : 0; over > 0;
	     over--) {
		struct listview_column *widest = c->v;

		for (size_t k = 1; k + 1 < c->n; k++)
			if (c->v[k].w > widest->w)
				widest = &c->v[k];
		if (widest->w <= SHRINK_TO)
			return;
		widest->w--;
	}
}

/* Sets each x, and leaves out what begins too near the end: the last column
 * needs last_w to be worth showing. */
static void
place(struct listview_columns *c, int x, int end, int last_w)
{
	size_t k = 0;

	for (; k < c->n; k++) {
		struct listview_column *column = &c->v[k];

		if (column->w > end - x &&
		    end - x < (k + 1 == c->n ? last_w : STUMP_W))
			break;
		column->x = x;
		if (column->w > end - x)
			column->w = end - x;
		x += column->w + GAP;
	}
	c->n = k;
	c->end_x = x - GAP < end ? x - GAP : end;
}

/* Columns that shrank for one which then found no place get that room back. */
static void
fit(struct listview_columns *c, int x, int end, int last_w)
{
	struct listview_columns natural = *c;

	if (c->is_cut && c->n > 1)
		shrink(c, end - x);
	place(c, x, end, last_w);
	if (c->n == natural.n || c->n < 2)
		return;
	natural.n = c->n;
	shrink(&natural, end - x);
	place(&natural, x, end, STUMP_W);
	if (natural.n == c->n)
		*c = natural;
}

/* The axis comes first: the last columns go, and then the name is cut. */
static void
leave_axis_room(struct listview_columns *c, int room)
{
	if (c->v[0].w > NAME_MOST_W)
		c->v[0].w = NAME_MOST_W;
	while (c->n > 2 && total_width(c) > room)
		c->n--;
	while (c->v[0].w > NAME_LEAST_W && total_width(c) > room)
		c->v[0].w--;
}

/* Widens the first column of inner rows, so that the second one stands below
 * the same column of their groups, as a volume's size below its pool's. */
static void
align(struct listview_columns *c, const struct listview_columns *groups,
    int width)
{
	for (size_t k = 1; c->n > 1 && k < groups->n; k++) {
		int shift = groups->v[k].x - c->v[1].x;

		if (groups->v[k].index != c->v[1].index || shift <= 0 ||
		    c->end_x + shift > width)
			continue;
		c->v[0].w += shift;
		place(c, c->v[0].x, width, STUMP_W);
	}
}

static void
choose(struct listview_columns *out, const struct listview *v, bool inner,
    int width)
{
	const struct listing *t = v->table;
	const char *const *names = names_of(t, inner, width);
	int x = v->has_marks ? 3 : 1;

	*out = (struct listview_columns){ .fold_x = x };
	if (v->most_members > 0)
		x += 2;
	if (inner && t->n > 0 &&
	    (t->of_groups != NULL || t->rows[0].heading != NULL))
		x += INDENT;
	else if (v->most_members > 0)
		out->count_w = snprintf(NULL, 0, " +%zu!", v->most_members);
	for (; names != NULL && names[out->n] != NULL &&
	     (t->shown == 0 || out->n < t->shown);
	     out->n++) {
		size_t i = column_named(t, names[out->n]);

		out->is_meant[i] = true;
		out->v[out->n] = (struct listview_column){ i,
			.w = natural_width(t, i, width) };
	}
	out->v[0].w += out->count_w;
	if (t->n > 0)
		drop_empty(out, t, inner);
	if (t->has_axis)
		leave_axis_room(out, width - x - AXIS_LEAST_W);
	out->is_cut = total_width(out) > width - x;
	fit(out, x, width,
	    t->on_screen != NULL && t->n > 0 && t->rows[0].detail != NULL ?
		SHRINK_TO :
		STUMP_W);
}

void
listview_columns(struct listview_columns *out, const struct listview *v,
    bool inner, int width)
{
	struct listview_columns groups;

	choose(out, v, inner, width);
	if (!inner || v->table->of_groups == NULL)
		return;
	choose(&groups, v, false, width);
	align(out, &groups, width);
}

void
listview_titles(struct listview_columns *out, const struct listview *v,
    int width)
{
	const struct listing_row *row = listview_selected(v);

	listview_columns(out, v,
	    row != NULL && (row->inner || row->heading != NULL), width);
}
