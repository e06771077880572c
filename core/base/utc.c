/* Reads and writes times in UTC. */
#define _DEFAULT_SOURCE /* timegm */
#include "core/base/utc.h"

#include <string.h>
#include <time.h>

#define STAMP "%Y%m%dT%H%M%SZ"

static int64_t
parse_ms(const char *text, const char *format)
{
	struct tm tm = { 0 };
	int64_t seconds =
	    strptime(text, format, &tm) != NULL ? timegm(&tm) : -1;

	return seconds >= 0 ? seconds * 1000 : -1;
}

/* strptime alone would take blanks and shorter numbers. */
int64_t
utc_parse_ms(const char *text)
{
	static const char digits[] = "0123456789";

	if (strspn(text, digits) != 8 || text[8] != 'T' ||
	    strspn(text + 9, digits) != 6)
		return -1;
	return parse_ms(text, STAMP);
}

const char *
utc_stamp(char out[UTC_STAMP], int64_t ms)
{
	const time_t when = (time_t)(ms / 1000);
	struct tm tm;

	if (ms < 0 || gmtime_r(&when, &tm) == NULL ||
	    strftime(out, UTC_STAMP, STAMP, &tm) == 0)
		memcpy(out, "19700101T000000Z", UTC_STAMP);
	return out;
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
	const int64_t ms = parse_ms(text, "%Y-%m-%dT%H:%M:%SZ");
	char again[UTC_TEXT];

	return strcmp(utc_text(again, ms), text) == 0 ? ms : -1;
}
