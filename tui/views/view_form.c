/* Draws a command's form: the fields, and beside them the selected field's
 * choices and a preview of the result. */
#include <string.h>

#include "core/base/utf8.h"
#include "tui/views/view.h"
#include "tui/widgets/doc.h"

enum { LABEL_W = 14 };

static void
draw_value(struct canvas *c, struct rect r, const struct ui *ui, size_t field,
    bool selected)
{
	const struct sheet_form *s = &ui->form;
	const struct form_value *v = &s->form.values[field];

	if (form_is_secret(&s->form, field)) {
		unsigned style =
		    selected && s->editing ? STYLE_INPUT : STYLE_NORMAL;

		canvas_fill(c, r, style, ' ');
		r.w = utf8_columns(v->text) < r.w ? utf8_columns(v->text) : r.w;
		canvas_fill(c, r, style, '*');
	} else if (selected && s->editing) {
		canvas_fill(c, r, STYLE_INPUT, ' ');
		lineedit_draw(&ui->line, c, r, STYLE_INPUT);
		if (ui->line.len == 0)
			canvas_text(c, r.x, r.y, r.w, STYLE_INPUT, v->text);
	} else {
		canvas_text(c, r.x, r.y, r.w,
		    v->given ? STYLE_NORMAL : STYLE_FAINT, v->text);
	}
	if (field == 0 && s->form.fixed.args.n > 0) {
		int used = utf8_columns(v->text) + 1;

		if (used < r.w)
			canvas_printf(c, r.x + used, r.y, r.w - used,
			    STYLE_NORMAL, "and %zu more", s->form.fixed.args.n);
	}
}

static void
draw_fields(struct canvas *c, struct rect r, const struct ui *ui)
{
	const struct sheet_form *s = &ui->form;
	size_t n = sheet_form_rows(s), row = sheet_first_row(s->row, n, r.h);

	for (int y = r.y; y < r.y + r.h && row < n; y++, row++) {
		size_t field = sheet_form_field(s, row);
		bool selected = row == s->row;

		if (field == s->form.n) {
			canvas_text(c, r.x + 1, y, r.w - 1, STYLE_TITLE,
			    s->more ? "Less" : "More ...");
			if (selected)
				canvas_select(c,
				    (struct rect){ r.x, y, r.w, 1 });
			continue;
		}
		canvas_printf(c, r.x, y, LABEL_W,
		    field == s->wrong ? STYLE_WARN : STYLE_LABEL, "%c%s",
		    selected ? '>' : ' ', s->form.fields[field].label);
		draw_value(c,
		    (struct rect){ r.x + LABEL_W, y, r.w - LABEL_W, 1 }, ui,
		    field, selected);
	}
}

static const char *
shown_value(const struct field_choice *choice)
{
	return choice->value[0] != '\0' ? choice->value : "(none)";
}

/* Returns the lines used. What is being typed scrolls to its first match. */
static int
draw_choices(struct canvas *c, struct rect r, const struct sheet_form *s)
{
	const struct field_offer *o = &s->offer;
	size_t field = sheet_form_field(s, s->row), at, i;
	const char *text;
	int width = 0, y = r.y;

	if (field == s->form.n || o->n == 0)
		return 0;
	text = s->form.values[field].text;
	at = form_match(o, text, NULL);
	for (i = 0; i < o->n; i++)
		if (width < utf8_columns(shown_value(&o->choices[i])))
			width = utf8_columns(shown_value(&o->choices[i]));
	for (i = sheet_first_row(at < o->n ? at : 0, o->n, r.h);
	     i < o->n && y < r.y + r.h; i++, y++) {
		bool chosen = strcmp(o->choices[i].value, text) == 0;

		canvas_printf(c, r.x, y, r.w,
		    chosen ? STYLE_HOST : STYLE_NORMAL, "(%c) %s",
		    chosen ? '*' : ' ', shown_value(&o->choices[i]));
		if (r.w > width + 6)
			canvas_text(c, r.x + width + 6, y, r.w - width - 6,
			    STYLE_FAINT, o->choices[i].note);
	}
	return y - r.y + 1;
}

static void
draw_preview(struct canvas *c, struct rect r, const struct sheet_form *s)
{
	struct doc d;

	doc_init(&d, r.w, c->ascii);
	if (s->notice[0] != '\0') {
		doc_lines(&d, 0, STYLE_WARN, s->notice);
		doc_blank(&d);
	}
	doc_lines(&d, 0, STYLE_NORMAL, s->preview);
	if (d.y < r.h)
		r.h = d.y;
	if (r.h > 0)
		canvas_blit(c, r, &d.c, 0);
	doc_free(&d);
}

static void
draw_title(struct canvas *c, struct rect r, const struct sheet_form *s)
{
	const char *cluster = verb_call_option(&s->form.call, "--cluster");
	const char *keys = s->offer.n > 0 ?
	    "Up/Down: field  Left/Right: choose" :
	    "Up/Down: field";
	int used;

	canvas_fill(c, r, STYLE_COLUMNS, ' ');
	used = canvas_printf(c, r.x + 1, r.y, r.w - 2, STYLE_COLUMNS, "%s%s%s",
	    s->form.call.verb->fields->title, cluster != NULL ? " in " : "",
	    cluster != NULL ? cluster : "");
	if (used + (int)strlen(keys) + 4 <= r.w)
		canvas_right(c, r.x, r.y, r.w - 1, STYLE_COLUMNS, keys);
}

static void
draw(struct canvas *c, const struct layout *l, const struct frame *f)
{
	const struct sheet_form *s = &f->ui->form;
	size_t field = sheet_form_field(s, s->row);
	struct rect r = l->body, side;
	int left = r.w < 80 ? r.w / 2 : r.w < 120 ? r.w * 9 / 20 : 54, used;

	draw_title(c, l->titles, s);
	draw_fields(c, (struct rect){ r.x, r.y, left, r.h - 1 }, f->ui);
	canvas_text(c, r.x + 1, r.y + r.h - 1, r.w - 2, STYLE_FAINT,
	    field < s->form.n ? form_help(&s->form, field) :
				"Enter shows or hides the other fields");
	side = (struct rect){ r.x + left + 2, r.y, r.w - left - 2, r.h / 2 };
	used = draw_choices(c, side, s);
	side.y += used;
	side.h = r.h - 1 - used;
	draw_preview(c, side, s);
}

const struct view view_form = {
	.name = "form", .ctx = CTX_ACT_LINE, .draw = draw
};
