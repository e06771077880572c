/* Draws a command's table, and its form with a preview of the result. */
#include <stdio.h>

#include "tui/views/view.h"
#include "tui/widgets/doc.h"

/* The first of h rows that keeps the selected one in the middle. */
static size_t
first_row(size_t at, size_t n, int h)
{
	size_t rows = h > 0 ? (size_t)h : 0;

	if (n <= rows || at < rows / 2)
		return 0;
	return at - rows / 2 < n - rows ? at - rows / 2 : n - rows;
}

static void
draw_row(struct canvas *c, struct rect r, const struct listing *t,
    const struct listing_row *row)
{
	struct buf line;

	buf_init(&line, 1 << 16);
	listing_line(&line, t, row);
	canvas_text(c, r.x + 1, r.y, r.w - 1,
	    row == NULL             ? STYLE_COLUMNS :
		row->alert          ? STYLE_WARN :
		row->target == NULL ? STYLE_HOST :
				      STYLE_NORMAL,
	    line.p);
	buf_free(&line);
}

static void
draw_list(struct canvas *c, const struct layout *l, const struct frame *f)
{
	const struct sheet_list *s = &f->ui->list;
	const struct listing *t = &s->table;
	const char *note = s->waits         ? "Reading ..." :
	    t->n == 0 && t->note[0] == '\0' ? "There are none yet." :
					      t->note;
	struct rect r = l->body;
	int h = r.h - 1 - (note[0] != '\0'), x = r.x;
	size_t top = first_row(s->row, t->n, h);

	canvas_fill(c, l->titles, STYLE_COLUMNS, ' ');
	canvas_text(c, r.x + 1, r.y + (t->n > 0 ? h : 0), r.w - 2, STYLE_WARN,
	    note);
	if (t->columns == NULL)
		return;
	draw_row(c, l->titles, t, NULL);
	for (int y = 0; y < h && top < t->n; y++, top++) {
		struct rect line = { r.x, r.y + y, r.w, 1 };

		draw_row(c, line, t, &t->rows[top]);
		if (top == s->row)
			canvas_select(c, line);
	}
	for (const struct listing_key *k = t->keys;
	     k != NULL && k->key != 0 && x + 8 < r.x + r.w; k++) {
		canvas_put(c, x, r.y + r.h - 1, STYLE_KEY,
		    (unsigned char)k->key);
		x += 3 +
		    canvas_text(c, x + 2, r.y + r.h - 1, r.x + r.w - x - 2,
			STYLE_KEY_LABEL, k->label);
	}
}

static void
draw_fields(struct canvas *c, struct rect r, const struct ui *ui)
{
	enum { LABEL_W = 13 };
	const struct sheet_form *s = &ui->form;
	size_t i = first_row(s->at, s->n, r.h);

	for (int y = r.y; y < r.y + r.h && i < s->n; y++, i++) {
		struct rect value = { r.x + LABEL_W, y, r.w - LABEL_W, 1 };

		canvas_printf(c, r.x, y, LABEL_W, STYLE_LABEL, "%c%s",
		    i == s->at ? '>' : ' ',
		    i > 0 ? s->verb->options[i - 1].name + 2 : "name");
		if (i == s->at && s->editing) {
			canvas_fill(c, value, STYLE_INPUT, ' ');
			lineedit_draw(&ui->line, c, value, STYLE_INPUT);
		} else {
			canvas_text(c, value.x, y, value.w, STYLE_NORMAL,
			    s->values[i]);
		}
	}
}

static void
draw_form(struct canvas *c, const struct layout *l, const struct frame *f)
{
	const struct sheet_form *s = &f->ui->form;
	const struct verb_option *o =
	    s->at > 0 ? &s->verb->options[s->at - 1] : NULL;
	struct rect r = l->body;
	int left = r.w < 80 ? r.w / 2 : r.w * 2 / 5;
	struct doc d;

	canvas_fill(c, l->titles, STYLE_COLUMNS, ' ');
	canvas_printf(c, l->titles.x + 1, l->titles.y, l->titles.w - 2,
	    STYLE_COLUMNS, "%s: field %zu of %zu; Up, Down and Tab move",
	    s->verb->name, s->at + 1, s->n);
	draw_fields(c, (struct rect){ r.x, r.y, left, r.h - 1 }, f->ui);
	if (o != NULL)
		canvas_printf(c, r.x + 1, r.y + r.h - 1, r.w - 2, STYLE_FAINT,
		    "%s: %s", o->value != NULL ? o->value : "yes", o->help);
	doc_init(&d, r.w - left - 2, c->ascii);
	doc_lines(&d, 0, s->valid ? STYLE_NORMAL : STYLE_WARN,
	    s->waits ? "Reading the storage ..." : s->preview);
	canvas_blit(c,
	    (struct rect){ r.x + left + 2, r.y, r.w - left - 2,
		d.y < r.h ? d.y : r.h - 1 },
	    &d.c, 0);
	doc_free(&d);
}

const struct view view_list = {
	.name = "list", .ctx = CTX_OUTPUT, .draw = draw_list
};
const struct view view_form = {
	.name = "form", .ctx = CTX_ACT_LINE, .draw = draw_form
};
