/* Draws a command's table. */
#include <ctype.h>
#include <string.h>

#include "tui/views/view.h"
#include "tui/widgets/doc.h"

size_t
sheet_first_row(size_t at, size_t n, int h)
{
	size_t rows = h > 0 ? (size_t)h : 0;

	if (n <= rows || at < rows / 2)
		return 0;
	return at - rows / 2 < n - rows ? at - rows / 2 : n - rows;
}

static size_t
column_named(const struct listing *t, const char *name)
{
	size_t i = 0;

	while (strcmp(t->columns[i], name) != 0)
		i++;
	return i;
}

enum { COLUMN_GAP = 2, READABLE_W = 30 };

static int
column_width(const struct listing *t, size_t i)
{
	int title = (int)strlen(t->columns[i]);

	return t->widths[i] > title ? t->widths[i] : title;
}

/* Returns how many. Empty ones give way if the table is too wide. */
static size_t
choose_columns(size_t out[LISTING_COLUMNS], const struct listing *t, int width)
{
	const char *const *names =
	    t->on_screen != NULL ? t->on_screen : t->columns;
	size_t n = 0, kept = 0;
	int needed = -COLUMN_GAP;

	for (; names[n] != NULL && (t->shown == 0 || n < t->shown); n++) {
		out[n] = column_named(t, names[n]);
		needed += column_width(t, out[n]) + COLUMN_GAP;
	}
	for (size_t k = 0; k < n; k++)
		if (needed <= width || t->n == 0 || t->widths[out[k]] > 0)
			out[kept++] = out[k];
	return kept;
}

/* Whether the column would be cut to a stump, while the details have it all. */
static bool
is_left_to_details(const struct listing *t, size_t i, int room)
{
	return t->on_screen != NULL && t->n > 0 && t->rows[0].detail != NULL &&
	    room < column_width(t, i) && room < READABLE_W;
}

/* row NULL: the titles. */
static void
draw_cells(struct canvas *c, struct rect r, const struct listing *t,
    const struct listing_row *row, unsigned style)
{
	size_t columns[LISTING_COLUMNS],
	    n = choose_columns(columns, t, r.w - 1);
	int x = r.x + 1, end = r.x + r.w;

	for (size_t k = 0; k < n && x < end; k++) {
		size_t i = columns[k];
		const char *title = t->columns[i];

		if (k + 1 == n && is_left_to_details(t, i, end - x))
			break;
		for (int at = 0; row == NULL && title[at] != '\0'; at++)
			canvas_put(c, x + at, r.y, style,
			    (uint32_t)toupper((unsigned char)title[at]));
		if (row != NULL && i < row->n)
			canvas_text(c, x, r.y, end - x, style, row->cells[i]);
		x += column_width(t, i) + COLUMN_GAP;
	}
}

/* The rows under a heading are indented. */
static void
draw_row(struct canvas *c, struct rect r, const struct listing *t,
    const struct listing_row *row)
{
	int indent = t->n > 0 && t->rows[0].heading != NULL ? 2 : 0;
	struct rect cells = { r.x + indent, r.y, r.w - indent, 1 };

	if (row == NULL)
		draw_cells(c, cells, t, NULL, STYLE_COLUMNS);
	else if (row->heading != NULL)
		canvas_text(c, r.x + 1, r.y, r.w - 1,
		    row->alert ? STYLE_WARN : STYLE_HOST, row->heading);
	else
		draw_cells(c, cells, t, row,
		    row->alert ? STYLE_WARN : STYLE_NORMAL);
}

/* Returns where the next one begins. */
static int
draw_key(struct canvas *c, struct rect r, int x, const char *key,
    const char *label)
{
	int y = r.y + r.h - 1, end = r.x + r.w;

	if (x + 8 >= end)
		return x;
	x += canvas_text(c, x, y, end - x, STYLE_KEY, key) + 1;
	return x + canvas_text(c, x, y, end - x, STYLE_KEY_LABEL, label) + 1;
}

static const char *
note_of(const struct sheet_list *s)
{
	const struct listing *t = &s->table;
	bool browser = sheet_is_browser(&s->call);

	if (s->waits && t->columns == NULL)
		return browser ?
		    "Opening the backup; this can take a minute ..." :
		    "Reading ...";
	if (t->n == 0 && t->note[0] == '\0')
		return browser ? "This directory is empty." :
				 "There are none yet.";
	return t->note;
}

/* Above the line y; returns its height. That is the same for every row. */
static int
draw_detail(struct canvas *c, struct rect r, int y, const struct sheet_list *s)
{
	enum { MOST = 5 };
	const struct listing *t = &s->table;
	int h = r.h / 2 - 1 < MOST ? r.h / 2 - 1 : MOST;
	struct doc d;

	if (s->row >= t->n || t->rows[s->row].detail == NULL || h < 2)
		return 0;
	doc_init(&d, r.w - 2, c->ascii);
	doc_lines(&d, 0, STYLE_NORMAL, t->rows[s->row].detail);
	canvas_fill(c, (struct rect){ r.x, y - h, r.w, 1 }, STYLE_FAINT, '-');
	canvas_blit(c, (struct rect){ r.x + 1, y - h + 1, r.w - 2, h - 1 },
	    &d.c, 0);
	doc_free(&d);
	return h;
}

static void
draw_list(struct canvas *c, const struct layout *l, const struct frame *f)
{
	const struct sheet_list *s = &f->ui->list;
	const struct listing *t = &s->table;
	const char *note = note_of(s);
	struct rect r = l->body;
	int h = r.h - 1 - (note[0] != '\0') - (t->place[0] != '\0'), x = r.x;
	size_t top;

	canvas_fill(c, l->titles, STYLE_COLUMNS, ' ');
	canvas_text(c, r.x + 1, r.y + (t->n > 0 ? h : 0), r.w - 2, STYLE_WARN,
	    note);
	canvas_text(c, r.x + 1, r.y + r.h - 2, r.w - 2, STYLE_HOST, t->place);
	if (sheet_is_browser(&s->call))
		x = draw_key(c, r, draw_key(c, r, x, "Enter", "Open"), "Left",
		    "Up");
	if (t->columns == NULL)
		return;
	if (t->opens != NULL)
		x = draw_key(c, r, x, "Enter", "Open");
	h -= draw_detail(c, r, r.y + h, s);
	top = sheet_first_row(s->row, t->n, h);
	draw_row(c, l->titles, t, NULL);
	for (int y = 0; y < h && top < t->n; y++, top++) {
		struct rect line = { r.x, r.y + y, r.w, 1 };

		draw_row(c, line, t, &t->rows[top]);
		if (top == s->row)
			canvas_select(c, line);
	}
	for (const struct listing_key *k = t->keys; k != NULL && k->key != 0;
	     k++)
		x = draw_key(c, r, x, (char[]){ k->key, '\0' }, k->label);
}

const struct view view_list = {
	.name = "list", .ctx = CTX_OUTPUT, .draw = draw_list
};
