/* The one parser of typed times. */
#define _DEFAULT_SOURCE /* timegm */
#include "tui/term/moment.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "core/base/globs.h"
#include "core/base/units.h"

#define DIGITS "0123456789"

enum { TYPED_MAX = 64, EPOCH_DIGITS = 13, DAY_MS = 86400000 };

static struct tm
local(int64_t ms)
{
	time_t t = (time_t)(ms / 1000);
	struct tm tm = { 0 };

	localtime_r(&t, &tm);
	tm.tm_isdst = -1;
	return tm;
}

int64_t
moment_add_days(int64_t ms, int days)
{
	struct tm tm = local(ms);

	tm.tm_mday += days;
	return (int64_t)mktime(&tm) * 1000 + ms % 1000;
}

static bool
skip(const char **s, const char *word)
{
	if (strncmp(*s, word, strlen(word)) != 0)
		return false;
	*s += strlen(word);
	return true;
}

static bool
number(const char **s, int most_digits, int *n)
{
	const char *first = *s;

	for (*n = 0; *s - first < most_digits && isdigit((unsigned char)**s);
	     ++*s)
		*n = *n * 10 + (**s - '0');
	return *s > first;
}

/* Months and years are no units elsewhere, as their lengths vary. */
static bool
read_age(int64_t *ms, const char *text)
{
	const char *unit = text;
	int n;

	if (!number(&unit, 3, &n))
		return units_parse_ms(ms, text) == 0;
	skip(&unit, " ");
	if (globs_match("y year years", unit))
		*ms = (int64_t)n * 365 * DAY_MS;
	else if (globs_match("mo month months", unit))
		*ms = (int64_t)n * 30 * DAY_MS;
	else
		return units_parse_ms(ms, text) == 0;
	return true;
}

/* Skips a name of the list, or its first three letters. Returns its index, or
 * -1. */
static int
skip_name(const char **s, const char *list)
{
	char name[GLOBS_WORD];

	for (int i = 0; globs_word(&list, name); i++) {
		if (skip(s, name))
			return i;
		name[3] = '\0';
		if (skip(s, name))
			return i;
	}
	return -1;
}

/* "11-20", or "nov 20" as in a log. */
static bool
read_month_and_day(int *month, int *day, const char **s, const char *gap)
{
	*month = 1 +
	    skip_name(s,
		"january february march april may june july august september "
		"october november december");
	if (*month > 0)
		*s += strspn(*s, " ");
	else if (!number(s, 2, month) || !skip(s, gap))
		return false;
	return number(s, 2, day);
}

/* tm starts as today. Today's own name may mean last week, so it is refused. */
static bool
read_weekday(struct tm *tm, const char **s)
{
	const char *rest = *s;
	const int day = skip_name(&rest,
	    "sunday monday tuesday wednesday thursday friday saturday");

	if (day < 0 || day == tm->tm_wday)
		return false;
	tm->tm_mday -= (tm->tm_wday - day + 7) % 7;
	*s = rest;
	return true;
}

/* tm starts as today. Without a year, it is the latest such day. */
static bool
read_date(struct tm *tm, const char **s, const char *gap)
{
	int year = tm->tm_year + 1900, month, day;
	bool has_year = strspn(*s, DIGITS) >= 4;

	if ((has_year && (!number(s, 4, &year) || !skip(s, gap))) ||
	    !read_month_and_day(&month, &day, s, gap))
		return false;
	if (!has_year &&
	    month * 100 + day > (tm->tm_mon + 1) * 100 + tm->tm_mday)
		year--;
	*tm = (struct tm){
		.tm_year = year - 1900, .tm_mon = month - 1, .tm_mday = day
	};
	timegm(tm); /* turns 30 February into March */
	tm->tm_isdst = -1;
	return year >= 1970 && tm->tm_mon == month - 1 && tm->tm_mday == day;
}

/* "z", "utc", "+01:00" or "-0500". */
static bool
read_zone(int *east_s, const char *s)
{
	int sign = *s == '-' ? -1 : 1, hours, minutes = 0;

	*east_s = 0;
	if (globs_match("z utc", s))
		return true;
	if ((!skip(&s, "+") && !skip(&s, "-")) || !number(&s, 2, &hours))
		return false;
	if ((skip(&s, ":") || *s != '\0') && !number(&s, 2, &minutes))
		return false;
	*east_s = sign * (hours * 60 + minutes) * 60;
	return *s == '\0' && hours <= 14 && minutes < 60;
}

/* When summer time ends, a local time comes twice; when it begins, never. This
 * returns the earlier reading, so "up to then" includes nothing later. */
static int64_t
earliest_ms(struct tm typed)
{
	const int64_t as_utc_ms = (int64_t)timegm(&typed) * 1000;
	const long was_s = local(as_utc_ms - DAY_MS).tm_gmtoff;
	const long then_s = local(as_utc_ms + DAY_MS).tm_gmtoff;
	const int64_t by_old_ms = as_utc_ms - was_s * 1000;

	return local(by_old_ms).tm_gmtoff == was_s ? by_old_ms :
						     as_utc_ms - then_s * 1000;
}

static bool
read_clock(struct moment *out, struct tm tm, const char *s, const char *gap)
{
	bool has_minutes, has_seconds;
	int east_s;

	if (!number(&s, 2, &tm.tm_hour))
		return false;
	has_minutes = skip(&s, gap);
	if (has_minutes && !number(&s, 2, &tm.tm_min))
		return false;
	has_seconds = has_minutes && skip(&s, gap);
	if ((has_seconds && !number(&s, 2, &tm.tm_sec)) || tm.tm_hour > 23 ||
	    tm.tm_min > 59 || tm.tm_sec > 59)
		return false;
	if (has_seconds && skip(&s, "."))
		s += strspn(s, DIGITS);
	skip(&s, " ");
	if (globs_match("am pm", s) && tm.tm_hour >= 1 && tm.tm_hour <= 12) {
		tm.tm_hour = tm.tm_hour % 12 + (*s == 'p' ? 12 : 0);
		s += strlen(s);
	} else if (!has_minutes) {
		return false;
	}
	/* A zone needs a date, or "22:00-06:00" would pass for one time. */
	if (*s == '\0')
		out->ms = earliest_ms(tm);
	else if (out->kind != MOMENT_CLOCK && read_zone(&east_s, s))
		out->ms = ((int64_t)timegm(&tm) - east_s) * 1000;
	else
		return false;
	out->last_ms = out->ms + (has_seconds ? 1000 : 60000) - 1;
	return true;
}

static bool
read_calendar(struct moment *out, const char *s, int64_t now_ms)
{
	size_t digits = strspn(s, DIGITS);
	bool compact = digits == strlen("20261120");
	struct tm tm = local(now_ms);

	tm.tm_hour = tm.tm_min = tm.tm_sec = 0;
	if (s[digits] == ':' ||
	    globs_match("am pm", s + digits + (s[digits] == ' '))) {
		out->kind = MOMENT_CLOCK;
		return read_clock(out, tm, s, ":");
	}
	if (skip(&s, "yesterday"))
		tm.tm_mday--;
	else if (!skip(&s, "today") && !read_weekday(&tm, &s) &&
	    !read_date(&tm, &s, compact ? "" : "-"))
		return false;
	if (skip(&s, " at ") || skip(&s, " ") || skip(&s, "t"))
		return read_clock(out, tm, s + strspn(s, " "),
		    compact ? "" : ":");
	out->kind = MOMENT_DAY;
	out->ms = (int64_t)mktime(&tm) * 1000;
	out->last_ms = moment_add_days(out->ms, 1) - 1;
	return *s == '\0';
}

bool
moment_read(struct moment *out, const char *text, int64_t now_ms)
{
	char s[TYPED_MAX];
	size_t n =
	    (size_t)snprintf(s, sizeof s, "%s", text + strspn(text, " "));
	int64_t age = 0;
	bool is_age;

	if (n >= sizeof s)
		return false;
	while (n > 0 && isspace((unsigned char)s[n - 1]))
		s[--n] = '\0';
	if (n > 4 && strcmp(s + n - 4, " ago") == 0)
		s[n - 4] = '\0';
	is_age = read_age(&age, s); /* in its own case, as 1M is no minute */
	for (size_t i = 0; i < n; i++)
		s[i] = (char)tolower((unsigned char)s[i]);
	out->kind = MOMENT_INSTANT;
	if (is_age || strcmp(s, "now") == 0 || strcmp(s, "latest") == 0)
		out->ms = age < now_ms ? now_ms - age : 0;
	else if (n == EPOCH_DIGITS && strspn(s, DIGITS) == n)
		out->ms = strtoll(s, NULL, 10);
	else
		return read_calendar(out, s, now_ms);
	out->last_ms = out->ms;
	return true;
}

bool
moment_read_past(struct moment *out, const char *text, int64_t now_ms)
{
	if (!moment_read(out, text, now_ms))
		return false;
	if (out->kind == MOMENT_CLOCK && out->ms > now_ms)
		return moment_read(out, text, moment_add_days(now_ms, -1));
	return out->ms <= now_ms;
}
