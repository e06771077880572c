/* Jobs outlive whoever wanted them: a guest that waits paused for the last step
 * of its migration must not wait for somebody to start another console. */
#include "tui/session/background.h"

#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <unistd.h>

/* Nothing but system calls: it has been forked. */
_Noreturn static void
become(const char *file)
{
	setsid();
	for (int fd = 0; fd < 3; fd++) {
		close(fd);
		open("/dev/null", fd == 0 ? O_RDONLY : O_WRONLY);
	}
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
	pid_t pid;

	/* A terminal that is closed hangs up on whoever is still its. */
	signal(SIGHUP, SIG_IGN);
	pid = fork();
	if (pid == 0)
		become(conf->file);
	if (pid > 0)
		fprintf(stderr, "xendeck: %zu job%s%s%s in the background; "
		    "'xendeck history' shows %s\n", njobs,
		    njobs == 1 ? "" : "s", whose, njobs == 1 ? " runs" : " run",
		    njobs == 1 ? "it" : "them");
	else
		fprintf(stderr, "xendeck: cannot start a process for the "
		    "running jobs: the next xendeck takes them over\n");
}
