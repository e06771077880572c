/* The selected row in full: the cells that its line cuts or leaves out, and
 * what else its table or view knows about it. */
#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/base/utf8.h"
#include "tui/views/listview.h"
#include "tui/widgets/spacebar.h"

static const struct listview_column *
find_column(const struct listview_columns *c, size_t index)
{
	for (size_t k = 0; k < c->n; k++)
		if (c->v[k].index == index)
			return &c->v[k];
	return NULL;
}

/* A cell may join with semicolons what the detail has on several lines. */
static bool
is_in_detail(const struct listing_row *row, size_t i)
{
	char *parts = x_strdup(row->cells[i]), *rest = parts, *part;
	bool found = true;

	while (found && (part = strtok_r(rest, ";", &rest)) != NULL)
		found =
		    row->detail != NULL && strstr(row->detail, part) != NULL;
	x_free(parts);
	return found;
}

static void
put_cell(struct doc *d, const struct listing *t, const struct listing_row *row,
    size_t i)
{
	struct buf text = BUF_INIT(BUF_UNLIMITED);

	if (!t->wraps)
		buf_printf(&text,
		    "%c%s: ", toupper((unsigned char)t->columns[i][0]),
		    t->columns[i] + 1);
	buf_puts(&text, row->cells[i]);
	doc_text(d, 0, STYLE_NORMAL, text.p);
	buf_free(&text);
}

static void
put_cut_cells(struct doc *d, const struct listing *t,
    const struct listing_row *row, const struct listview_columns *c)
{
	for (size_t k = 0; k < c->n; k++) {
		size_t i = c->v[k].index;

		if (i < row->n && utf8_columns(row->cells[i]) > c->v[k].w &&
		    !is_in_detail(row, i))
			put_cell(d, t, row, i);
	}
}

/* On one line, as they are mostly single words. A row with a detail has in it
 * what its table keeps off the screen. */
static void
put_other_cells(struct doc *d, const struct listing *t,
    const struct listing_row *row, const struct listview_columns *c)
{
	struct buf text = BUF_INIT(BUF_UNLIMITED);

	for (size_t i = 0; i < row->n; i++)
		if (find_column(c, i) == NULL && !is_in_detail(row, i) &&
		    (c->is_meant[i] ||
			(row->detail == NULL &&
			    (t->shown == 0 || i < t->shown))))
			buf_printf(&text, "%s%c%s: %s",
			    text.len > 0 ? "   " : "",
			    toupper((unsigned char)t->columns[i][0]),
			    t->columns[i] + 1, row->cells[i]);
	if (text.len > 0)
		doc_text(d, 0, STYLE_NORMAL, text.p);
	buf_free(&text);
}

void
listview_put_detail(struct doc *d, const struct listview *v,
    const struct listview_layout *l)
{
	const struct listing_row *row = listview_selected(v);
	const struct listview_columns *c;

	if (row == NULL)
		return;
	c = row->inner ? &l->inner : &l->outer;
	if (row->heading != NULL && utf8_columns(row->heading) > c->end_x)
		doc_text(d, 0, STYLE_NORMAL, row->heading);
	if (row->heading == NULL && !l->wraps)
		put_cut_cells(d, v->table, row, c);
	if (row->space != NULL && !l->has_head)
		spacebar_put(d, row->space);
	doc_lines(d, 0, STYLE_NORMAL, row->detail);
	if (v->view->explain != NULL)
		v->view->explain(d, v->f, row->id);
	if (row->heading == NULL && v->view->rows == NULL)
		put_other_cells(d, v->table, row, c);
}
