/* The time zone of a forwarded command. The C library knows one zone at a time,
 * which the variable TZ names. */
#include "tui/term/zone.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "core/base/mem.h"
#include "tui/term/text.h"

#define DATABASE "zoneinfo/"

/* Returns out: a zone without summer time. POSIX counts westwards. */
static const char *
fixed_zone(char out[ZONE_TEXT], long ahead_s)
{
	const long hours = labs(ahead_s) / 3600;
	const long minutes = labs(ahead_s) / 60 % 60;

	snprintf(out, ZONE_TEXT, "<%c%02ld%02ld>%c%ld:%02ld",
	    ahead_s < 0 ? '-' : '+', hours, minutes, ahead_s < 0 ? '+' : '-',
	    hours, minutes);
	return out;
}

/* NULL is the machine's own zone. */
static void
use(const char *zone)
{
	if (zone != NULL)
		setenv("TZ", zone, 1);
	else
		unsetenv("TZ");
	tzset();
}

const char *
zone_letters(char out[ZONE_LETTERS], int64_t wall_ms)
{
	const time_t s = wall_ms / 1000;
	struct tm local;

	if (localtime_r(&s, &local) == NULL ||
	    strftime(out, ZONE_LETTERS, "%Z", &local) == 0)
		snprintf(out, ZONE_LETTERS, "local time");
	return out;
}

const char *
zone_name(char out[ZONE_TEXT], int64_t now_ms)
{
	char link[ZONE_TEXT] = "";
	const char *name = getenv("TZ");

	if (name == NULL &&
	    readlink("/etc/localtime", link, sizeof link - 1) > 0 &&
	    (name = strstr(link, DATABASE)) != NULL)
		name += strlen(DATABASE);
	if (name == NULL)
		return fixed_zone(out, text_ahead_s(now_ms));
	snprintf(out, ZONE_TEXT, "%s", name);
	return out;
}

void
zone_arrive(int64_t now_ms)
{
	const char *ahead = getenv(ZONE_CALLER);
	char zone[ZONE_TEXT];

	if (ahead != NULL && strtol(ahead, NULL, 10) != text_ahead_s(now_ms))
		use(fixed_zone(zone, strtol(ahead, NULL, 10)));
}

void
zone_leave(void)
{
	if (getenv(ZONE_CALLER) != NULL)
		use(NULL);
	unsetenv(ZONE_CALLER);
}

int32_t
zone_own_ahead_s(int64_t wall_ms)
{
	int32_t ahead_s;
	char *callers;

	if (getenv(ZONE_CALLER) == NULL)
		return text_ahead_s(wall_ms);
	callers = x_strdup(getenv("TZ"));
	use(NULL);
	ahead_s = text_ahead_s(wall_ms);
	use(callers);
	x_free(callers);
	return ahead_s;
}
