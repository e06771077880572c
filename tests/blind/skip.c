/* Preloaded by the blind test, which need not sit out xendeck's time limits.
 * The steady clocks are ahead by a second for each byte of the file
 * $BLIND_SKIP. */
#define _GNU_SOURCE
#include <poll.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

enum { SLICE_MS = 500 };

int
clock_gettime(clockid_t clock, struct timespec *now)
{
	const char *file = getenv("BLIND_SKIP");
	int r = (int)syscall(SYS_clock_gettime, clock, now);
	struct stat st;

	if (r == 0 && (clock == CLOCK_BOOTTIME || clock == CLOCK_MONOTONIC) &&
	    file != NULL && stat(file, &st) == 0)
		now->tv_sec += st.st_size;
	return r;
}

static long
now_ms(void)
{
	struct timespec now = { 0 };

	clock_gettime(CLOCK_MONOTONIC, &now);
	return now.tv_sec * 1000 + now.tv_nsec / 1000000;
}

int
poll(struct pollfd *fds, nfds_t n, int timeout_ms)
{
	long left = timeout_ms, end = now_ms() + left;
	int r;

	if (timeout_ms < 0)
		return ppoll(fds, n, NULL, NULL);
	do {
		long ms = left < SLICE_MS ? left : SLICE_MS;

		r = ppoll(fds, n, &(struct timespec){ .tv_nsec = ms * 1000000 },
		    NULL);
	} while (r == 0 && (left = end - now_ms()) > 0);
	return r;
}
