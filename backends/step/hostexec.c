/* Commands on hosts. They go through OpenSSH's ssh, apart from the console's
 * own connections. The login's shell prints the opening mark, so the program at
 * the other end may be of any version. */
#define _GNU_SOURCE /* F_SETPIPE_SZ */
#include "backends/step/hostexec.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "backends/observe/link.h"
#include "backends/os/argvcopy.h"
#include "backends/os/sudo.h"
#include "backends/ssh/sshbatch.h"
#include "core/base/mem.h"

enum { REQUEST_ROOM = 64 * 1024 }; /* as in a pipe of the usual size */

static const struct conf_host *
find_host(struct hostexec to, struct err *err)
{
	uint32_t i = conf_find_host(to.conf, to.host);

	if (i != CONF_NO_HOST && to.conf->hosts[i].transport != TRANSPORT_SIM)
		return &to.conf->hosts[i];
	err_set(err, ERR_FAILED, "%s is not a real host", to.host);
	return NULL;
}

static char **
join(const char *const *first, const char *const *rest)
{
	char **argv = argvcopy_new(first);

	for (; *rest != NULL; rest++)
		argv = argvcopy_add(argv, *rest);
	return argv;
}

/* On this machine, this process knows who it is. */
static bool
may_need_sudo(const struct conf_host *h)
{
	return conf_may_need_sudo(h) && !(link_is_local(h) && geteuid() == 0);
}

static char **
as_root(const struct conf_host *h, const char *const *words)
{
	static const char decide[] = "if " SUDO_IS_NEEDED(
	    "sh") "; then shift; exec sudo -n sh -c '" SUDO_FULL_PATH
		  "; exec \"$@\"' xendeck \"$@\"; fi; shift; exec \"$@\"";

	if (!may_need_sudo(h))
		return argvcopy_new(words);
	return join(TOOL_ARGV("sh", "-c", decide, "xendeck", sudo_mode(h)),
	    words);
}

static char **
command(struct hostexec to, const char *options, const char *lead,
    const char *const *words, struct err *err)
{
	const struct conf_host *h = find_host(to, err);
	char **argv, **ssh;

	if (h == NULL)
		return NULL;
	argv = as_root(h, words);
	if (link_is_local(h))
		return argv;
	ssh = sshbatch_argv(h, (struct sshbatch){ to.sockets, options, lead },
	    (const char *const *)argv, err);
	argvcopy_free(argv);
	return ssh;
}

char **
hostexec_argv(struct hostexec to, const char *const *words, struct err *err)
{
	return command(to, NULL, TOOL_OPENING, words, err);
}

int
hostexec_start(struct tool *tool, struct hostexec to, const char *const *words,
    enum spawn_mode mode, struct err *err)
{
	return hostexec_start_with(tool, to, NULL, words, mode, err);
}

int
hostexec_start_with(struct tool *tool, struct hostexec to, const char *options,
    const char *const *words, enum spawn_mode mode, struct err *err)
{
	char **argv = command(to, options, TOOL_OPENING, words, err);
	int rc = -1;

	*tool = TOOL_NONE;
	if (argv != NULL)
		rc = tool_start(tool, to.host, (const char *const *)argv, mode,
		    err);
	if (tool->is_ssh)
		tool_expect_mark(tool);
	argvcopy_free(argv);
	return rc;
}

/* Writes the script into a pipe that holds all of it, so that no caller waits
 * for a login. If the shell has ended, the caller's next use of it says why. */
static int
send_script(struct tool *tool, const struct buf *script, struct err *err)
{
	ssize_t n;
	size_t put;
	int rc;

	fcntl(tool->child.in, F_SETPIPE_SZ, (int)script->len + REQUEST_ROOM);
	n = write(tool->child.in, script->p, script->len);
	if (n < 0 && errno == EPIPE)
		return 0;
	put = n > 0 ? (size_t)n : 0;
	/* The recovery after a cancel needs its shell too. */
	tool->insist = true;
	rc = tool_write(tool, script->p + put, script->len - put, err);
	tool->insist = false;
	if (rc != 0 && err != NULL && tool->status == TOOL_SSH_FAILED)
		err->kind = ERR_UNREACHABLE;
	return rc;
}

/* The script leads standard input: sudo logs a command line, and Linux limits
 * its length. dd reads no further than the script. One that is cut short only
 * defines functions, and lacks the `exit` that skips the loader's complaint. */
int
hostexec_script(struct tool *tool, struct hostexec to, const char *const *parts,
    const char *const *words, enum spawn_mode mode, struct err *err)
{
	struct buf script = BUF_INIT(TOOL_OUTPUT_MAX);
	char *loader, **argv;
	int rc;

	for (; *parts != NULL; parts++)
		buf_puts(&script, *parts);
	buf_puts(&script, "\nexit\n");
	loader = x_asprintf("echo " TOOL_MARK " >&2; eval \"$(command -p dd "
			    "bs=%zu count=1 iflag=fullblock status=none)\"; "
			    "echo dd could not read the script from standard "
			    "input >&2; exit 1",
	    script.len);
	argv = join(TOOL_ARGV("sh", "-c", loader, "xendeck-host"), words);
	rc = hostexec_start(tool, to, (const char *const *)argv, mode, err);
	if (rc == 0)
		rc = send_script(tool, &script, err);
	argvcopy_free(argv);
	x_free(loader);
	buf_free(&script);
	return rc;
}

/* ssh makes its standard error non-blocking, and ours may be the same pipe. */
static void
pass_output(int from)
{
	struct tool ssh = { .child.out = from };
	char block[65536];
	ssize_t n, put;

	for (tool_expect_mark(&ssh); tool_skip_login(&ssh);)
		continue;
	while ((n = read(from, block, sizeof block)) > 0)
		for (ssize_t at = 0; at < n;) {
			poll(&(struct pollfd){ STDOUT_FILENO, POLLOUT, 0 }, 1,
			    -1);
			put =
			    write(STDOUT_FILENO, block + at, (size_t)(n - at));
			if (put < 0 && errno != EAGAIN)
				return;
			if (put > 0)
				at += put;
		}
}

static int
run_attached(char *const *argv, bool is_marked)
{
	int ends[2] = { -1, -1 }, status;
	pid_t pid = is_marked && pipe(ends) != 0 ? -1 : fork();

	if (pid == 0) {
		prctl(PR_SET_PDEATHSIG, SIGTERM);
		if (is_marked)
			dup2(ends[1], STDOUT_FILENO);
		spawn_close_fd(&ends[0]);
		spawn_close_fd(&ends[1]);
		execvp(argv[0], argv);
		_exit(TOOL_SSH_FAILED);
	}
	spawn_close_fd(&ends[1]);
	if (is_marked)
		pass_output(ends[0]);
	spawn_close_fd(&ends[0]);
	if (pid < 0 || waitpid(pid, &status, 0) != pid)
		return TOOL_SSH_FAILED;
	return WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
}

/* On a terminal, the login's text does no harm. */
int
hostexec_attached(struct hostexec to, const char *options,
    const char *const *words, struct err *err)
{
	const char *lead = isatty(STDOUT_FILENO) ? NULL : TOOL_OPENING;
	char **argv = command(to, options, lead, words, err);
	int status = -1;

	if (argv != NULL)
		status = run_attached(argv,
		    lead != NULL && strcmp(argv[0], "ssh") == 0);
	argvcopy_free(argv);
	return status;
}
