/* Reads and writes times in UTC. POSIX has no inverse of gmtime. */
#include "core/base/utc.h"

#include <stdio.h>
#include <string.h>
#include <time.h>

static int
number_at(const char *digits, size_t n)
{
	int value = 0;

	for (size_t i = 0; i < n; i++)
		value = value * 10 + (digits[i] - '0');
	return value;
}

static int64_t
leap_days_until(int year)
{
	return year / 4 - year / 100 + year / 400;
}

int64_t
utc_parse_ms(const char *text)
{
	static const int before[] = { 0, 31, 59, 90, 120, 151, 181, 212, 243,
		273, 304, 334 };
	static const char digits[] = "0123456789";
	int year, month;
	int64_t days, minutes;

	if (strspn(text, digits) != 8 || text[8] != 'T' ||
	    strspn(text + 9, digits) != 6 || text[15] != 'Z')
		return -1;
	year = number_at(text, 4);
	month = number_at(text + 4, 2);
	if (year < 1970 || month < 1 || month > 12)
		return -1;
	days = (year - 1970) * INT64_C(365) +
	    leap_days_until(month > 2 ? year : year - 1) -
	    leap_days_until(1969) + before[month - 1] + number_at(text + 6, 2) -
	    1;
	minutes =
	    (days * 24 + number_at(text + 9, 2)) * 60 + number_at(text + 11, 2);
	return (minutes * 60 + number_at(text + 13, 2)) * 1000;
}

const char *
utc_text(char out[UTC_TEXT], int64_t ms)
{
	const time_t when = (time_t)(ms / 1000);
	struct tm tm;

	if (ms < 0 || gmtime_r(&when, &tm) == NULL ||
	    strftime(out, UTC_TEXT, "%Y-%m-%dT%H:%M:%SZ", &tm) == 0)
		out[0] = '\0';
	return out;
}

int64_t
utc_text_ms(const char *text)
{
	char plain[UTC_TEXT], again[UTC_TEXT];
	int64_t ms;

	if (strlen(text) != strlen("2026-01-31T02:00:00Z"))
		return -1;
	snprintf(plain, sizeof plain, "%.4s%.2s%.5s%.2s%.3s", text, text + 5,
	    text + 8, text + 14, text + 17);
	ms = utc_parse_ms(plain);
	return strcmp(utc_text(again, ms), text) == 0 ? ms : -1;
}
