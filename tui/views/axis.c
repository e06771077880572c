/* Maps times to the columns of the time axis, and finds the chosen point. */
#include "tui/views/axis.h"

#include <stdio.h>
#include <string.h>

#include "core/base/hash.h"
#include "tui/term/text.h"

#define HOUR_MS INT64_C(3600000)
#define DAY_MS  (24 * HOUR_MS)

enum {
	FIRST_DAY = AXIS_HOURS,
	FIRST_WEEK = FIRST_DAY + AXIS_DAYS,
	FIRST_MONTH = FIRST_WEEK + AXIS_WEEKS,
	WEEK_DAYS = 7,
	MONTH_DAYS = 30,
};

static const int zone_slots[AXIS_ZONES] = { AXIS_HOURS, AXIS_DAYS, AXIS_WEEKS,
	AXIS_MONTHS };

/* --- Columns --- */

/* The slots of a zone are equally wide. Spare columns go to the newest zones
 * that can use them. */
static void
share_columns(int widths[AXIS_ZONES], int columns)
{
	int each = columns > AXIS_SLOTS ? columns / AXIS_SLOTS : 1;
	int spare = columns - each * AXIS_SLOTS;

	for (int zone = 0; zone < AXIS_ZONES; zone++) {
		bool is_wider = spare >= zone_slots[zone];

		widths[zone] = each + is_wider;
		spare -= is_wider ? zone_slots[zone] : 0;
	}
}

/* On a screen that is too narrow, the oldest slots share the first column. */
void
axis_make(struct axis *a, const struct listview_layout *l, int64_t now_ms)
{
	const int first = l->outer.end_x + 1;
	int widths[AXIS_ZONES], slot = 0, x = l->rows.x + l->rows.w - 1;

	*a = (struct axis){ .end = x,
		.now_ms = now_ms,
		.ahead_ms = (int64_t)text_ahead_s(now_ms) * 1000 };
	share_columns(widths, x - first - (AXIS_ZONES - 1));
	for (int zone = 0; zone < AXIS_ZONES; zone++) {
		for (int i = 0; i < zone_slots[zone]; i++, slot++) {
			x -= widths[zone];
			a->slots[slot].x = x > first ? x : first;
			a->slots[slot].w = widths[zone];
		}
		if (zone + 1 < AXIS_ZONES)
			a->rules[zone] = --x > first ? x : -1;
	}
	a->x = a->slots[AXIS_SLOTS - 1].x;
}

/* How many hours or days of the local clock have begun since then. */
static int64_t
periods_ago(const struct axis *a, int64_t ms, int64_t period_ms)
{
	return (a->now_ms + a->ahead_ms) / period_ms -
	    (ms + a->ahead_ms) / period_ms;
}

int
axis_slot(const struct axis *a, int64_t ms)
{
	int64_t hours = periods_ago(a, ms, HOUR_MS);
	int64_t days = periods_ago(a, ms, DAY_MS) - 1;

	if (ms < 0)
		return AXIS_SLOTS - 1;
	if (hours < AXIS_HOURS)
		return hours > 0 ? (int)hours : 0;
	if (days < AXIS_DAYS)
		return FIRST_DAY + (int)days;
	days -= AXIS_DAYS;
	if (days / WEEK_DAYS < AXIS_WEEKS)
		return FIRST_WEEK + (int)(days / WEEK_DAYS);
	days -= (int64_t)AXIS_WEEKS * WEEK_DAYS;
	if (days / MONTH_DAYS < AXIS_MONTHS)
		return FIRST_MONTH + (int)(days / MONTH_DAYS);
	return AXIS_SLOTS - 1;
}

int
axis_bar_width(const struct axis *a, int slot)
{
	return a->slots[slot].w > 1 ? a->slots[slot].w - 1 : 1;
}

/* A backup is below its bar, and other points are in the gap behind that. */
int
axis_column(const struct axis *a, const struct track_point *p)
{
	int slot = axis_slot(a, p->ms);

	return a->slots[slot].x +
	    (p->kind == TRACK_BACKUP ? (axis_bar_width(a, slot) - 1) / 2 :
				       a->slots[slot].w - 1);
}

/* --- Words --- */

const char *
axis_label(char out[AXIS_TEXT], const struct axis *a, int slot)
{
	char clock[TEXT_MAX];

	if (slot >= FIRST_MONTH) {
		snprintf(out, AXIS_TEXT, "%dmo", slot - FIRST_MONTH + 2);
	} else if (slot >= FIRST_WEEK) {
		snprintf(out, AXIS_TEXT, "%dw", slot - FIRST_WEEK + 2);
	} else if (slot >= FIRST_DAY) {
		snprintf(out, AXIS_TEXT, "%dd", slot - FIRST_DAY + 1);
	} else {
		text_clock(clock, a->now_ms - slot * HOUR_MS);
		snprintf(out, AXIS_TEXT, "%.2s:00", clock);
	}
	return out;
}

static int64_t
local_day(int64_t ms)
{
	return (ms + (int64_t)text_ahead_s(ms) * 1000) / DAY_MS;
}

const char *
axis_when(char out[AXIS_TEXT], int64_t ms, int64_t now_ms)
{
	int64_t days = local_day(now_ms) - local_day(ms);
	char text[TEXT_MAX];

	if (ms < 0) {
		snprintf(out, AXIS_TEXT, "an unknown time");
	} else if (days == 0 || days == 1) {
		text_clock(text, ms);
		snprintf(out, AXIS_TEXT, "%s %.5s",
		    days == 0 ? "today" : "yesterday", text);
	} else {
		text_date(text, ms);
		snprintf(out, AXIS_TEXT, "%.16s", text);
	}
	return out;
}

/* --- The chosen point --- */

/* Never 0. */
static uint64_t
key_of(const struct track_point *p)
{
	uint64_t key = hash_more(HASH_START, &p->ms, sizeof p->ms);

	return hash_more(key, p->name, strlen(p->name)) | 1;
}

const struct track_point *
axis_chosen(const struct track *t, const struct liststate *s)
{
	const struct track_point *last = t->v;

	if (t->n == 0)
		return NULL;
	if (s->point == 0)
		return &t->v[t->n - 1];
	for (const struct track_point *p = t->v;
	     p < t->v + t->n && p->ms <= s->point_ms; p++) {
		if (p->ms == s->point_ms && key_of(p) == s->point)
			return p;
		last = p;
	}
	return last;
}

void
axis_choose(struct liststate *s, const struct track *t,
    const struct track_point *p)
{
	s->point = p == &t->v[t->n - 1] ? 0 : key_of(p);
	s->point_ms = p->ms;
}

struct subject
axis_subject(const struct listing_row *row, const struct liststate *s)
{
	const struct track_point *p = axis_chosen(row->track, s);

	if (p == NULL || p->kind != TRACK_BACKUP)
		return row->about;
	return (struct subject){ .kind = FOR_BACKUP,
		.cluster = row->about.cluster,
		.vm = row->track->vm,
		.backup = p->name,
		.store = p->store };
}
