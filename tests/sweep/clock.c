/* The clocks of a sweep, which sweep_pass moves. A test that brings wrappers of
 * its own for these two calls does not link this file. */
#include <poll.h>
#include <time.h>

#include "tests/sweep/trial.h"

WRAP(poll);
WRAP(clock_gettime);

/* A sleep only moves the clocks. A short one waits for a child, and is real. */
int
my_poll(struct pollfd *fds, nfds_t n, int ms)
{
	enum { SHORT_MS = 10, NAP_NS = 200 * 1000 };

	if (n > 0)
		return real_poll(fds, n, ms);
	if (ms <= SHORT_MS)
		return nanosleep(&(struct timespec){ 0, NAP_NS }, NULL);
	sweep_pass(ms);
	return 0;
}

int
my_clock_gettime(clockid_t clock, struct timespec *now)
{
	int rc = real_clock_gettime(clock, now);
	int64_t ns = now->tv_nsec + trial->ahead_ms % 1000 * 1000000;

	now->tv_sec += trial->ahead_ms / 1000 + ns / 1000000000;
	now->tv_nsec = ns % 1000000000;
	return rc;
}
