/* See lend.h. The terminal's keys are the program's while it runs: ^C and ^\ do
 * not end xendeck then, and ^Z, of which the shell only learns when its own
 * child stops, stops xendeck as soon as it has stopped the program. */
#include "tui/term/lend.h"

#include <errno.h>
#include <signal.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/wait.h>
#include <unistd.h>

static const int taken[] = { SIGINT, SIGQUIT, SIGTSTP };

enum { TAKEN = sizeof taken / sizeof taken[0] };

static void
become(char *const argv[])
{
	sigset_t none;

	for (size_t i = 0; i < TAKEN; i++)
		signal(taken[i], SIG_DFL);
	signal(SIGPIPE, SIG_DFL);
	sigemptyset(&none);
	sigprocmask(SIG_SETMASK, &none, NULL);
	execvp(argv[0], argv);
	_exit(127);
}

static int
await(pid_t pid, void (*turn)(void *arg), void *arg)
{
	int status = 0;
	pid_t got;

	for (;;) {
		got = waitpid(pid, &status, WNOHANG | WUNTRACED);
		if (got < 0 && errno != EINTR)
			return -1;
		if (got == pid && WIFSTOPPED(status))
			raise(SIGSTOP);
		else if (got == pid)
			return status;
		turn(arg);
	}
}

int
lend_terminal(const char *const argv[], void (*turn)(void *arg), void *arg)
{
	struct sigaction ignore = { .sa_handler = SIG_IGN }, old[TAKEN];
	int status;
	pid_t pid;

	for (size_t i = 0; i < TAKEN; i++)
		sigaction(taken[i], &ignore, &old[i]);
	pid = fork();
	if (pid == 0) /* execvp changes none of them */
		become((char *const *)(uintptr_t)argv);
	status = pid > 0 ? await(pid, turn, arg) : -1;
	for (size_t i = 0; i < TAKEN; i++)
		sigaction(taken[i], &old[i], NULL);
	return status;
}
