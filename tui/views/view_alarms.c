/* All alarms, a row each: those that go on, the worst first, then those that
 * ended. The selection is an alarm, never a line: it stays on it while others
 * come and go. */
#include <stdio.h>

#include "core/alarms/silence.h"
#include "core/alarms/alarm.h"
#include "tui/views/alarms.h"
#include "tui/term/text.h"
#include "tui/views/listview.h"

size_t
alarms_shown(const struct frame *f, const struct alarm *v[ALARMS_SHOWN_MAX])
{
	return f->alarms == NULL ? 0 :
	    alarms_list(f->alarms, v, ALARMS_SHOWN_MAX);
}

const struct alarm *
alarms_listed(const struct frame *f, uint64_t id)
{
	const struct alarm *v[ALARMS_SHOWN_MAX];
	size_t n = alarms_shown(f, v);

	for (size_t i = 0; i < n; i++)
		if (v[i]->id == id)
			return v[i];
	return NULL;
}

/* --- One row ------------------------------------------------------------------- */

enum style
alarm_style(const struct alarm *x)
{
	if (x->state == ALARM_ENDED || alarm_is_folded(x))
		return STYLE_FAINT;
	if (!alarm_is_loud(x))
		return STYLE_NORMAL;
	return x->level == NOTE_ALARM ? STYLE_ALARM : STYLE_WARN;
}

const char *
alarm_mark(const struct alarm *x)
{
	if (!alarm_is_loud(x))
		return "  ";
	return x->level == NOTE_ALARM ? "!!" : "! ";
}

static void
add_times(struct listing *out, const struct frame *f, const struct alarm *x)
{
	struct mono until = x->state == ALARM_ENDED ? x->ended : f->now;
	enum style style = x->state == ALARM_ENDED ? STYLE_FAINT :
	    STYLE_NORMAL;
	char text[TEXT_MAX];

	text_when(text, x->since_wall_ms, f->wall_ms);
	listing_number(out, text, "_ms", (double)x->since_wall_ms);
	listing_style(out, style);
	listing_duration(out, x->kind == ALARM_INCIDENT ? f->wall_ms -
	    x->since_wall_ms - mono_diff_ms(f->now, until) :
	    mono_diff_ms(until, x->since));
	listing_style(out, style);
	snprintf(text, sizeof text, "%d%%", (int)(x->worst / 10));
	listing_number(out, x->worst >= 0 ? text : "", "_pm", (double)x->worst);
	listing_style(out, style);
}

static void
add_sentence(struct listing *out, const struct frame *f, const struct alarm *x)
{
	struct buf all = BUF_INIT(BUF_UNLIMITED);
	char text[1600], when[TEXT_MAX];

	alarm_sentence(x, text, sizeof text);
	/* Guard's reasons change while these last. */
	if (x->state == ALARM_ENDED &&
	    (x->kind == ALARM_HA_TROUBLE || x->kind == ALARM_HA_UNARMED))
		buf_puts(&all, "at its end: ");
	buf_puts(&all, text);
	if (x->acked) {
		text_when(when, x->acked_wall_ms, f->wall_ms);
		buf_printf(&all, " (acknowledged %s by %s)", when, x->acked_by);
	} else if (x->silenced && x->silenced_until.ns != MONO_NEVER.ns) {
		text_clock(when, f->wall_ms +
		    mono_diff_ms(x->silenced_until, f->now));
		buf_printf(&all, " (silenced until %s)", when);
	}
	listing_text(out, all.p);
	listing_style(out, alarm_style(x) == STYLE_ALARM ? STYLE_HIGH :
	    alarm_style(x));
	buf_free(&all);
}

/* That an alarm follows from another one is no state: its details say so. */
static void
add_alarm(struct listing *out, const struct frame *f, const struct alarm *x,
    bool inner)
{
	bool is_active = x->state != ALARM_ENDED && !x->acked && !x->silenced;
	struct listing_row *row;

	listing_row(out);
	row = &out->rows[out->n - 1];
	row->id = x->id;
	row->inner = inner;
	row->mark = alarm_mark(x);
	row->mark_style = alarm_style(x);
	listing_text(out, is_active ? "active" : alarm_state_name(x));
	listing_style(out, alarm_style(x));
	add_times(out, f, x);
	listing_text(out, alarm_kind_name(x->kind));
	listing_style(out, STYLE_FAINT);
	add_sentence(out, f, x);
}

static void
rows(struct listing *out, const struct frame *f)
{
	static const char *const columns[] = { "state", "since", "lasted",
		"worst", "kind", "what", NULL };
	static const char *const on_screen[] = { "state", "since", "lasted",
		"what", NULL };
	const struct alarm *v[ALARMS_SHOWN_MAX];
	size_t n = alarms_shown(f, v);
	const struct incident *above = NULL;
	struct alarm_counts counts = { 0 };
	struct buf silences = BUF_INIT(BUF_UNLIMITED);

	*out = (struct listing){ columns, .on_screen = on_screen,
		.on_wide = columns, .wraps = true };
	for (size_t i = 0; i < n; i++) {
		const struct incident *of = v[i]->state == ALARM_ENDED ? NULL :
		    alarms_incident_of(f->alarms, v[i]);
		bool inner = of != NULL && of == above;

		add_alarm(out, f, v[i], inner);
		if (!inner)
			above = v[i]->kind == ALARM_INCIDENT ? of : NULL;
	}
	if (f->alarms != NULL)
		counts = alarms_count(f->alarms);
	snprintf(out->summary, sizeof out->summary, counts.untold > 0 ?
	    "%zu active, %zu more" : "%zu active", counts.active, counts.untold);
	if (silence_put_all(&silences, f->model) > 0)
		snprintf(out->note, sizeof out->note, "Silenced: %s", silences.p);
	buf_free(&silences);
}

static void
explain(struct doc *d, const struct frame *f, uint64_t id)
{
	const struct alarm *x = alarms_listed(f, id);
	struct buf text = BUF_INIT(BUF_UNLIMITED);

	if (x != NULL)
		alarm_advise(&text, x, f);
	doc_lines(d, 0, STYLE_NORMAL, text.p);
	buf_free(&text);
}

/* --- The view ------------------------------------------------------------------- */

/* Silence is an alarm only when it lasts, or not at all: it is told all the same. */
static void
draw_none(struct canvas *c, struct rect r, const struct frame *f)
{
	const struct model *m = f->model;
	const char *silent = NULL;
	struct buf silences = BUF_INIT(BUF_UNLIMITED);
	char key[KEYMAP_NAME];

	for (uint32_t i = 0; silent == NULL && i < model_nhosts(m); i++)
		if (model_host(m, i)->health == HOST_DOWN)
			silent = model_host(m, i)->name;
	if (silent != NULL)
		canvas_printf(c, r.x, r.y, r.w, STYLE_WARN,
		    "No alarm, but %s is unreachable.", silent);
	else
		canvas_text(c, r.x, r.y, r.w, STYLE_GOOD,
		    "No alarm since this console started.");
	canvas_printf(c, r.x, r.y + 1, r.w, STYLE_NORMAL,
	    "%s shows the history of the last week.",
	    keymap_first(key, f->keys, "alarm-history"));
	if (silence_put_all(&silences, m) > 0)
		canvas_printf(c, r.x, r.y + 3, r.w, STYLE_WARN, "Silenced: %s",
		    silences.p);
	buf_free(&silences);
}

static void
draw(struct canvas *c, const struct layout *l, const struct frame *f)
{
	if (!listview_draw(c, l, f))
		draw_none(c, (struct rect){ l->body.x + 2, l->body.y + 1,
			l->body.w - 4, 4 }, f);
}

const struct view view_alarms = {
	.name = "alarms",
	.ctx = CTX_ALARMS,
	.draw = draw,
	.rows = rows,
	.explain = explain,
};
