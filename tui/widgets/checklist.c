/* Draws rows that are ticked off. A short list keeps its order, so that the eye
 * can stay on a row. A long or cut one begins with what is not done. */
#include "tui/widgets/checklist.h"

#include <string.h>

#include "core/base/mem.h"
#include "core/base/utf8.h"
#include "tui/widgets/meter.h"

enum {
	SHORT_LIST = 12,
	WORDS_FROM = 72, /* columns; on fewer, the mark stands alone */
	WORD_W = 9,
	NOTE_LEAST = 12, /* a shorter stump says nothing */
	GAP = 2,
};

static const struct {
	uint32_t mark;
	enum style style;
	const char *word;
} looks[TICK_STATES] = {
	[TICK_FAILED] = { 0x2717, STYLE_HIGH, "failed" },
	[TICK_UNKNOWN] = { '?', STYLE_WARN, "unknown" },
	[TICK_RUNNING] = { 0x25b8, STYLE_BUSY, "working" },
	[TICK_WAITING] = { 0xb7, STYLE_FAINT, "waiting" },
	[TICK_SKIPPED] = { '-', STYLE_WARN, "skipped" },
	[TICK_DONE] = { 0x2713, STYLE_GOOD, "done" },
};

/* Where each begins. */
struct columns {
	int name, text, note;
};

void
checklist_add(struct checklist *l, struct tick t)
{
	t.name = arena_strdup(&l->mem, t.name);
	t.text = arena_strdup(&l->mem, t.text);
	t.note = arena_strdup(&l->mem, t.note != NULL ? t.note : "");
	*X_APPEND(l->v, l->n, l->cap) = t;
}

void
checklist_free(struct checklist *l)
{
	x_free(l->v);
	arena_free(&l->mem);
}

static int
widen(int w, const char *text, int most)
{
	int need = utf8_columns(text);

	if (need > most)
		need = most;
	return need > w ? need : w;
}

static struct columns
measure(const struct checklist *l, int width)
{
	int x = 3 + (width >= WORDS_FROM ? WORD_W : 0), name = 0, text = 0;

	for (size_t i = 0; i < l->n; i++) {
		name = widen(name, l->v[i].name, width / 3);
		if (l->v[i].note[0] != '\0' || width >= WORDS_FROM)
			text = widen(text, l->v[i].text, width / 2);
	}
	return (struct columns){ x, x + name + GAP, x + name + text + 2 * GAP };
}

/* Whether the row has only its note: that of a finished row, such as a loss,
 * matters more than its text. It may lose what follows its first comma. */
static bool
needs_whole_row(const struct tick *t, struct columns at, int width)
{
	const int text_end = at.text + utf8_columns(t->text) + GAP;
	const int x = text_end > at.note ? text_end : at.note;
	const int needed = (int)strcspn(t->note, ",");

	return t->state == TICK_DONE && t->warns && x + needed > width &&
	    at.text + needed <= width;
}

/* The note may go on below the row, up to the line before `end`. */
static void
put_row(struct doc *d, const struct tick *t, struct columns at, int end)
{
	struct canvas *c = &d->c;
	enum style style = looks[t->state].style;
	enum style note = t->warns ? STYLE_WARN : STYLE_FAINT;
	int y = d->y, x;

	doc_blank(d);
	canvas_put(c, 1, y, style, looks[t->state].mark);
	canvas_text(c, 3, y, at.name - 3, style, looks[t->state].word);
	canvas_text(c, at.name, y, at.text - at.name - GAP, STYLE_HOST,
	    t->name);
	if (d->y >= end && needs_whole_row(t, at, c->w)) {
		canvas_text(c, at.text, y, c->w - at.text, note, t->note);
		return;
	}
	x = at.text + GAP +
	    canvas_text(c, at.text, y, c->w - at.text,
		t->state == TICK_WAITING ? STYLE_FAINT : STYLE_NORMAL, t->text);
	if (x < at.note)
		x = at.note;
	if (t->progress_pm > 0) {
		meter_bar(c, (struct rect){ x, y, c->w / 7, 1 }, STYLE_BUSY,
		    t->progress_pm, 1000);
		x += c->w / 7 + 1;
	}
	if (!t->warns || x + utf8_columns(t->note) <= c->w || d->y >= end) {
		if (c->w - x >= widen(0, t->note, NOTE_LEAST))
			canvas_text(c, x, y, c->w - x, note, t->note);
		return;
	}
	if (end - d->y > 2 * (utf8_columns(t->note) / (c->w - at.name + 1))) {
		doc_text(d, at.name, note, t->note);
		return;
	}
	canvas_text(c, at.name, d->y, c->w - at.name, note, t->note);
	doc_blank(d);
}

static void
put_rest(struct doc *d, const size_t left[TICK_STATES])
{
	int x = 3;

	doc_need(d, 1);
	for (enum tick_state s = 0; s < TICK_STATES; s++)
		if (left[s] > 0)
			x += GAP +
			    canvas_printf(&d->c, x, d->y, d->c.w - x,
				looks[s].style, "+%zu %s", left[s],
				looks[s].word);
	doc_blank(d);
}

void
checklist_put(struct doc *d, const struct checklist *l, int most_lines)
{
	const struct columns at = measure(l, d->c.w);
	const bool is_cut = (int)l->n > most_lines;
	const int end = d->y + most_lines - is_cut;
	int rows = is_cut ? most_lines - 1 : (int)l->n;
	size_t left[TICK_STATES] = { 0 };

	if (most_lines < 1 || d->c.w <= at.name)
		return;
	if (!is_cut && l->n <= SHORT_LIST) {
		for (size_t i = 0; i < l->n; i++)
			put_row(d, &l->v[i], at, end - --rows);
		return;
	}
	for (enum tick_state s = 0; s < TICK_STATES; s++)
		for (size_t i = 0; i < l->n; i++)
			if (l->v[i].state == s && rows > 0)
				put_row(d, &l->v[i], at, end - --rows);
			else if (l->v[i].state == s)
				left[s]++;
	if (is_cut)
		put_rest(d, left);
}
