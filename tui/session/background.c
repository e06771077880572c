/* Jobs outlive whoever wanted them: a guest that waits paused for the last step
 * of its migration must not wait for somebody to start another console. */
#include "tui/session/background.h"

#include <fcntl.h>
#include <limits.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "core/base/words.h"
#include "tui/session/settings.h"

/* Nothing but system calls: it has been forked. */
_Noreturn static void
become(const char *file, int settings)
{
	setsid();
	for (int fd = 0; fd < 3; fd++) {
		close(fd);
		open("/dev/null", fd == 0 ? O_RDONLY : O_WRONLY);
	}
	dup2(settings, STDIN_FILENO);
	if (file != NULL)
		execl("/proc/self/exe", "xendeck", "-c", file, "carry-on",
		    (char *)NULL);
	else
		execl("/proc/self/exe", "xendeck", "carry-on", (char *)NULL);
	_exit(127);
}

void
background_carry_on(const struct conf *conf, size_t njobs, bool strays)
{
	const char *whose = strays ? ", left by a xendeck that has "
	    "exited," : "";
	int settings = settings_hand_over(conf);
	pid_t pid;

	/* A terminal that is closed hangs up on whoever is still its. */
	signal(SIGHUP, SIG_IGN);
	pid = fork();
	if (pid == 0)
		become(conf->file, settings);
	if (settings >= 0)
		close(settings);
	if (pid > 0)
		fprintf(stderr, "xendeck: %zu job%s%s%s in the background; "
		    "'xendeck history' shows %s\n", njobs,
		    words_plural(njobs), whose, njobs == 1 ? " runs" : " run",
		    njobs == 1 ? "it" : "them");
	else
		fprintf(stderr, "xendeck: cannot start a process for the "
		    "running jobs: the next xendeck takes them over\n");
}

/* The delay lets the journal's writer end, which shares our lock. Until then
 * the settings wait in the place of the output. */
void
background_watch(struct background_watch *w, const struct conf *conf)
{
	static const char script[] = "read -r _; sleep 1; exec \"$@\" <&1 >&2";
	char program[PATH_MAX];
	int ends[2];

	if (strcmp(w->stamp, conf->stamp) != 0)
		background_unwatch(w);
	memcpy(w->stamp, conf->stamp, sizeof w->stamp);
	if (w->pid > 0 || conf->file == NULL ||
	    realpath("/proc/self/exe", program) == NULL || pipe(ends) != 0)
		return;
	fcntl(ends[1], F_SETFD, FD_CLOEXEC);
	w->pid = fork();
	if (w->pid == 0) {
		setsid();
		dup2(ends[0], STDIN_FILENO);
		dup2(open("/dev/null", O_WRONLY), STDOUT_FILENO);
		dup2(STDOUT_FILENO, STDERR_FILENO);
		dup2(settings_hand_over(conf), STDOUT_FILENO);
		execl("/bin/sh", "sh", "-c", script, "sh", program, "-c",
		    conf->file, "carry-on", (char *)NULL);
		_exit(127);
	}
	close(ends[0]);
	w->fd = ends[1];
	if (w->pid < 0)
		close(w->fd);
}

void
background_unwatch(struct background_watch *w)
{
	if (w->pid <= 0)
		return;
	kill(w->pid, SIGKILL);
	waitpid(w->pid, NULL, 0);
	close(w->fd);
	w->pid = 0;
}
