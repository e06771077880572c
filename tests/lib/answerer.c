#define _GNU_SOURCE
#include "tests/lib/answerer.h"

#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include "backends/os/tcp.h"

enum { PIECE = 64 * 1024 };

static void
put(int fd, const char *p, size_t n)
{
	while (n > 0) {
		ssize_t done = send(fd, p, n, MSG_NOSIGNAL);

		if (done < 0)
			_exit(0);
		p += done;
		n -= (size_t)done;
	}
}

_Noreturn static void
talk(int fd, enum answerer_how how)
{
	static char bytes[PIECE];
	ssize_t n;

	put(fd, ANSWERER_GREETING, strlen(ANSWERER_GREETING));
	while (how != ANSWERER_HANGS_UP &&
	    (n = read(fd, bytes, sizeof bytes)) > 0) {
		put(fd, bytes, (size_t)n);
		if (how == ANSWERER_SLOW)
			nanosleep(&(struct timespec){ .tv_nsec = 20000000 },
			    NULL);
	}
	_exit(0);
}

_Noreturn static void
serve(int listener, enum answerer_how how)
{
	prctl(PR_SET_PDEATHSIG, SIGKILL);
	signal(SIGCHLD, SIG_IGN);
	for (;;) {
		struct pollfd p = { .fd = listener, .events = POLLIN };
		int fd;

		poll(&p, 1, -1);
		fd = accept4(listener, NULL, NULL, SOCK_CLOEXEC);
		if (fd >= 0 && fork() == 0) {
			close(listener);
			prctl(PR_SET_PDEATHSIG, SIGKILL);
			talk(fd, how);
		}
		if (fd >= 0)
			close(fd);
	}
}

void
answerer_start(struct answerer *a, enum answerer_how how)
{
	int fd = tcp_listen(0);

	a->port = fd >= 0 ? tcp_port(fd) : -1;
	a->pid = fd >= 0 ? fork() : -1;
	if (a->pid < 0) {
		perror("answerer");
		abort();
	}
	if (a->pid == 0)
		serve(fd, how);
	close(fd);
}

void
answerer_stop(struct answerer *a)
{
	kill(a->pid, SIGKILL);
	waitpid(a->pid, NULL, 0);
}
