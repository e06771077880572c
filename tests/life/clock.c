/* Preloaded by the life test: shifts the wall clock by $LIFE_CLOCK seconds. */
#define _DEFAULT_SOURCE
#include <stdlib.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

int
clock_gettime(clockid_t clock, struct timespec *now)
{
	const char *shift = getenv("LIFE_CLOCK");
	int r = (int)syscall(SYS_clock_gettime, clock, now);

	if (r == 0 && clock == CLOCK_REALTIME && shift != NULL)
		now->tv_sec += strtol(shift, NULL, 10);
	return r;
}

time_t
time(time_t *out)
{
	struct timespec now = { 0 };

	clock_gettime(CLOCK_REALTIME, &now);
	if (out != NULL)
		*out = now.tv_sec;
	return now.tv_sec;
}
