/* A bar is the average of its column, and the shade above it reaches the peak.
 * Zero has a low bar too, so that only a gap is blank. */
#include "tui/table/chart.h"

#include <stdio.h>
#include <string.h>

#include "core/base/words.h"

enum {
	MARGIN = 7, /* for the scale */
	AXIS = 0x2500,
	CURSOR = 0x2502,
	LOWEST = 0x2581,
	SHADE = 0x2591,
	POINTER = 0x25b2,
};

static const struct {
	char letter;
	enum style style;
} events[] = {
	[TIMELINE_SLOW] = { 's', STYLE_WARN },
	[TIMELINE_RENAME] = { 'R', STYLE_BUSY },
	[TIMELINE_WARNING] = { 'w', STYLE_WARN },
	[TIMELINE_MOVE] = { 'M', STYLE_BUSY },
	[TIMELINE_ALARM] = { '!', STYLE_ALARM },
	[TIMELINE_FAILOVER] = { 'F', STYLE_ALARM },
};

const struct chart_metric *
chart_metrics(enum stats_kind kind)
{
	static const struct chart_metric loads[STATS_METRICS] = {
		{ "CPU", "cpu", "cpu_peak", "_permille", text_percent, " %" },
		{ "Memory", "memory", "memory_peak", "_kb", text_kib, "" },
		{ "Network", "network", "network_peak", "_bytes_s", text_rate,
		    "/s" },
		{ "Disk", "disk", "disk_peak", "_bytes_s", text_rate, "/s" },
	};
	static const struct chart_metric pool[STATS_METRICS] = {
		{ "Used", "used", "used_peak", "_kb", text_kib, "" },
		{ "Size", "size", "size_peak", "_kb", text_kib, "" },
	};

	return kind == STATS_OF_POOL ? pool : loads;
}

size_t
chart_count(enum stats_kind kind)
{
	return kind == STATS_OF_POOL ? 1 : STATS_GRAPHS;
}

/* --- Columns --- */

static int
count_columns(const struct chart *c)
{
	return c->width > MARGIN + 1 ? c->width - MARGIN - 1 : 1;
}

/* With fewer slots than columns, neighbours show the same slot. */
static struct timeline_range
slots_of(const struct chart *c, int column)
{
	size_t columns = (size_t)count_columns(c), n = c->timeline->n;
	size_t first = (size_t)column * n / columns;
	size_t end = ((size_t)column + 1) * n / columns;

	return (struct timeline_range){ first, end > first ? end : first + 1 };
}

static int
column_of(const struct chart *c, int64_t at)
{
	size_t slot = timeline_slot(c->timeline, at);
	int column = 0;

	while (slots_of(c, column).end <= slot)
		column++;
	return column;
}

struct timeline_range
chart_range(const struct chart *c)
{
	return c->cursor != 0 ? slots_of(c, column_of(c, c->cursor)) :
				timeline_all(c->timeline);
}

/* --- Words --- */

/* "2026-11-20 02:35", of which callers take these parts. */
enum { MONTH_AT = 5, CLOCK_AT = 11, DATE_END = 16 };

static const char *
date_of(char out[TEXT_MAX], int64_t at)
{
	memset(out, 0, TEXT_MAX);
	text_date(out, at * 1000);
	out[DATE_END] = '\0';
	return out;
}

void
chart_period(char *out, size_t size, const struct chart *c)
{
	const struct timeline_range r = chart_range(c);
	int64_t end = timeline_time(c->timeline, r.end);
	char from[TEXT_MAX], to[TEXT_MAX];

	date_of(from, timeline_time(c->timeline, r.first));
	date_of(to, end);
	snprintf(out, size, "%s to %s", from,
	    strncmp(from, to, CLOCK_AT) == 0 ? to + CLOCK_AT : to);
}

void
chart_subject(char *out, size_t size, const struct timeline_want *w)
{
	static const char *const kinds[] = { "VM", "Host", "Pool" };

	snprintf(out, size, "%s %s", kinds[w->kind], w->name);
}

static const char *
words_of(char out[TEXT_MAX], const struct chart *c, enum stats_metric k,
    int64_t value)
{
	chart_metrics(c->timeline->want.kind)[k].words(out,
	    k == STATS_CPU && c->vcpus > 0 && value > 0 ? value / c->vcpus :
							  value);
	return out + strspn(out, " ");
}

static void
put_caption(struct doc *d, const struct chart *c, enum stats_metric k)
{
	enum { LABEL = 10 };
	const struct timeline *t = c->timeline;
	const struct chart_metric *m = &chart_metrics(t->want.kind)[k];
	const struct timeline_range r = chart_range(c);
	const struct stats_sum sum = timeline_sum(t, k, r);
	const bool is_vm_cpu = t->want.kind == STATS_OF_VM && k == STATS_CPU;
	const bool per_vcpu = is_vm_cpu && c->vcpus == 0;
	char average[TEXT_MAX], peak[TEXT_MAX], when[TEXT_MAX], scale[40] = "";

	/* The history lacks the number of vCPUs, which may have changed. */
	if (is_vm_cpu && c->width >= 80)
		snprintf(scale, sizeof scale,
		    per_vcpu ? "; a vCPU is 100" : "; of %d vCPU%s", c->vcpus,
		    words_plural((size_t)c->vcpus));
	canvas_printf(&d->c, 0, d->y, LABEL, STYLE_TITLE, "%c%s",
	    k == c->selected ? '>' : ' ', per_vcpu ? "CPU%" : m->label);
	date_of(when, timeline_time(t, timeline_peak(t, k, r)));
	if (sum.samples == 0)
		canvas_text(&d->c, LABEL, d->y, c->width - LABEL, STYLE_FAINT,
		    "no data");
	else
		canvas_printf(&d->c, LABEL, d->y, c->width - LABEL,
		    STYLE_NORMAL, "average %s%s, peak %s%s %s %s%s",
		    words_of(average, c, k, stats_average(&sum)), m->unit,
		    words_of(peak, c, k, sum.peak), m->unit,
		    t->step == STATS_MINUTE ? "at" : "after", when + MONTH_AT,
		    scale);
	doc_blank(d);
}

/* --- Graphs --- */

/* row 0 is the lowest. */
static uint32_t
glyph_of(const struct stats_sum *s, int64_t top, int row, int rows)
{
	uint32_t bar = text_spark(stats_average(s) * rows - top * row, top);

	if (s->samples == 0 || bar != ' ')
		return bar;
	if (s->peak * rows - top * row > top / 2)
		return SHADE;
	return row == 0 ? LOWEST : ' ';
}

static void
put_bars(struct doc *d, const struct chart *c, enum stats_metric k)
{
	const struct timeline *t = c->timeline;
	int64_t top = timeline_sum(t,
	    t->want.kind == STATS_OF_POOL ? STATS_SIZE : k, timeline_all(t))
			  .peak;
	int cursor = c->cursor != 0 ? column_of(c, c->cursor) : -1;
	char scale[TEXT_MAX];

	canvas_right(&d->c, 0, d->y, MARGIN - 1, STYLE_FAINT,
	    words_of(scale, c, k, top));
	for (int x = 0; x < count_columns(c); x++) {
		const struct stats_sum s = timeline_sum(t, k, slots_of(c, x));

		for (int row = 0; row < c->lines; row++) {
			uint32_t glyph = glyph_of(&s, top, row, c->lines);

			canvas_put(&d->c, MARGIN + x, d->y + c->lines - 1 - row,
			    x == cursor ? STYLE_MID : STYLE_LOW,
			    x == cursor && glyph == ' ' ? CURSOR : glyph);
		}
	}
	for (int row = 0; row < c->lines; row++)
		doc_blank(d);
}

static void
put_axis(struct doc *d, const struct chart *c)
{
	const struct timeline *t = c->timeline;

	canvas_fill(&d->c, (struct rect){ MARGIN, d->y, count_columns(c), 1 },
	    STYLE_FAINT, AXIS);
	if (c->cursor != 0)
		canvas_put(&d->c, MARGIN + column_of(c, c->cursor), d->y,
		    STYLE_MID, POINTER);
	for (enum timeline_event e = 0; e <= TIMELINE_FAILOVER; e++)
		for (size_t i = 0; i < t->nmarks; i++)
			if (t->marks[i].event == e)
				canvas_put(&d->c,
				    MARGIN + column_of(c, t->marks[i].at), d->y,
				    events[e].style,
				    (uint32_t)events[e].letter);
	doc_blank(d);
}

/* A label stands where ten minutes, an hour, a day or a month begin. */
static void
put_times(struct doc *d, const struct chart *c)
{
	static const struct unit {
		int longest; /* period */
		size_t same; /* bytes of the date, within one unit */
		int from, length;
	} units[] = {
		{ 4 * STATS_HOUR, 15, CLOCK_AT, 5 },
		{ 2 * STATS_DAY, 13, CLOCK_AT, 5 },
		{ 90 * STATS_DAY, 10, MONTH_AT, 5 },
		{ INT32_MAX, 7, 0, 7 },
	};
	const struct timeline *t = c->timeline;
	const struct unit *u = units;
	char date[TEXT_MAX], before[TEXT_MAX];
	int free_from = 0;

	while (timeline_time(t, t->n) - t->first > u->longest)
		u++;
	date_of(before, t->first - 1);
	for (size_t i = 0; i < t->n; i++) {
		int x;

		if (strncmp(date_of(date, timeline_time(t, i)), before,
			u->same) == 0)
			continue;
		memcpy(before, date, sizeof date);
		x = MARGIN + column_of(c, timeline_time(t, i));
		if (x >= free_from && x + u->length <= c->width)
			free_from = x + 3 +
			    canvas_printf(&d->c, x, d->y, u->length,
				STYLE_FAINT, "%.*s", u->length, date + u->from);
	}
	doc_blank(d);
}

void
chart_put(struct doc *d, const struct chart *c)
{
	doc_need(d, STATS_GRAPHS * (c->lines + 1) + 2);
	for (enum stats_metric k = 0; k < chart_count(c->timeline->want.kind);
	     k++) {
		if (c->alone && k != c->selected)
			continue;
		put_caption(d, c, k);
		put_bars(d, c, k);
	}
	put_axis(d, c);
	put_times(d, c);
}

void
chart_put_marks(struct doc *d, const struct chart *c, size_t most)
{
	const struct timeline *t = c->timeline;
	const struct timeline_range r = chart_range(c);
	size_t end = t->nmarks, first;
	char when[TEXT_MAX];

	while (end > 0 && timeline_slot(t, t->marks[end - 1].at) >= r.end)
		end--;
	for (size_t i = 0; i + most < end; i++)
		if (t->marks[i].at == c->cursor)
			end = i + most;
	for (first = end; first > 0 && end - first < most; first--)
		if (timeline_slot(t, t->marks[first - 1].at) < r.first)
			break;
	for (const struct timeline_mark *m = t->marks + first;
	     m < t->marks + end; m++) {
		doc_need(d, 1);
		canvas_put(&d->c, 1, d->y, events[m->event].style,
		    (uint32_t)events[m->event].letter);
		canvas_printf(&d->c, 3, d->y, c->width - 3,
		    m->at == c->cursor ? STYLE_MID : STYLE_NORMAL, "%s  %s",
		    date_of(when, m->at) + MONTH_AT, m->text);
		doc_blank(d);
	}
}

void
chart_put_legend(struct doc *d)
{
	doc_text(d, 1, STYLE_FAINT, "█ average, ░ peak, blank: no data");
}
