/* Asks Corosync, the network and the fence devices about a peer, and cuts its
 * power. The devices run with the same script and settings as guard tests, so a
 * new one needs no change to the CIB. */
#include "backends/fence/peer_probe.h"

#include <glob.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>

#include "backends/fence/bmc_identity.h"
#include "backends/journal/journal.h"
#include "backends/os/clock.h"
#include "backends/step/tool.h"
#include "core/base/globs.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/commands/command.h"
#include "core/ha/witness.h"
#include "core/model/notice.h"
#include "core/safety/safety.h"
#include "core/validate/conf_fence.h"

extern const char neighbours_sh[];

enum { MEMBERS_MS = 60000, NEIGHBOURS_MS = 30000, PING_MS = 5000 };
enum { EXIT_POWER_ON = 10, EXIT_SWAPPED = 11 }; /* of fence.sh */
enum { QUORATE = 0, NOT_QUORATE = 2 };          /* corosync-quorumtool(8) */

int
peer_probe_member(const struct conf *conf, uint32_t host, struct err *err)
{
	struct buf out;
	int rc;

	buf_init(&out, TOOL_OUTPUT_MAX);
	buf_puts(&out, "");
	rc = tool_run(TOOL_ARGV("crm_node", "-p"), NULL, &out, MEMBERS_MS, err);
	out.p[strcspn(out.p, "\n")] = '\0';
	if (rc == 0 && out.p[0] == '\0')
		rc = err_set(err, ERR_FAILED, "crm_node lists none");
	if (rc == 0)
		rc = globs_match(out.p, conf->hosts[host].name);
	else
		err_prefix(err, "Corosync's members are unknown");
	buf_free(&out);
	return rc;
}

static int
ask_quorum(void)
{
	return tool_status(TOOL_ARGV("corosync-quorumtool", "-s"), NULL,
	    MEMBERS_MS, NULL);
}

bool
peer_probe_has_quorum(void)
{
	return ask_quorum() == QUORATE;
}

bool
peer_probe_lacks_quorum(void)
{
	return ask_quorum() == NOT_QUORATE;
}

/* The answer is "KEY (u32) = VALUE". */
int64_t
peer_probe_token_ms(void)
{
	const char *value;
	struct buf out;
	int64_t ms = 0;

	buf_init(&out, TOOL_CAUSE);
	buf_puts(&out, "");
	if (tool_run(TOOL_ARGV("corosync-cmapctl", "-g",
			 "runtime.config.totem.token"),
		NULL, &out, MEMBERS_MS, NULL) == 0 &&
	    (value = strchr(out.p, '=')) != NULL)
		ms = strtoll(value + 1, NULL, 10);
	buf_free(&out);
	return ms > 0 && ms <= INT32_MAX ? ms : 0;
}

static int64_t
ms_of(struct timespec t)
{
	return (int64_t)t.tv_sec * 1000 + t.tv_nsec / 1000000;
}

/* Corosync stores the ID of each new ring: see memb_state_commit_enter() in its
 * totemsrp.c. Files of earlier node IDs may remain. */
int64_t
peer_probe_membership_changed_ms(void)
{
	int64_t changed_ms = 0;
	glob_t files = { 0 };
	struct stat st;

	glob("/var/lib/corosync/ringid_*", 0, NULL, &files);
	for (size_t i = 0; i < files.gl_pathc; i++)
		if (stat(files.gl_pathv[i], &st) == 0 &&
		    ms_of(st.st_mtim) > changed_ms)
			changed_ms = ms_of(st.st_mtim);
	globfree(&files);
	return changed_ms;
}

int64_t
peer_probe_membership_age_ms(void)
{
	return clock_wall_ms() - peer_probe_membership_changed_ms();
}

/* With a deadline, ping repeats until the first reply. */
bool
peer_probe_ping(const char *address)
{
	return tool_run(TOOL_ARGV("ping", "-n", "-c", "1", "-i", "0.2", "-w",
			    "1", "--", address),
		   NULL, NULL, PING_MS, NULL) == 0;
}

static bool
probe_neighbours(const struct conf_host *h, const char *which)
{
	return tool_run(TOOL_ARGV("sh", "-c", neighbours_sh,
			    "xendeck-neighbours", h->name, h->address, which),
		   NULL, NULL, NEIGHBOURS_MS, NULL) == 0;
}

bool
peer_probe_network_works(const struct conf *conf, uint32_t host)
{
	return probe_neighbours(&conf->hosts[host], "");
}

bool
peer_probe_has_lasting_neighbour(const struct conf *conf, uint32_t host)
{
	return probe_neighbours(&conf->hosts[host], "lasting");
}

bool
peer_probe_answers(const struct conf *conf, uint32_t host)
{
	const char *addresses[WITNESS_OWN_ADDRESSES];
	size_t n = witness_unique_addresses(addresses, conf, host);

	for (size_t i = 0; i < n; i++)
		if (peer_probe_ping(addresses[i]))
			return true;
	return false;
}

/* Returns the status of fence.sh, or -1. Its lines after the first go to the
 * remarks, which may be NULL. */
static int
run_script(const struct conf *conf, uint32_t host, const char *action,
    const char *cut_by, struct buf *remarks, struct err *err)
{
	struct command c = { .argv = NULL };
	struct request r;
	struct buf out;
	int rc;

	request_init(&r, REQ_FENCE);
	r.host = host;
	r.to = conf_self(conf);
	r.arg = x_strdup(action);
	r.arg2 = cut_by != NULL ? x_strdup(cut_by) : NULL;
	buf_init(&out, TOOL_OUTPUT_MAX);
	buf_puts(&out, "");
	rc = command_build(&c, conf, &r, err);
	if (rc == 0)
		rc = tool_status((const char *const *)c.argv, &out, c.limit_ms,
		    err);
	if (rc >= 0)
		err_set(err, ERR_FAILED, "the fence device of %s reports: %.*s",
		    conf->hosts[host].name, (int)strcspn(out.p, "\n"), out.p);
	if (remarks != NULL && *str_next_line(out.p) != '\0')
		buf_printf(remarks, "%s: %s", conf->hosts[host].name,
		    str_next_line(out.p));
	buf_free(&out);
	command_free(&c);
	request_free(&r);
	return rc;
}

static int
run_devices(const struct conf *conf, uint32_t host, const char *action,
    const char *cut_by, struct err *err)
{
	return run_script(conf, host, action, cut_by, NULL, err);
}

static enum fence_power
power_of(int status)
{
	if (status == EXIT_POWER_ON)
		return POWER_ON;
	return status == 0 ? POWER_OFF : POWER_UNKNOWN;
}

enum fence_power
peer_probe_power(const struct conf *conf, uint32_t host, struct err *err)
{
	return power_of(run_devices(conf, host, "quick", NULL, err));
}

/* Another device's "on" would hide the error of this one. */
static int
test_alone(const struct conf *all, uint32_t host, struct conf_fence *device,
    struct err *err)
{
	struct conf conf = *all;
	int status;

	conf.hosts = x_calloc(all->nhosts, sizeof *conf.hosts);
	memcpy(conf.hosts, all->hosts, all->nhosts * sizeof *conf.hosts);
	conf.hosts[host].fences = device;
	conf.hosts[host].nfences = 1;
	status = run_devices(&conf, host, "quick", NULL, err);
	x_free(conf.hosts);
	return status == EXIT_POWER_ON ? 0 : -1;
}

int
peer_probe_test(const struct conf *conf, uint32_t host, struct buf *remarks,
    struct err *err)
{
	const struct conf_host *h = &conf->hosts[host];
	int status;

	for (size_t i = 0; h->nfences > 1 && i < h->nfences; i++)
		if (conf_fence_is_plug(&h->fences[i]) &&
		    test_alone(conf, host, &h->fences[i], err) != 0)
			return -1;
	status = run_script(conf, host, "quick", NULL, remarks, err);
	return status == EXIT_POWER_ON ? 0 : -1;
}

enum fence_power
peer_probe_cut(const struct conf *conf, uint32_t host, int64_t within_ms,
    struct err *err)
{
	char cut_by[24];

	if (within_ms == PEER_PROBE_ANY_TIME)
		return power_of(run_devices(conf, host, "off", NULL, err));
	snprintf(cut_by, sizeof cut_by, "%lld",
	    (long long)(clock_wall_ms() + within_ms) / 1000);
	return power_of(run_devices(conf, host, "cut", cut_by, err));
}

int
peer_probe_switch_on(const struct conf *conf, uint32_t host, struct err *err)
{
	return run_devices(conf, host, "on", NULL, err) == 0 ? 0 : -1;
}

bool
peer_probe_seems_off_itself(const struct conf *conf, uint32_t peer)
{
	return run_devices(conf, peer, "own", NULL, &(struct err){ 0 }) ==
	    EXIT_SWAPPED;
}

struct reader {
	const struct conf *conf;
	const char *host;
	struct peer_probe_notes notes;
};

static void
read_notice(void *arg, const char *key, int64_t until_ms, const char *text)
{
	struct reader *r = arg;
	struct notice n;

	if (!notice_read(&n, r->conf, key, until_ms, text) ||
	    n.cluster != conf_ha_cluster(r->conf) ||
	    until_ms / 1000 <= clock_wall_s())
		return;
	r->notes.held |= n.kind == NOTICE_HOLD;
	if (strcmp(n.name, r->host) != 0)
		return;
	r->notes.distrusted |= n.kind == NOTICE_DISTRUSTED;
	r->notes.down |= n.kind == NOTICE_DOWN;
	r->notes.powered |= n.kind == NOTICE_POWERED;
}

struct peer_probe_notes
peer_probe_notes(const struct conf *conf, const char *journal, uint32_t host)
{
	struct reader r = { conf, .host = conf->hosts[host].name };

	r.notes.held = safety_writable(conf, conf_ha_cluster(conf), NULL) != 0;
	r.notes.distrusted =
	    conf_fence_twin(conf, &conf->hosts[host]) != NULL ||
	    bmc_identity_recall(&conf->hosts[host]) >= DEVICE_FOREIGN;
	journal_read_ready(journal, read_notice, &r, NULL);
	return r.notes;
}
