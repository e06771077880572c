/* Restores quorum when all absent hosts are proven off. After each loss of
 * quorum, Corosync's wait_for_all waits for every host. That protects one which
 * boots slowly, but not one which is off. This only lets guard start: it needs
 * its own proofs for each VM. */
#define _GNU_SOURCE
#include "backends/ha/quorum.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backends/fence/peer_probe.h"
#include "backends/ha/second_link.h"
#include "backends/hasetup/corosync_nodes.h"
#include "backends/journal/local_state.h"
#include "backends/step/tool.h"
#include "core/base/mem.h"
#include "core/commands/command.h"

enum {
	QUERY_MS = 60000,
	POLL_MS = 5000,
	WATCH_MS = 10000,
	READY_MS = 300000,
	/* After a power cut, servers and PDUs delay their start. A failover to
	 * a replica would then lose writes for nothing. */
	POWER_ON_MS = 90000,
};

/* Returns how long it must stay off; -1 unless it is off. */
static int64_t
check_off(const struct conf *conf, const char *journal, uint32_t host,
    struct err *err)
{
	int grace_ms = conf->clusters[conf_ha_cluster(conf)].boot_grace_ms;
	struct peer_probe_notes notes = peer_probe_notes(conf, journal, host);

	if (peer_probe_power(conf, host, err) != POWER_OFF)
		return -1;
	if (notes.distrusted || peer_probe_answers(conf, host))
		return err_set(err, ERR_REFUSED,
		    "the fence device of %s may be that of another host",
		    conf->hosts[host].name);
	if (notes.down)
		return 0;
	return grace_ms < POWER_ON_MS ? grace_ms : POWER_ON_MS;
}

/* Sets when each absent host was first seen off, and 0 for the others. Returns
 * how many have not been off for long enough, or -1. */
static int
poll_absent(int64_t *off_since, const struct conf *conf, const char *journal,
    struct err *err)
{
	int waiting = 0;

	if (!peer_probe_lacks_quorum())
		return err_set(err, ERR_REFUSED, "Corosync waits for no host");
	for (uint32_t i = 0; i < conf->nhosts; i++) {
		int64_t wait_ms;
		int member;

		if (conf->hosts[i].is_self || conf_is_server(conf, i))
			continue;
		if ((member = peer_probe_member(conf, i, err)) < 0)
			return -1;
		if (member) {
			off_since[i] = 0;
			continue;
		}
		if ((wait_ms = check_off(conf, journal, i, err)) < 0)
			return -1;
		if (off_since[i] == 0)
			off_since[i] = tool_now_ms();
		waiting += tool_now_ms() - off_since[i] < wait_ms;
	}
	return waiting;
}

/* Towards Pacemaker only: the journal gets no confirmation. */
static int
confirm(const struct conf *conf, uint32_t host, struct err *err)
{
	struct command c = { .argv = NULL };
	struct request r;
	int rc;

	request_init(&r, REQ_FENCE);
	r.host = host;
	r.arg = x_strdup("confirm");
	rc = command_build(&c, conf, &r, err);
	if (rc == 0)
		rc = tool_run((const char *const *)c.argv, NULL, NULL, QUERY_MS,
		    err);
	command_free(&c);
	request_free(&r);
	return rc;
}

int
quorum_restore(const struct conf *conf, const char *journal, struct err *err)
{
	int64_t *off_since = x_calloc(conf->nhosts, sizeof *off_since);
	int rc;

	while ((rc = poll_absent(off_since, conf, journal, err)) > 0)
		tool_sleep(POLL_MS, NULL);
	for (uint32_t i = 0; rc == 0 && i < conf->nhosts; i++)
		if (off_since[i] != 0)
			rc = confirm(conf, i, err);
	x_free(off_since);
	if (rc == 0 && peer_probe_lacks_quorum())
		return err_set(err, ERR_FAILED,
		    "Corosync still has no quorum; see corosync-quorumtool -s");
	return rc;
}

/* Each attempt is a new process, which has the current settings. */
static void
watch(int parent)
{
	struct pollfd end = { parent, POLLIN, 0 };
	struct err last = { 0 };

	while (poll(&end, 1, WATCH_MS) <= 0) {
		struct err err = { 0 };

		corosync_nodes_prune();
		if (peer_probe_lacks_quorum()) {
			if (tool_run(TOOL_ARGV("xendeck", "ha-node", "quorum"),
				NULL, NULL, 0, &err) == 0)
				fputs("Corosync has quorum again\n", stderr);
			else if (strcmp(err.msg, last.msg) != 0)
				fprintf(stderr, "waiting for quorum: %s\n",
				    err.msg);
		}
		last = err;
	}
}

static time_t
settings_changed_at(void)
{
	struct local_state s;
	struct stat st;

	return local_state_init(&s, NULL) == 0 && stat(s.file, &st) == 0 ?
	    st.st_mtime :
	    0;
}

/* Apart from the quorum, as it may wait for a name server. New settings may
 * have a new fence device, and a new member an older Pacemaker. */
static void
keep_ready(int parent)
{
	struct pollfd end = { parent, POLLIN, 0 };
	int64_t due_ms = 0, checked = 0;

	do {
		int64_t changed =
		    settings_changed_at() + peer_probe_membership_changed_ms();

		if (changed == checked && tool_now_ms() < due_ms)
			continue;
		tool_run(TOOL_ARGV("xendeck", "ha-node", "ready"), NULL, NULL,
		    0, NULL);
		checked = changed;
		due_ms = tool_now_ms() + READY_MS;
	} while (poll(&end, 1, WATCH_MS) <= 0);
}

/* The pipe closes when this process exits, or changes to a new program. */
static int
start_child(void (*body)(int parent), struct err *err)
{
	int ends[2];
	pid_t pid = pipe2(ends, O_CLOEXEC) == 0 ? fork() : -1;

	if (pid < 0)
		return err_set(err, ERR_FAILED, "cannot watch the quorum: %s",
		    strerror(errno));
	if (pid == 0) {
		close(ends[1]);
		body(ends[0]);
		_exit(0);
	}
	close(ends[0]);
	return 0;
}

int
quorum_watch(struct err *err)
{
	if (start_child(second_link_keep, err) != 0)
		return -1;
	return start_child(keep_ready, err) == 0 ? start_child(watch, err) : -1;
}
