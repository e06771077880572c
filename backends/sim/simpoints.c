/* A day of hourly backups, and what the default retention has left of half a
 * year. The times are round, so each run of the demo has the same IDs. */
#include "backends/sim/simpoints.h"

#include <string.h>

#include "backends/sim/simstory.h"
#include "core/base/hash.h"

#define HOUR_MS INT64_C(3600000)
#define SURGED  "db1"

enum { HOURS = 24, SURGE_HOURS_AGO = 3, NIGHT_MINUTE = 2 * 60 + 30 };

/* The history has the nights 0, 1, 2 and 7. */
size_t
simpoints_times(int64_t out[SIMPOINTS_MAX], int64_t now_ms)
{
	static const int nights[] = { 170, 140, 110, 80, 50, 33, 26, 19, 12, 6,
		5, 4, 3 };
	size_t n = 0;

	for (size_t i = 0; i < sizeof nights / sizeof nights[0]; i++)
		out[n++] =
		    simstory_moment(now_ms / 1000, nights[i], NIGHT_MINUTE) *
		    1000;
	for (int hours = HOURS - 1; hours >= 0; hours--)
		out[n++] = simstory_hourly_ms(now_ms) - hours * HOUR_MS;
	return n;
}

bool
simpoints_is_surge(const char *vm, int64_t ms, int64_t now_ms)
{
	return strcmp(vm, SURGED) == 0 &&
	    ms == simstory_hourly_ms(now_ms) - SURGE_HOURS_AGO * HOUR_MS;
}

/* A working day, with some noise. */
int64_t
simpoints_usual_kb(const char *vm, int64_t ms)
{
	static const int mib[HOURS] = { 30, 24, 70, 40, 20, 26, 45, 80, 130,
		170, 190, 180, 140, 165, 185, 175, 150, 120, 95, 80, 70, 60, 50,
		38 };
	uint64_t noise =
	    hash_more(hash_more(HASH_START, &ms, sizeof ms), vm, strlen(vm));
	int64_t percent = 60 + (int64_t)((noise >> 20) % 70);

	return mib[ms / HOUR_MS % HOURS] * percent * 1024 / 100;
}
