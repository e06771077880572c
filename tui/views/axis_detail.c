/* The panes below the time axis: the chosen point, and the VM's schedule. What
 * matters most comes first, as a small screen shows only that. */
#include <stdio.h>

#include "core/base/format.h"
#include "core/base/units.h"
#include "tui/views/axis.h"

enum { BOXES_FROM_H = 5, BOXES_FROM_W = 72, SENTENCE_MAX = 1024 };

static void __attribute__((format(printf, 3, 4)))
say(struct doc *d, enum style style, const char *fmt, ...)
{
	char text[SENTENCE_MAX];

	FORMAT_ARGS(text, fmt);
	doc_text(d, 0, style, text);
}

/* "today 14:00, 3 h ago". Returns out. */
static const char *
when_and_age(char out[2 * AXIS_TEXT], int64_t ms, int64_t now_ms)
{
	char when[AXIS_TEXT], age[UNITS_TEXT];

	axis_when(when, ms, now_ms);
	if (ms < 0 || ms > now_ms)
		snprintf(out, (size_t)2 * AXIS_TEXT, "%s", when);
	else
		snprintf(out, (size_t)2 * AXIS_TEXT, "%s, %s ago", when,
		    units_text_age(age, now_ms - ms));
	return out;
}

/* --- The point --- */

static void
put_change(struct doc *d, const struct track_point *p)
{
	char size[UNITS_TEXT] = "Much";

	if (p->changed_kb >= 0)
		units_memory(size, p->changed_kb);
	if (p->is_surge)
		say(d, STYLE_HIGH, "Surge: %s changed, far more than usual.",
		    size);
	else if (p->changed_kb >= 0)
		say(d, STYLE_NORMAL, "%s changed since the backup before it.",
		    size);
}

static void
put_findings(struct doc *d, const struct track_point *p)
{
	if (p->bad_in != NULL)
		say(d, STYLE_WARN, "It is damaged in the store %s.", p->bad_in);
	else if (p->has_failed)
		say(d, STYLE_WARN, "It has failed its restore test.");
	if (p->is_held)
		say(d, STYLE_GOOD,
		    "The last backup before a surge. It is kept until you "
		    "acknowledge the alarm.");
	put_change(d, p);
	if (p->is_partial)
		say(d, STYLE_WARN, "It lacks some of the disks.");
	if (p->note != NULL)
		say(d, STYLE_GOOD, "Kept%s%s.", p->note[0] != '\0' ? ": " : "",
		    p->note);
}

static void
put_facts(struct doc *d, const struct track_point *p)
{
	char size[UNITS_TEXT];

	say(d, STYLE_FAINT, "Taken %s; %s in %s. ID: %s", p->taken,
	    units_memory(size, p->kb), p->place, p->name);
	say(d, STYLE_FAINT, "Verified: %s. Test: %s",
	    p->verified[0] != '\0' ? p->verified : "never",
	    p->tested[0] != '\0' ? p->tested : "none");
}

static void
put_volumes(struct doc *d, const struct track_point *p, const char *when)
{
	if (p->kind == TRACK_SNAPSHOT)
		say(d, STYLE_NORMAL, "Snapshot \"%s\" of %s.", p->name, when);
	else
		say(d, STYLE_NORMAL, "Set-aside disks of %s.", when);
	if (p->obstacle != NULL)
		say(d, STYLE_WARN, "The VM cannot go back to it: %s.",
		    p->obstacle);
	if (p->is_partial)
		say(d, STYLE_WARN, "It lacks some of the disks.");
	if (p->kind == TRACK_ASIDE)
		say(d, STYLE_NORMAL,
		    "The VM had them until a %s replaced them.", p->cause);
	say(d, STYLE_FAINT, "In the pool on %s. Name: %s", p->place, p->name);
}

/* The newest point is chosen at first, and may lie well behind a surge. */
static void
put_surge_hint(struct doc *d, const struct track *t,
    const struct track_point *chosen, int64_t now_ms)
{
	char when[AXIS_TEXT];

	if (t->before_surge != NULL && t->before_surge < chosen)
		say(d, STYLE_HIGH, "The last backup before the surge: %s.",
		    axis_when(when, t->before_surge->ms, now_ms));
}

static void
put_point(struct doc *d, const struct track *t, const struct listview *v)
{
	const struct track_point *p = axis_chosen(t, v->state);
	char when[2 * AXIS_TEXT];

	if (p == NULL && t->lacks_backups) {
		say(d, STYLE_WARN,
		    "A store cannot be listed, so %s may have backups.", t->vm);
	} else if (p == NULL) {
		say(d, STYLE_NORMAL,
		    "%s has no backup or snapshot. Press n to back it up now, "
		    "or s to change its schedule.",
		    t->vm);
	} else if (p->kind == TRACK_BACKUP) {
		say(d, STYLE_NORMAL, "Backup of %s.",
		    when_and_age(when, p->ms, v->f->wall_ms));
		put_findings(d, p);
		put_surge_hint(d, t, p, v->f->wall_ms);
		put_facts(d, p);
	} else {
		put_volumes(d, p, when_and_age(when, p->ms, v->f->wall_ms));
	}
}

/* --- The panes --- */

static void
put_schedule(struct doc *d, const struct listing_row *row)
{
	doc_lines(d, 0, STYLE_WARN, row->track->warning);
	doc_lines(d, 0, STYLE_NORMAL, row->detail);
}

/* Frees the text. A mark on the box's edge counts the lines that do not fit. */
static void
draw_box(struct canvas *c, struct rect r, const char *title, struct doc *text)
{
	const struct rect inside = { r.x + 2, r.y + 1, r.w - 4, r.h - 2 };
	char more[40];

	canvas_box(c, r, STYLE_RULE, NULL);
	canvas_printf(c, r.x + 1, r.y, r.w - 2, STYLE_TITLE, " %s ", title);
	canvas_blit(c, inside, &text->c, 0);
	if (text->y > inside.h) {
		snprintf(more, sizeof more, " +%d ", text->y - inside.h);
		canvas_right(c, r.x, r.y + r.h - 1, r.w - 2, STYLE_FAINT, more);
	}
	doc_free(text);
}

static void
draw_boxes(struct canvas *c, struct rect r, const struct listview *v)
{
	const struct listing_row *row = listview_selected(v);
	const int w = r.w * 5 / 8;
	struct doc d;

	doc_init(&d, w - 4, c->ascii);
	put_point(&d, row->track, v);
	draw_box(c, (struct rect){ r.x, r.y, w, r.h }, row->about.vm, &d);
	doc_init(&d, r.w - w - 4, c->ascii);
	put_schedule(&d, row);
	draw_box(c, (struct rect){ r.x + w, r.y, r.w - w, r.h }, "Schedule",
	    &d);
}

/* Frees the text. An ellipsis shows that it goes on. */
static void
draw_cut(struct canvas *c, struct rect r, struct doc *text)
{
	canvas_blit(c, r, &text->c, 0);
	if (text->y > r.h && r.h > 0)
		canvas_text(c, r.x + r.w, r.y + r.h - 1, 1, STYLE_FAINT, "…");
	doc_free(text);
}

/* The schedule takes the last lines, and leaves the point two. */
static void
draw_plain(struct canvas *c, struct rect r, const struct listview *v)
{
	const struct listing_row *row = listview_selected(v);
	struct doc point, schedule;
	int h;

	doc_init(&point, r.w, c->ascii);
	doc_init(&schedule, r.w, c->ascii);
	put_point(&point, row->track, v);
	put_schedule(&schedule, row);
	h = r.h - schedule.y > 2 ? r.h - schedule.y : 2;
	h = h < r.h ? h : r.h;
	draw_cut(c, (struct rect){ r.x, r.y, r.w, h }, &point);
	draw_cut(c, (struct rect){ r.x, r.y + h, r.w, r.h - h }, &schedule);
}

void
axis_draw_detail(struct canvas *c, struct rect r, const struct listview *v)
{
	if (listview_selected(v) == NULL || r.h <= 0)
		return;
	if (r.h >= BOXES_FROM_H && r.w >= BOXES_FROM_W)
		draw_boxes(c, r, v);
	else
		draw_plain(c, (struct rect){ r.x + 1, r.y, r.w - 2, r.h }, v);
}
