/* Times of day are local time, as everywhere on the screen; days are counted by
 * mktime, so that a change to summer time is no trap. */
#include "tui/term/when.h"

#include <inttypes.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/units.h"
#include "tui/term/moment.h"
#include "tui/term/text.h"

enum { DAYS_MAX = 400 };

/* --- A date and a time of day ----------------------------------------------- */

static bool
is_in(const struct when_span *span, int64_t ms)
{
	/* What is shown as the first second has begun before. */
	return ms >= span->first - span->first % 1000 && ms <= span->last;
}

/* A time of day is looked for on the day that is shown, then on the others. */
static bool
find_day(const struct when_span *span, const char *text, struct moment m,
    int64_t *ms)
{
	if (m.kind == MOMENT_CLOCK)
		moment_read(&m, text, span->at);
	*ms = m.ms;
	if (is_in(span, *ms) || m.kind != MOMENT_CLOCK)
		return is_in(span, *ms);
	for (int day = 0; day < DAYS_MAX; day++) {
		moment_read(&m, text, moment_add_days(span->first, day));
		*ms = m.ms;
		if (*ms > span->last)
			return false;
		if (is_in(span, *ms))
			return true;
	}
	return false;
}

/* --- All forms --------------------------------------------------------------- */

static int
explain(const struct when_span *span, const char *text, char *why, size_t size)
{
	char first[TEXT_MAX], last[TEXT_MAX];

	text_date(first, span->first);
	text_date(last, span->last);
	snprintf(why, size, "%.30s is outside the recording: %s to %s.",
	    text, first, last);
	return -1;
}

static int
relative(const struct when_span *span, const char *text, int64_t *ms)
{
	int64_t by;

	if (units_parse_ms(&by, text + 1) != 0)
		return -1;
	*ms = text[0] == '-' ? span->at - by : span->at + by;
	return 0;
}

int
when_parse_share(const char *text)
{
	char *end;
	double percent = strtod(text, &end);

	if (strcmp(text, "end") == 0)
		return 1000000;
	if (end == text || strcmp(end, "%") != 0 ||
	    !(percent >= 0 && percent <= 100))
		return -1;
	return (int)(percent * 10000 + 0.5);
}

static int
share(const struct when_span *span, const char *text, int64_t *ms)
{
	int ppm = when_parse_share(text);

	if (ppm < 0)
		return -1;
	*ms = span->first + (int64_t)((double)(span->last - span->first) *
	    ppm / 1e6);
	return 0;
}

static void
keep_within(const struct when_span *span, int64_t *ms)
{
	if (*ms > span->last)
		*ms = span->last;
	if (*ms < span->first)
		*ms = span->first;
}

int
when_parse(const struct when_span *span, const char *text, int64_t *wall_ms,
    char *why, size_t size)
{
	struct moment m;

	if (strcmp(text, "start") == 0) {
		*wall_ms = span->first;
		return 0;
	}
	if (((text[0] == '-' || text[0] == '+') &&
	    relative(span, text, wall_ms) == 0) ||
	    share(span, text, wall_ms) == 0) {
		keep_within(span, wall_ms);
		return 0;
	}
	/* In a recording, an age or a day alone would be ambiguous. */
	if (strchr(text, ':') == NULL || !moment_read(&m, text, span->last)) {
		snprintf(why, size, "\"%.30s\" is not a time: 14:05, 14:05:30, "
		    "2026-11-20 14:05, -10min, +30s, 50%%, start or end.",
		    text);
		return -1;
	}
	if (!find_day(span, text, m, wall_ms))
		return explain(span, text, why, size);
	keep_within(span, wall_ms);
	return 0;
}

int
when_parse_speed(const char *text)
{
	char *end;
	double times = strtod(text, &end);

	if (end != text && *end == '/') {
		const char *under = end + 1;

		times /= strtod(under, &end);
		if (end == under)
			return -1;
	}
	if (end == text || (strcmp(end, "") != 0 && strcmp(end, "x") != 0))
		return -1;
	return times >= 0.01 && times <= 10000 ? (int)(times * 100 + 0.5) : -1;
}

void
when_put_speed(char *out, size_t size, int percent)
{
	if (percent > 0 && percent < 100 && 100 % percent == 0)
		snprintf(out, size, "1/%dx", 100 / percent);
	else if (percent % 100 == 0)
		snprintf(out, size, "%dx", percent / 100);
	else
		snprintf(out, size, "%.2fx", percent / 100.0);
}

void
when_put_length(char *out, size_t size, int64_t ms)
{
	int64_t s = ms > 0 ? ms / 1000 : 0;

	if (s < 3600)
		snprintf(out, size, "%" PRId64 ":%02" PRId64, s / 60, s % 60);
	else
		snprintf(out, size, "%" PRId64 ":%02" PRId64 ":%02" PRId64,
		    s / 3600, s / 60 % 60, s % 60);
}
