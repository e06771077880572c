/* Finds the host that runs guard, and runs a command there. All hosts are asked
 * at once, so a dead one delays nothing while guard runs.
 */
#include "backends/hasync/forward_command.h"

#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "backends/hasync/peer_link.h"
#include "backends/ssh/sshbatch.h"
#include "core/base/mem.h"
#include "core/base/sshopts.h"

extern const char whoami_sh[];

enum {
	PATIENT_MS = 90000,
	IDENTIFY_MS = 30000,
	BRISK_MS = 8000,
	SILENT_MS = 15000
};

/* -1 and why if it gives none. */
static int64_t
read_rank(struct tool *tool, struct err *err)
{
	int64_t rank = -1;
	struct buf text = BUF_INIT(TOOL_CAUSE);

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

/* As await_any, but a long wait says whom it is for. */
static bool
await_aloud(struct pollfd *fds, const struct tool *tools, size_t n,
    int64_t until)
{
	int64_t silent_until = tool_now_ms() + SILENT_MS;

	if (silent_until < until) {
		if (await_any(fds, n, silent_until))
			return true;
		if (tool_now_ms() < silent_until)
			return false; /* a signal */
		for (size_t i = 0; i < n; i++)
			if (fds[i].fd >= 0)
				fprintf(stderr,
				    "xendeck: waiting for %s, which may run "
				    "guard\n",
				    tools[i].name);
	}
	return await_any(fds, n, until);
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
	while (waiting > 0 && highest != LOCAL_STATE_GUARD &&
	    await_aloud(fds, tools, n,
		began + (best != CONF_NO_HOST ? least_ms : most_ms)))
		for (uint32_t i = 0; i < n; i++) {
			int64_t rank;

			if (fds[i].revents == 0 || tool_skip_login(&tools[i]))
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
	*has_guard = highest == LOCAL_STATE_GUARD;
	return best;
}

/* A shared connection has its own time limits, and may be dead. */
static struct hostexec
way_to(const struct conf *conf, uint32_t host, enum forward_command_pace pace)
{
	return (struct hostexec){ conf, conf->hosts[host].name,
		pace != FORWARD_COMMAND_PATIENT ? SSHBATCH_UNSHARED : NULL };
}

uint32_t
forward_command_find(const struct conf *conf, enum forward_command_pace pace,
    bool *has_guard, struct err *err)
{
	struct tool *tools = x_calloc(conf->nhosts, sizeof *tools);
	struct err why = { ERR_FAILED, .msg = "timed out" };
	uint32_t host;

	for (uint32_t i = 0; i < conf->nhosts; i++) {
		tools[i] = TOOL_NONE;
		if (!conf_is_server(conf, i))
			hostexec_start(&tools[i], way_to(conf, i, pace),
			    PEER_LINK_ARGV("rank"), SPAWN_PIPES, &why);
	}
	host = await_ranks(tools, conf->nhosts,
	    pace == FORWARD_COMMAND_PATIENT ? PATIENT_MS : BRISK_MS,
	    pace == FORWARD_COMMAND_URGENT ? BRISK_MS : PATIENT_MS, has_guard,
	    &why);
	if (host == CONF_NO_HOST)
		err_set(err, ERR_UNREACHABLE,
		    "commands run on the hosts, and none of them answers: %s",
		    why.msg);
	for (size_t i = 0; i < conf->nhosts; i++)
		tool_free(&tools[i]);
	x_free(tools);
	return host;
}

static void
read_node(struct forward_command_node *node, struct tool *tool, int64_t until)
{
	struct buf text = BUF_INIT(TOOL_CAUSE);
	int64_t left_ms = until - tool_now_ms();
	char count[GLOBS_WORD];
	const char *rest;

	tool->stall_ms = left_ms > 1000 ? left_ms : 1000;
	node->answers = tool->child.out >= 0 &&
	    tool_finish(tool, &text, &(struct err){ 0 }) == 0;
	rest = text.p;
	if (node->answers && globs_word(&rest, node->cluster) &&
	    globs_word(&rest, count) && globs_word(&rest, node->name))
		node->nhosts = strtoul(count, NULL, 10);
	buf_free(&text);
}

struct forward_command_node *
forward_command_identify(const struct conf *conf)
{
	struct forward_command_node *nodes =
	    x_calloc(conf->nhosts, sizeof *nodes);
	struct tool *tools = x_calloc(conf->nhosts, sizeof *tools);
	int64_t until = tool_now_ms() + IDENTIFY_MS;

	for (uint32_t i = 0; i < conf->nhosts; i++)
		hostexec_start_with(&tools[i],
		    way_to(conf, i, FORWARD_COMMAND_URGENT), SSHOPTS_URGENT,
		    TOOL_ARGV("sh", "-c", whoami_sh), SPAWN_PIPES,
		    &(struct err){ 0 });
	for (uint32_t i = 0; i < conf->nhosts; i++) {
		read_node(&nodes[i], &tools[i], until);
		tool_free(&tools[i]);
	}
	x_free(tools);
	return nodes;
}

/* ssh would use up the input of a script's loop. */
static const char *
input_option(bool reads)
{
	if (isatty(STDIN_FILENO) && (reads || isatty(STDOUT_FILENO)))
		return "-t";
	return reads ? "" : "-n";
}

int
forward_command_run(const struct conf *conf, uint32_t host,
    const char *const *words, bool reads, enum forward_command_pace pace,
    struct err *err)
{
	static const char *const limits[] = { [FORWARD_COMMAND_PATIENT] = "",
		[FORWARD_COMMAND_BRISK] = SSHOPTS_BRISK,
		[FORWARD_COMMAND_URGENT] = SSHOPTS_URGENT };
	char *options = x_asprintf("%s%s", input_option(reads), limits[pace]);
	int status =
	    hostexec_attached(way_to(conf, host, pace), options, words, err);

	x_free(options);
	if (status == TOOL_SSH_FAILED)
		return err_set(err, ERR_UNKNOWN,
		    "lost the connection to %s; xendeck history shows what was "
		    "done",
		    conf->hosts[host].name);
	return status;
}
