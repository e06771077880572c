/* A virtual clock, a fixed user and fixed random numbers, linked in by ld
 * --wrap. Time passes only while the program and all its children wait, so that
 * a run is the same on any machine under any load. */
#define _GNU_SOURCE /* MAP_ANONYMOUS */
#include "tests/screenshots/virtual.h"

#include <err.h>
#include <poll.h>
#include <pwd.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <time.h>
#include <unistd.h>

enum {
	EPOCH_S = 1781618400, /* 2026-06-16 14:00 UTC */
	BOOTED_S = 86400,
	CHILDREN = 64,
};

static int64_t before_start;
static int64_t *elapsed_ms = &before_start; /* shared with the children */
static pid_t owner, children[CHILDREN];
static size_t nchildren;

int __real_poll(struct pollfd *v, nfds_t n, int ms);
pid_t __real_fork(void);
int __wrap_poll(struct pollfd *v, nfds_t n, int ms);
pid_t __wrap_fork(void);
int __wrap_clock_gettime(clockid_t id, struct timespec *out);
ssize_t __wrap_getrandom(void *out, size_t n, unsigned flags);
struct passwd *__wrap_getpwuid(uid_t uid);

void
virtual_start(void)
{
	elapsed_ms = mmap(NULL, sizeof *elapsed_ms, PROT_READ | PROT_WRITE,
	    MAP_SHARED | MAP_ANONYMOUS, -1, 0);
	if (elapsed_ms == MAP_FAILED)
		err(1, "mmap");
	owner = getpid();
}

int
__wrap_clock_gettime(clockid_t id, struct timespec *out)
{
	out->tv_sec =
	    (id == CLOCK_REALTIME ? EPOCH_S : BOOTED_S) + *elapsed_ms / 1000;
	out->tv_nsec = *elapsed_ms % 1000 * 1000000;
	return 0;
}

ssize_t
__wrap_getrandom(void *out, size_t n, unsigned flags)
{
	static uint32_t state;

	(void)flags;
	for (size_t i = 0; i < n; i++) {
		state = state * 1664525 + 1013904223;
		((uint8_t *)out)[i] = (uint8_t)(state >> 24);
	}
	return (ssize_t)n;
}

struct passwd *
__wrap_getpwuid(uid_t uid)
{
	static char name[] = "root";
	static struct passwd user = { .pw_name = name };

	(void)uid;
	return &user;
}

pid_t
__wrap_fork(void)
{
	pid_t pid;

	if (nchildren == CHILDREN)
		errx(1, "too many child processes");
	pid = __real_fork();
	if (pid > 0)
		children[nchildren++] = pid;
	return pid;
}

/* As in proc(5); 'Z' if it is gone. */
static char
state_of(pid_t pid)
{
	char path[40], state;
	FILE *f;

	snprintf(path, sizeof path, "/proc/%ld/stat", (long)pid);
	f = fopen(path, "re");
	if (f == NULL)
		return 'Z';
	if (fscanf(f, "%*d %*s %c", &state) != 1)
		state = 'Z';
	fclose(f);
	return state;
}

static void
await_children(void)
{
	for (size_t i = 0; i < nchildren;) {
		char state = state_of(children[i]);

		if (state == 'Z')
			children[i] = children[--nchildren];
		else if (state == 'S')
			i++;
		else
			__real_poll(NULL, 0, 1);
	}
}

int
__wrap_poll(struct pollfd *v, nfds_t n, int ms)
{
	int ready;

	/* A child's timeout would end in real time, and so depend on the load.
	 */
	if (getpid() != owner)
		return __real_poll(v, n, n > 0 && ms > 0 ? -1 : ms);
	if (ms < 0)
		return __real_poll(v, n, ms);
	await_children();
	ready = __real_poll(v, n, 0);
	if (ready == 0)
		*elapsed_ms += ms > 0 ? ms : 1;
	return ready;
}
