/* Sums, peaks and the trend of a timeline. */
#include "core/monitor/timeline.h"

#include <stdlib.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/base/utf8.h"
#include "core/monitor/slowlog.h"

static const struct stats_tier *
tier_for(const struct timeline_want *w, int64_t now)
{
	const struct stats_tier *tier = stats_tiers;

	while (tier < stats_tiers + STATS_TIERS - 1 &&
	    (now - w->from > tier->keep ||
		(w->enough > 0 &&
		    (w->to - w->from) / tier[1].step >= w->enough)))
		tier++;
	return tier;
}

struct timeline *
timeline_new(const struct timeline_want *want, int64_t now)
{
	const struct stats_tier *tier = tier_for(want, now);
	struct timeline *t = x_calloc(1, sizeof *t);
	int64_t from = want->from;

	if (from < want->to - tier->keep)
		from = want->to - tier->keep;
	t->want = *want;
	t->step = tier->step;
	t->first = from - from % t->step;
	t->n = 1;
	if (want->to > t->first)
		t->n += (size_t)((want->to - t->first - 1) / t->step);
	return t;
}

/* --- Marks --- */

static enum timeline_event
event_of(const struct span *s)
{
	if (span_is(s, SLOWLOG_SPAN))
		return TIMELINE_SLOW;
	if (span_is(s, "alarm"))
		return strcmp(s->state, "alarm") == 0 ? TIMELINE_ALARM :
							TIMELINE_WARNING;
	if (strcmp(s->name, "failover") == 0)
		return TIMELINE_FAILOVER;
	return strcmp(s->name, "rename") == 0 ? TIMELINE_RENAME : TIMELINE_MOVE;
}

/* Drops the oldest of the least marks, unless the new one is less. */
static bool
make_room(struct timeline *t, enum timeline_event event)
{
	size_t least = 0;

	for (size_t i = 1; i < t->nmarks; i++)
		if (t->marks[i].event < t->marks[least].event)
			least = i;
	if (event < t->marks[least].event)
		return false;
	t->nmarks--;
	memmove(&t->marks[least], &t->marks[least + 1],
	    (t->nmarks - least) * sizeof *t->marks);
	return true;
}

void
timeline_mark(struct timeline *t, const struct span *s)
{
	struct timeline_mark mark = { s->since_ms / 1000, event_of(s),
		.until = s->seen_ms / 1000 };
	size_t i;

	if (s->seen_ms / 1000 < t->first || mark.at >= timeline_time(t, t->n) ||
	    (t->nmarks == TIMELINE_MARKS && !make_room(t, mark.event)))
		return;
	utf8_clean(mark.text, sizeof mark.text, s->text, strlen(s->text));
	if (mark.event == TIMELINE_SLOW) {
		utf8_clean(mark.cause, sizeof mark.cause, s->state,
		    strlen(s->state));
		utf8_clean(mark.culprit, sizeof mark.culprit, s->data,
		    strlen(s->data));
	}
	for (i = t->nmarks++; i > 0 && t->marks[i - 1].at > mark.at; i--)
		t->marks[i] = t->marks[i - 1];
	t->marks[i] = mark;
}

/* --- Slots --- */

int64_t
timeline_time(const struct timeline *t, size_t slot)
{
	return t->first + (int64_t)slot * t->step;
}

size_t
timeline_slot(const struct timeline *t, int64_t at)
{
	if (at >= timeline_time(t, t->n))
		return t->n - 1;
	return at > t->first ? (size_t)((at - t->first) / t->step) : 0;
}

struct timeline_range
timeline_all(const struct timeline *t)
{
	return (struct timeline_range){ 0, t->n };
}

struct stats_sum
timeline_sum(const struct timeline *t, enum stats_metric metric,
    struct timeline_range r)
{
	struct stats_sum sum = { 0 };

	for (size_t i = r.first; i < r.end; i++)
		stats_add(&sum, &t->slots[i][metric]);
	return sum;
}

static bool
is_higher(const struct stats_sum *a, const struct stats_sum *b)
{
	if (stats_peak(a) != stats_peak(b))
		return stats_peak(a) > stats_peak(b);
	return stats_average(a) > stats_average(b);
}

size_t
timeline_peak(const struct timeline *t, enum stats_metric metric,
    struct timeline_range r)
{
	size_t best = r.first;

	for (size_t i = r.first; i < r.end; i++)
		if (is_higher(&t->slots[i][metric], &t->slots[best][metric]))
			best = i;
	return best;
}

bool
timeline_is_empty(const struct timeline *t)
{
	for (enum stats_metric k = 0; k < STATS_METRICS; k++)
		if (timeline_sum(t, k, timeline_all(t)).samples > 0)
			return false;
	return true;
}

/* --- The trend --- */

static int
ascending(const void *x, const void *y)
{
	int64_t a = *(const int64_t *)x, b = *(const int64_t *)y;

	return (a > b) - (a < b);
}

/* Each slot is compared with the same time a day before, so a nightly snapshot
 * is no growth. The median ignores a single new disk. */
int64_t
timeline_days_left(const struct timeline *t)
{
	const size_t day = (size_t)(STATS_DAY / t->step);
	int64_t growth[STATS_SLOTS_MAX], left = 0;
	size_t n = 0;

	for (size_t i = day; i < t->n; i++) {
		int64_t used = stats_average(&t->slots[i][STATS_USED]);
		int64_t before = stats_average(&t->slots[i - day][STATS_USED]);

		if (used >= 0)
			left = t->slots[i][STATS_SIZE].peak - used;
		if (used >= 0 && before >= 0)
			growth[n++] = used - before;
	}
	if (n <= 2 * (day + 1))
		return -1;
	qsort(growth, n, sizeof *growth, ascending);
	if (growth[n / 2] <= 0)
		return -1;
	return left > 0 ? left / growth[n / 2] : 0;
}
