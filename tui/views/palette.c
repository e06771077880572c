/* The palette's list, and its box above the command line. palette_search.c
 * ranks the entries, and app_palette_fill.c supplies them. */
#include "tui/views/palette.h"

#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "tui/views/palette_search.h"

enum { LINES_MAX = 16, WIDTH_MAX = 84, KEY_W = 3, TITLE_W = 40, FORM_W = 17 };

void
palette_free(struct palette *p)
{
	arena_free(&p->mem);
	x_free(p->all);
	x_free(p->hits);
	*p = (struct palette){ .at = PALETTE_NONE };
}

struct palette_entry *
palette_add(struct palette *p, const struct palette_entry *e)
{
	struct palette_entry *copy;

	if (p->n == p->cap) {
		p->cap = 2 * p->cap + 64;
		p->all = x_reallocarray(p->all, p->cap, sizeof *p->all);
		p->hits = x_reallocarray(p->hits, p->cap, sizeof *p->hits);
	}
	copy = &p->all[p->n++];
	*copy = *e;
	copy->title = arena_strdup(&p->mem, e->title);
	copy->form = arena_strdup(&p->mem, e->form);
	copy->note = arena_strdup(&p->mem, e->note);
	copy->help = arena_strdup(&p->mem, e->help);
	copy->argument = arena_strdup(&p->mem, e->argument);
	palette_search_by(p, copy, FOUND_BY_NAME, e->title);
	palette_search_by(p, copy,
	    e->kind == PALETTE_SETTING ? FOUND_BY_WORDS : FOUND_BY_NAME,
	    e->kind == PALETTE_SETTING ? e->argument : e->form);
	palette_search_by(p, copy, FOUND_BY_HELP, e->help);
	return copy;
}

const struct palette_entry *
palette_hit(const struct palette *p, long i)
{
	return i >= 0 && (size_t)i < p->nhits ? &p->all[p->hits[i].entry] :
						NULL;
}

struct rect
palette_box(const struct palette *p, struct rect r, long *first)
{
	int lines = p->nhits < LINES_MAX ? (int)p->nhits : LINES_MAX;

	if (lines > r.h - 2)
		lines = r.h - 2;
	*first = 0;
	if (lines < 1)
		return (struct rect){ 0 };
	if (p->at >= lines)
		*first = p->at - lines + 1;
	return (struct rect){ r.x, r.y + r.h - lines - 2,
		r.w < WIDTH_MAX ? r.w : WIDTH_MAX, lines + 2 };
}

static void
draw_entry(struct canvas *c, struct rect r, const struct palette_entry *e)
{
	bool is_dim =
	    e->standing == STANDING_UNFIT || e->standing == STANDING_SHELL;
	const char *beside = e->form != NULL ? e->form : e->note;
	int x = r.x + KEY_W, end = r.x + r.w, title_w = end - x - FORM_W;

	if (title_w > TITLE_W)
		title_w = TITLE_W;
	if (title_w < FORM_W)
		title_w = end - x;
	canvas_right(c, r.x, r.y, KEY_W - 1, STYLE_LABEL, e->key);
	canvas_text(c, x, r.y, title_w, is_dim ? STYLE_FAINT : STYLE_NORMAL,
	    e->title);
	x += title_w + 1;
	if (beside != NULL && x < end)
		canvas_text(c, x, r.y, end - x, STYLE_FAINT, beside);
}

/* What Enter does. */
static const char *
footer(const struct palette *p)
{
	const struct palette_entry *e = palette_hit(p, p->at);

	if (e == NULL)
		return "Down selects; Enter runs the line as typed";
	if (e->standing == STANDING_UNFIT)
		return "not in its present state; Enter says why";
	return e->standing == STANDING_SHELL ? "only in a shell" : e->help;
}

void
palette_draw(struct canvas *c, struct rect r, const struct palette *p,
    const char *whom)
{
	int cursor_x = c->cursor_x, cursor_y = c->cursor_y;
	long first;
	struct rect box = palette_box(p, r, &first);
	char text[300];

	if (box.h == 0)
		return;
	snprintf(text, sizeof text, "%.250s: actions", whom);
	canvas_box(c, box, STYLE_BOX, text);
	if (p->nhits > (size_t)box.h - 2) {
		snprintf(text, sizeof text, " %ld-%ld/%zu ", first + 1,
		    first + box.h - 2, p->nhits);
		canvas_right(c, box.x, box.y, box.w - 2, STYLE_BOX, text);
	}
	if (footer(p) != NULL)
		canvas_printf(c, box.x + 2, box.y + box.h - 1, box.w - 4,
		    STYLE_BOX, " %s ", footer(p));
	for (int i = 0; i < box.h - 2; i++) {
		struct rect line = { box.x + 1, box.y + 1 + i, box.w - 2, 1 };
		const struct palette_entry *e = palette_hit(p, first + i);

		if (e == NULL)
			break;
		draw_entry(c,
		    (struct rect){ line.x + 1, line.y, line.w - 2, 1 }, e);
		if (first + i == p->at)
			canvas_select(c, line);
	}
	c->cursor_x = cursor_x;
	c->cursor_y = cursor_y;
}
