/* All hosts are asked at once, so a dead one delays nothing while guard runs.
 */
#include "backends/ha/haforward.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "backends/ha/hapeer.h"
#include "backends/os/argvcopy.h"
#include "backends/pool/hostcall.h"
#include "backends/ssh/sshbatch.h"
#include "core/base/mem.h"

enum { PATIENT_MS = 90000, BRISK_MS = 8000 };

/* -1 and why if it gives none. */
static int64_t
read_rank(struct tool *tool, struct err *err)
{
	int64_t rank = -1;
	struct buf text;

	buf_init(&text, TOOL_CAUSE);
	tool->stall_ms = BRISK_MS;
	if (tool_finish(tool, &text, err) == 0 && text.len > 0)
		rank = strtoll(text.p, NULL, 10);
	buf_free(&text);
	return rank;
}

static bool
await_any(struct pollfd *fds, size_t n, int64_t until)
{
	int64_t left = until - tool_now_ms();

	return poll(fds, n, left > 0 ? (int)left : 0) > 0;
}

/* Waits `least_ms` for guard's host, and `most_ms` for any. */
static uint32_t
await_ranks(struct tool *tools, size_t n, int least_ms, int most_ms,
    bool *has_guard, struct err *err)
{
	int64_t began = tool_now_ms();
	struct pollfd *fds = x_calloc(n, sizeof *fds);
	uint32_t best = CONF_NO_HOST;
	int64_t highest = 0;
	size_t waiting = 0;

	for (size_t i = 0; i < n; i++) {
		fds[i] = (struct pollfd){ tools[i].child.out, POLLIN, 0 };
		waiting += fds[i].fd >= 0;
	}
	while (waiting > 0 && highest != HASTATE_GUARD &&
	    await_any(fds, n,
		began + (best != CONF_NO_HOST ? least_ms : most_ms)))
		for (uint32_t i = 0; i < n; i++) {
			int64_t rank;

			if (fds[i].revents == 0)
				continue;
			fds[i].fd = -1;
			waiting--;
			rank = read_rank(&tools[i], err);
			if (rank > highest || (rank == highest && i < best)) {
				highest = rank;
				best = i;
			}
		}
	x_free(fds);
	*has_guard = highest == HASTATE_GUARD;
	return best;
}

/* A shared connection has its own time limits, and may be dead. */
static struct taskrun
caller(const struct conf *conf, enum haforward_pace pace)
{
	return (struct taskrun){ .conf = conf,
		.ssh = pace != HAFORWARD_PATIENT ? SSHBATCH_UNSHARED : NULL };
}

uint32_t
haforward_find(const struct conf *conf, enum haforward_pace pace,
    bool *has_guard, struct err *err)
{
	struct tool *tools = x_calloc(conf->nhosts, sizeof *tools);
	struct err why = { ERR_FAILED, .msg = "timed out" };
	struct taskrun t = caller(conf, pace);
	uint32_t host;

	for (uint32_t i = 0; i < conf->nhosts; i++) {
		tools[i] = TOOL_NONE;
		if (!conf_is_server(conf, i))
			hapeer_start(&tools[i], &t, conf->hosts[i].name,
			    TOOL_ARGV("rank"), &why);
	}
	host = await_ranks(tools, conf->nhosts,
	    pace == HAFORWARD_PATIENT ? PATIENT_MS : BRISK_MS,
	    pace == HAFORWARD_URGENT ? BRISK_MS : PATIENT_MS, has_guard, &why);
	if (host == CONF_NO_HOST)
		err_set(err, ERR_UNREACHABLE,
		    "commands run on the hosts, and none of them answers: %s",
		    why.msg);
	for (size_t i = 0; i < conf->nhosts; i++)
		tool_free(&tools[i]);
	x_free(tools);
	arena_free(&t.mem);
	return host;
}

/* ssh would use up the input of a script's loop. Of two values for an option,
 * it takes the first. It gives up one interval after the last probe. */
static char **
with_streams(char *const *argv, bool reads, enum haforward_pace pace)
{
	char **out = argvcopy_new(TOOL_ARGV(argv[0]));

	if (strcmp(argv[0], "ssh") == 0 && isatty(STDIN_FILENO) &&
	    (reads || isatty(STDOUT_FILENO)))
		out = argvcopy_add(out, "-t");
	else if (strcmp(argv[0], "ssh") == 0 && !reads)
		out = argvcopy_add(out, "-n");
	if (strcmp(argv[0], "ssh") == 0 && pace != HAFORWARD_PATIENT) {
		out = argvcopy_add(out, "-oServerAliveInterval=1");
		out = argvcopy_add(out, "-oServerAliveCountMax=7");
	}
	if (strcmp(argv[0], "ssh") == 0 && pace == HAFORWARD_URGENT)
		out = argvcopy_add(out, "-oConnectTimeout=8");
	while (*++argv != NULL)
		out = argvcopy_add(out, *argv);
	return out;
}

/* As a shell reports it; or -1. */
static int
run_attached(char *const *argv)
{
	pid_t pid = fork();
	int status;

	if (pid == 0) {
		prctl(PR_SET_PDEATHSIG, SIGTERM);
		execvp(argv[0], argv);
		_exit(TOOL_SSH_FAILED);
	}
	if (pid < 0 || waitpid(pid, &status, 0) != pid)
		return -1;
	return WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
}

int
haforward_run(const struct conf *conf, uint32_t host, const char *const *words,
    bool reads, enum haforward_pace pace, struct err *err)
{
	const char *name = conf->hosts[host].name;
	struct taskrun t = caller(conf, pace);
	char **plain = hostcall_command(&t, name, words, err), **argv;
	int status;

	arena_free(&t.mem);
	if (plain == NULL)
		return -1;
	argv = with_streams(plain, reads, pace);
	status = run_attached(argv);
	argvcopy_free(argv);
	argvcopy_free(plain);
	if (status < 0 || status == TOOL_SSH_FAILED)
		return err_set(err, ERR_UNKNOWN,
		    "lost the connection to %s; xendeck history shows what was "
		    "done",
		    name);
	return status;
}
