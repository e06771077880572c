/* Draws the command line over the status line: what is typed and what its
 * command is for; and above it, or the filter, what Tab offers. */
#include <stdio.h>
#include <string.h>

#include "core/base/utf8.h"
#include "tui/call/parse.h"
#include "tui/call/usage.h"
#include "tui/widgets/doc.h"
#include "tui/views/view.h"

enum { SHOWN_MAX = 10 };

static const char *
explanation(const struct verb *v)
{
	if (!verb_in_shell(v) && v->details != NULL)
		return v->details;
	return v->help != NULL ? v->help : verb_code(v)->help;
}

/* What was told, else what may follow. */
static void
hint(char *text, size_t size, const struct frame *f)
{
	const char *rest;
	const struct verb *v = parse_find_in(f->nouns, f->ui->line.text, &rest).verb;
	char usage[USAGE_MAX] = "";
	const struct binding *b = keymap_named(f->keys, f->ui->line.text);

	if (v != NULL)
		usage_on_line(usage, v);
	text[0] = '\0';
	if (f->ui->msg[0] != '\0')
		snprintf(text, size, "%s", f->ui->msg);
	else if (f->ui->line.len == 0)
		snprintf(text, size, "Type to find any command, VM, screen or setting");
	else if (palette_hit(&f->ui->palette, f->ui->palette.at) != NULL)
		return;
	else if (v == NULL && b == NULL && f->ui->palette.is_open &&
	    f->ui->palette.nhits == 0)
		snprintf(text, size, "Nothing matches");
	else if (v != NULL && verb_in_console(v))
		snprintf(text, size, "%s%s%.100s: %s", v->name,
		    usage[0] != '\0' ? " " : "", usage, explanation(v));
	else if (b != NULL && b->help != NULL && (b->contexts & CTX_VIEW) != 0)
		snprintf(text, size, "%s: %s", b->name, b->help);
}

/* Beside what was typed, while there is room. */
static void
draw_hint(struct canvas *c, struct rect r, const struct frame *f)
{
	bool told = f->ui->msg[0] != '\0';
	char text[256];

	hint(text, sizeof text, f);
	if (told || utf8_columns(text) + 2 <= r.w)
		canvas_right(c, r.x, r.y, r.w - 1, told ? f->ui->msg_style :
		    STYLE_INPUT, text);
}

void
cmdline_draw(struct canvas *c, struct rect r, const struct frame *f)
{
	int used;

	canvas_fill(c, r, STYLE_INPUT, ' ');
	canvas_text(c, r.x, r.y, 1, STYLE_INPUT, ":");
	r.x++;
	r.w--;
	used = lineedit_draw(&f->ui->line, c, r, STYLE_INPUT);
	draw_hint(c, (struct rect){ r.x + used + 1, r.y, r.w - used - 1, 1 },
	    f);
}

struct rect
cmdline_found_box(const struct ui *ui, struct rect r, size_t *first)
{
	const struct lineedit *l = &ui->line;
	size_t n = l->found.n, shown = n < SHOWN_MAX ? n : SHOWN_MAX;
	int w = 16;

	*first = 0;
	if ((!ui->command_typing && !ui->filter_typing) || n < 2)
		return (struct rect){ 0 };
	if ((int)shown > r.h - 2)
		shown = r.h > 2 ? (size_t)r.h - 2 : 0;
	if (l->found_at < n && l->found_at >= shown)
		*first = l->found_at - shown + 1;
	for (size_t i = 0; i < n; i++)
		if (utf8_columns(l->found.v[i]) + 4 > w)
			w = utf8_columns(l->found.v[i]) + 4;
	if (w > r.w)
		w = r.w;
	return (struct rect){ r.x, r.y + r.h - (int)shown - 2, w,
		(int)shown + 2 };
}

/* What has no room there stands above the line, once what follows the command's name
 * is to be typed. */
static void
draw_hint_above(struct canvas *c, struct rect r, const struct frame *f)
{
	const struct lineedit *l = &f->ui->line;
	char text[256];
	struct doc d;

	if (!f->ui->command_typing || f->ui->msg[0] != '\0' ||
	    strchr(l->text, ' ') == NULL)
		return;
	hint(text, sizeof text, f);
	if (utf8_columns(text) + 2 <= r.w - 3 - utf8_columns(l->text))
		return;
	doc_init(&d, r.w - 4, c->ascii);
	doc_text(&d, 0, STYLE_NORMAL, text);
	if (d.y + 2 <= r.h) {
		r = (struct rect){ r.x, r.y + r.h - d.y - 2, r.w, d.y + 2 };
		canvas_box(c, r, STYLE_BOX, NULL);
		canvas_blit(c, (struct rect){ r.x + 2, r.y + 1, r.w - 4, d.y },
		    &d.c, 0);
	}
	doc_free(&d);
}

void
cmdline_draw_found(struct canvas *c, struct rect r, const struct frame *f)
{
	const struct lineedit *l = &f->ui->line;
	struct rect above = r;
	char title[32];
	size_t first;

	r = cmdline_found_box(f->ui, r, &first);
	if (r.h == 0 && f->ui->palette.nhits > 0) {
		palette_draw(c, above, &f->ui->palette, f->ui->whom);
		return;
	}
	if (r.h == 0) {
		draw_hint_above(c, above, f);
		return;
	}
	snprintf(title, sizeof title, "%zu", l->found.n);
	canvas_box(c, r, STYLE_BOX, title);
	for (size_t i = 0; i + 2 < (size_t)r.h; i++) {
		struct rect line = { r.x + 1, r.y + 1 + (int)i, r.w - 2, 1 };

		canvas_text(c, line.x + 1, line.y, line.w - 2, STYLE_NORMAL,
		    l->found.v[first + i]);
		if (first + i == l->found_at) {
			int x = c->cursor_x, y = c->cursor_y;

			canvas_select(c, line);
			c->cursor_x = x;
			c->cursor_y = y;
		}
	}
}
