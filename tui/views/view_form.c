/* Draws a command's form: the fields, and beside them a summary of the result
 * and the selected field's choices. */
#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/base/utf8.h"
#include "tui/term/text.h"
#include "tui/views/view.h"
#include "tui/widgets/doc.h"
#include "tui/widgets/meter.h"

enum {
	LABEL_W = 14,
	FRAMED_W = 76, /* a smaller form has no room for frames */
	FRAMED_H = 14,
	USUAL_H = 12,
	WIDEST = 130,
};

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
	} else if (v->text[0] == '\0') {
		canvas_fill(c, r, STYLE_RULE, 0xb7);
	} else {
		canvas_text(c, r.x, r.y, r.w,
		    v->given ? STYLE_HOST : STYLE_NORMAL, v->text);
	}
	if (v->has_choices && utf8_columns(v->text) + 4 < r.w)
		canvas_right(c, r.x, r.y, r.w,
		    selected && s->editing ? STYLE_INPUT : STYLE_FAINT, " < >");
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
	if (row < n)
		canvas_put(c, r.x + r.w, r.y + r.h - 1, STYLE_LABEL, 0x25be);
}

static const char *
shown_value(const struct field_choice *choice)
{
	return choice->value[0] != '\0' ? choice->value : "(none)";
}

/* What is being typed scrolls to its first match. */
size_t
sheet_form_first_choice(const struct sheet_form *s, int h)
{
	const char *text = s->form.values[sheet_form_field(s, s->row)].text;
	const char *comma = strrchr(text, ',');
	size_t at = form_match(&s->offer, text, NULL);

	if (at == s->offer.n && comma != NULL)
		at = form_match(&s->offer, comma + strspn(comma, ", "), NULL);
	return sheet_first_row(at < s->offer.n ? at : 0, s->offer.n, h);
}

static void
draw_choices(struct canvas *c, struct rect r, const struct sheet_form *s)
{
	const struct field_offer *o = &s->offer;
	size_t field = sheet_form_field(s, s->row), i;
	const char *text = s->form.values[field].text;
	int width = 0, y = r.y;

	for (i = 0; i < o->n; i++)
		if (width < utf8_columns(shown_value(&o->choices[i])))
			width = utf8_columns(shown_value(&o->choices[i]));
	for (i = sheet_form_first_choice(s, r.h); i < o->n && y < r.y + r.h;
	     i++, y++) {
		bool chosen = strcmp(o->choices[i].value, text) == 0 ||
		    ((s->form.fields[field].flags & FIELD_LIST) != 0 &&
			form_lists(text, o->choices[i].value));

		canvas_printf(c, r.x, y, r.w,
		    chosen ? STYLE_HOST : STYLE_NORMAL, "(%c) %s",
		    chosen ? '*' : ' ', shown_value(&o->choices[i]));
		if (r.w > width + 6)
			canvas_text(c, r.x + width + 6, y, r.w - width - 6,
			    STYLE_FAINT, o->choices[i].note);
	}
}

void
sheet_put_warning(struct doc *d, const char *warning, const char *remark)
{
	while (*warning != '\0') {
		size_t n = strcspn(warning, "\n");
		char *line = x_strndup(warning, n);

		doc_text(d, 0,
		    strcmp(line, remark) == 0 ? STYLE_NORMAL : STYLE_WARN,
		    line);
		x_free(line);
		warning += n + (warning[n] == '\n');
	}
}

static void
put_usage(struct doc *d, const struct verb_usage *u, enum style style)
{
	char used[TEXT_MAX], more[TEXT_MAX], size[TEXT_MAX], text[4 * TEXT_MAX];
	int w;

	if (u->more_kb <= 0 || u->size_kb <= 0)
		return;
	text_kib(used, u->used_kb);
	text_kib(more, u->more_kb);
	text_kib(size, u->size_kb);
	w = snprintf(text, sizeof text, " %s + %s of %s", used, more, size);
	doc_blank(d);
	canvas_text(&d->c, 0, d->y - 1, d->c.w - w, style, u->label);
	canvas_right(&d->c, 0, d->y - 1, d->c.w,
	    meter_figure_style(style, u->used_kb + u->more_kb, u->size_kb),
	    text);
	if (d->spoken)
		return;
	doc_blank(d);
	meter_bar_plus(&d->c, (struct rect){ 0, d->y - 1, d->c.w, 1 }, style,
	    u->used_kb, u->more_kb, u->size_kb);
}

/* What it does comes first. The confirmation repeats warnings that do not fit.
 */
static void
put_preview(struct doc *d, const struct sheet_form *s, bool details)
{
	if (s->summary[0] != '\0' && !details)
		doc_text(d, 0, STYLE_HOST, s->summary);
	else
		doc_lines(d, 0, STYLE_NORMAL, s->preview);
	if (d->y > 0 && s->notice[0] != '\0')
		doc_blank(d);
	sheet_put_warning(d, s->notice, s->remark);
	if (s->summary[0] == '\0' || details)
		return;
	doc_blank(d);
	put_usage(d, &s->memory, STYLE_MEM);
	put_usage(d, &s->pool, STYLE_DISK);
}

static int
least(int a, int b)
{
	return a < b ? a : b;
}

static int
most(int a, int b)
{
	return a > b ? a : b;
}

struct sheet_form_layout
sheet_form_lay_out(const struct sheet_form *s, struct rect r, bool details)
{
	int edge = r.w >= FRAMED_W && r.h >= FRAMED_H;
	int left = r.w < 80 ? r.w / 2 : least(r.w * 9 / 20, 54);
	int x = left + 2 + edge, w = least(r.w, WIDEST) - x - 2 * edge;
	int choices = 0, h;
	struct doc d;

	doc_init(&d, w, false);
	put_preview(&d, s, details);
	if (sheet_form_field(s, s->row) < s->form.n && s->offer.n > 0)
		choices = least((int)s->offer.n, r.h / 2 - 2 * edge);
	h = most(d.y + choices + 2, (int)sheet_form_rows(s));
	h = least(most(h, USUAL_H), r.h - 1 - 2 * edge);
	doc_free(&d);
	r.y += edge;
	return (struct sheet_form_layout){ .is_framed = edge != 0,
		.fields = { r.x, r.y, left, h },
		.preview = { r.x + x, r.y, w,
		    choices > 0 ? h - choices - 1 - edge : h },
		.choices = { r.x + x, r.y + h - choices, w, choices },
		.help = { r.x + 1, r.y + h + edge, r.w - 2, 1 } };
}

static void
draw_frame(struct canvas *c, struct rect inner, const char *title)
{
	const struct rect r = { inner.x - 2, inner.y - 1, inner.w + 4,
		inner.h + 2 };

	canvas_box(c, r, STYLE_RULE, NULL);
	canvas_printf(c, r.x + 1, r.y, r.w - 2, STYLE_TITLE, " %s ", title);
}

/* In the lower edge of the frame around `inner`. */
static void
draw_hidden(struct canvas *c, struct rect inner, int hidden)
{
	char text[32];

	snprintf(text, sizeof text, " %d more ", hidden);
	if (hidden > 0)
		canvas_right(c, inner.x, inner.y + inner.h, inner.w + 1,
		    STYLE_LABEL, text);
}

/* Returns how many lines do not fit. */
static int
draw_preview(struct canvas *c, struct rect r, const struct ui *ui, bool details)
{
	struct doc d;
	int hidden;

	doc_init(&d, r.w, c->ascii);
	d.spoken = ui->reader;
	put_preview(&d, &ui->form, details);
	r.h = least(r.h, d.y);
	if (r.h > 0)
		canvas_blit(c, r, &d.c, 0);
	hidden = d.y - r.h;
	doc_free(&d);
	return hidden;
}

static void
draw_title(struct canvas *c, struct rect r, const struct sheet_form *s)
{
	const char *cluster = verb_call_option(&s->form.call, "--cluster");

	canvas_fill(c, r, STYLE_COLUMNS, ' ');
	canvas_printf(c, r.x + 1, r.y, r.w - 2, STYLE_SORTED, "%s%s%s",
	    s->form.call.verb->fields->title, cluster != NULL ? " in " : "",
	    cluster != NULL ? cluster : "");
}

static void
draw(struct canvas *c, const struct layout *l, const struct frame *f)
{
	const struct sheet_form *s = &f->ui->form;
	bool details = f->ui->layer[f->ui->nlayers - 1].more;
	const struct sheet_form_layout at =
	    sheet_form_lay_out(s, l->body, details);
	size_t field = sheet_form_field(s, s->row);
	int hidden;

	draw_title(c, l->titles, s);
	if (f->ui->act.stage != ACT_NONE) /* its box has the summary */
		return;
	if (at.is_framed)
		draw_frame(c, at.preview,
		    details && s->summary[0] != '\0' ? "Details" : "Summary");
	if (at.is_framed && at.choices.h > 0)
		draw_frame(c, at.choices,
		    (s->form.fields[field].flags & FIELD_LIST) != 0 ?
			"Left and Right, or type several: a,b" :
			"Choose with Left and Right");
	if (at.choices.h > 0)
		draw_choices(c, at.choices, s);
	draw_fields(c, at.fields, f->ui);
	hidden = draw_preview(c, at.preview, f->ui, details);
	if (at.is_framed || at.choices.h > 0)
		draw_hidden(c, at.preview, hidden);
	if (at.is_framed && at.choices.h > 0)
		draw_hidden(c, at.choices, (int)s->offer.n - at.choices.h);
	canvas_text(c, at.help.x, at.help.y, at.help.w, STYLE_FAINT,
	    field < s->form.n ? form_help(&s->form, field) :
				"Enter shows or hides the other fields");
}

const struct view view_form = {
	.name = "form", .ctx = CTX_ACT_LINE, .draw = draw
};
