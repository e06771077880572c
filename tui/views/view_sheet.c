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

/* The parts of the body, from the top. */
struct parts {
	struct rect rows, detail;
	int note_y, place_y;
};

/* A screen reader has no key bar, so the last line has the keys. */
static struct parts
divide(struct rect r, const struct ui *ui)
{
	enum { DETAIL_H = 5 };
	const struct sheet_list *s = &ui->list;
	const struct listing *t = &s->table;
	int h = r.h / 2 - 1 < DETAIL_H ? r.h / 2 - 1 : DETAIL_H;
	struct parts p;

	if (s->row >= t->n || t->rows[s->row].detail == NULL || h < 2)
		h = 0;
	p.place_y = r.y + r.h - ui->reader - (t->place[0] != '\0');
	p.note_y = p.place_y - (note_of(s)[0] != '\0');
	p.detail = (struct rect){ r.x, p.note_y - h, r.w, h };
	p.rows = (struct rect){ r.x, r.y, r.w, p.detail.y - r.y };
	return p;
}

size_t
list_row_at(const struct layout *l, const struct ui *ui, int y)
{
	const struct sheet_list *s = &ui->list;
	struct rect r = divide(l->body, ui).rows;
	size_t row =
	    sheet_first_row(s->row, s->table.n, r.h) + (size_t)(y - r.y);

	return rect_has(r, r.x, y) && row < s->table.n ? row : SIZE_MAX;
}

static void
draw_detail(struct canvas *c, struct rect r, const char *text)
{
	struct doc d;

	doc_init(&d, r.w - 2, c->ascii);
	doc_lines(&d, 0, STYLE_NORMAL, text);
	canvas_fill(c, (struct rect){ r.x, r.y, r.w, 1 }, STYLE_RULE, 0x2500);
	canvas_blit(c, (struct rect){ r.x + 1, r.y + 1, r.w - 2, r.h - 1 },
	    &d.c, 0);
	doc_free(&d);
}

static void
draw_list(struct canvas *c, const struct layout *l, const struct frame *f)
{
	const struct sheet_list *s = &f->ui->list;
	const struct listing *t = &s->table;
	struct rect r = l->body;
	struct parts p = divide(r, f->ui);
	size_t row;

	canvas_fill(c, l->titles, STYLE_COLUMNS, ' ');
	canvas_text(c, r.x + 1, t->n > 0 ? p.note_y : r.y, r.w - 2,
	    t->note[0] != '\0' ? STYLE_WARN : STYLE_FAINT, note_of(s));
	canvas_text(c, r.x + 1, p.place_y, r.w - 2, STYLE_HOST, t->place);
	if (f->ui->reader)
		keybar_draw(c, (struct rect){ r.x, r.y + r.h - 1, r.w, 1 }, f);
	if (t->columns == NULL)
		return;
	if (p.detail.h > 0)
		draw_detail(c, p.detail, t->rows[s->row].detail);
	draw_row(c, l->titles, t, NULL);
	for (int y = r.y; (row = list_row_at(l, f->ui, y)) != SIZE_MAX; y++) {
		struct rect line = { r.x, y, r.w, 1 };

		draw_row(c, line, t, &t->rows[row]);
		if (row == s->row)
			canvas_select(c, line);
	}
}

const struct view view_list = {
	.name = "list", .ctx = CTX_OUTPUT, .draw = draw_list
};
