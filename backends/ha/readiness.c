/* Keeps a host ready for a cold start, and for taking guard over. While all
 * runs, nothing else would miss a name server, a login or a common time. */
#include "backends/ha/readiness.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "backends/fence/bmc_identity.h"
#include "backends/ha/mixed_versions.h"
#include "backends/ha/named_files.h"
#include "backends/ha/receivers.h"
#include "backends/ha/stalled_fence.h"
#include "backends/hosts/peering.h"
#include "backends/hosts/servercall.h"
#include "backends/os/argvcopy.h"
#include "backends/os/clock.h"
#include "backends/ssh/sshbatch.h"
#include "backends/step/files.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/ha/fencewait.h"
#include "core/hosts/hastack.h"
#include "core/validate/conf_fence.h"
#include "core/xen/hostsetup.h"

enum { LOGIN_MS = 60000, SKEW_MAX_S = 30, REPORT_MAX = 3000 };

/* Only a name of DNS: no address, and nothing that /etc/hosts would misread. */
static char **
add_name(char **words, const char *name)
{
	if (name == NULL || name[strspn(name, "0123456789.")] == '\0' ||
	    globs_match("-* *[!A-Za-z0-9._-]*", name))
		return words;
	return argvcopy_add(words, name);
}

/* Its own name stays out, as that line would change `hostname -f`. */
static char **
with_names(const char *const *command, const struct conf *conf)
{
	char **words = argvcopy_new(command);
	char word[GLOBS_WORD];

	for (const struct conf_host *h = conf->hosts;
	     h < conf->hosts + conf->nhosts; h++) {
		if (!h->is_self) {
			words = add_name(words, h->address);
			words = add_name(words, h->migration_address);
		}
		for (size_t i = 0; i < h->nfences; i++)
			words = add_name(words,
			    conf_fence_option(word, &h->fences[i],
				CONF_FENCE_ADDRESS));
	}
	return words;
}

static int
pin_names(const struct conf *conf, const char *mode, struct err *err)
{
	char **words = with_names(TOOL_ARGV("ha_pin", mode), conf);
	struct arena mem = { NULL };
	int rc = 0;

	if (servercall_with(&mem, HOSTEXEC_AT(conf, conf_self(conf)),
		(const char *const *)words, NULL, 0, err) == NULL)
		rc = err_prefix(err,
		    "cannot add the names of hosts and fence devices to "
		    "/etc/hosts");
	arena_free(&mem);
	argvcopy_free(words);
	return rc;
}

int
readiness_pin_names(const struct conf *conf, struct err *err)
{
	return pin_names(conf, "renew", err);
}

/* Only the host that is behind reports it, so a slow login adds no skew. */
static void
judge_clock(struct buf *rows, const char *peer, const char *seconds)
{
	long long theirs = strtoll(seconds, NULL, 10), ours = clock_wall_s();

	if (theirs > ours + SKEW_MAX_S)
		buf_printf(rows,
		    "health\tclock of %s\twarning %lld s ahead of this host, "
		    "which falsifies logs and schedules. Run on both: "
		    "timedatectl "
		    "set-ntp true\n",
		    peer, theirs - ours);
}

/* Schedules go by the local time of guard's host. One host of the two
 * reports it. offset: as from date +%z. */
static void
judge_zone(struct buf *rows, const char *peer, const char *offset)
{
	const time_t now = clock_wall_s();
	char ours[8] = "";
	struct tm tm;

	tzset();
	strftime(ours, sizeof ours, "%z", localtime_r(&now, &tm));
	if (strspn(offset, "+-0123456789") == 5 && strncmp(offset, ours, 5) > 0)
		buf_printf(rows,
		    "health\ttime zone of %s\twarning UTC%.5s, but UTC%s here, "
		    "so schedules shift when guard moves. Run on both: "
		    "timedatectl set-timezone ZONE\n",
		    peer, offset, ours);
}

static void
note_version(struct buf *rows, const char *peer, const char *text)
{
	char version[VERSION_TEXT];

	if (version_differs(version, text))
		buf_printf(rows, "other-version\t%s\txendeck %s\n", peer,
		    version);
}

static void
admit_older(struct buf *rows, const struct conf *conf, uint32_t host)
{
	struct err err = { 0 };

	if (mixed_versions_yield(conf, host, &err) != 0)
		buf_printf(rows,
		    "health\tPacemaker of %s\twarning it is older, and cannot "
		    "rejoin yet: %.*s\n",
		    conf->hosts[host].name, (int)strcspn(err.msg, "\t\n"),
		    err.msg);
}

static bool
was_rejected(const struct tool *ssh)
{
	return ssh->status == TOOL_SSH_FAILED && ssh->errors.len > 0 &&
	    (strstr(ssh->errors.p, "Permission denied (") != NULL ||
		strstr(ssh->errors.p, "Host key verification failed") != NULL);
}

/* Copies the last report's row about that peer, whose check could not run. */
static void
keep_row(struct buf *rows, const char *last, const char *before_peer,
    const char *peer)
{
	char *lead = x_asprintf("%s%s\t", before_peer, peer);

	for (const char *line = last; *line != '\0'; line = str_next_line(line))
		if (str_begins(line, lead))
			buf_printf(rows, "%.*s\n", (int)strcspn(line, "\n"),
			    line);
	x_free(lead);
}

/* Returns whether the login works. An unreachable peer has its own alarm. */
static bool
check_peer(struct buf *rows, const char *last, const struct conf *conf,
    uint32_t host)
{
	const char *peer = conf->hosts[host].name;
	struct buf answer = BUF_INIT(TOOL_CAUSE);
	struct err ignored = { 0 };
	struct tool ssh;
	bool works;
	int rc = hostexec_start(&ssh,
	    (struct hostexec){ conf, peer, SSHBATCH_UNSHARED },
	    TOOL_ARGV("sh", "-c",
		"date '+%s %z' && { xendeck --version || :; }"),
	    SPAWN_PIPES, &ignored);

	ssh.stall_ms = LOGIN_MS;
	works = rc == 0 && tool_finish(&ssh, &answer, &ignored) == 0 &&
	    answer.len > 0;
	if (works) {
		const char *zone = answer.p + strcspn(answer.p, " \n");

		judge_clock(rows, peer, answer.p);
		judge_zone(rows, peer, zone + strspn(zone, " "));
		note_version(rows, peer, str_next_line(answer.p));
		admit_older(rows, conf, host);
	} else if (was_rejected(&ssh)) {
		buf_printf(rows,
		    "health\tlogin to %s\twarning a key is rejected, so VMs "
		    "would stay down after a reboot. On a machine that can log "
		    "in to all hosts, run: xendeck ha enable\n",
		    peer);
	} else {
		keep_row(rows, last, "health\tlogin to ", peer);
	}
	if (!works) {
		keep_row(rows, last, "health\tclock of ", peer);
		keep_row(rows, last, "health\ttime zone of ", peer);
		keep_row(rows, last, "other-version\t", peer);
	}
	tool_free(&ssh);
	buf_free(&answer);
	return works;
}

/* --- What only ha enable renews --- */

/* Returns "" if this host cannot tell. */
static const char *
ask(struct arena *mem, const struct conf *conf, const char *const *words)
{
	const char *answer =
	    servercall_with(mem, HOSTEXEC_AT(conf, conf_self(conf)), words,
		NULL, 0, &(struct err){ 0 });

	return answer != NULL ? answer : "";
}

static void
check_names(struct buf *rows, const struct conf *conf)
{
	char **words = with_names(TOOL_ARGV("ha_moved_name"), conf);
	struct arena mem = { NULL };
	const char *name = ask(&mem, conf, (const char *const *)words);

	if (name[0] != '\0')
		buf_printf(rows,
		    "health\taddress of %.*s\twarning DNS has another one than "
		    "/etc/hosts. If DNS is right, run: xendeck ha enable\n",
		    (int)strcspn(name, "\n"), name);
	arena_free(&mem);
	argvcopy_free(words);
}

static void
check_fence_delay(struct buf *rows, const struct conf *conf)
{
	struct arena mem = { NULL };
	const long long used_ms =
	    strtoll(ask(&mem, conf, TOOL_ARGV("ha_agent_token")), NULL, 10);
	struct hastack *h = arena_array(&mem, 1, sizeof *h);

	if (used_ms > 0 && hastack_init(h, conf, &(struct err){ 0 }) == 0 &&
	    used_ms < (h->n == 2 ?
			      fencewait_pair_token_ms(hastack_token_ms(h)) :
			      hastack_token_ms(h)))
		buf_puts(rows,
		    "health\tfence_delay\twarning Pacemaker still uses a "
		    "shorter one. Run: xendeck ha enable\n");
	arena_free(&mem);
}

static void
check_gateway(struct buf *rows, const struct conf *conf)
{
	struct arena mem = { NULL };
	const char *old = ask(&mem, conf, TOOL_ARGV("ha_old_gateway"));

	if (old[0] != '\0')
		buf_printf(rows,
		    "health\tgateway\twarning HA still pings the old one, "
		    "%.*s, which delays the fence of a hung host. Run: xendeck "
		    "ha enable\n",
		    (int)strcspn(old, "\n"), old);
	arena_free(&mem);
}

static void
check_former_peers(struct buf *rows, const struct conf *conf)
{
	struct arena mem = { NULL };
	struct err err = { 0 };
	char *rest =
	    peering_list_former(&mem, HOSTEXEC_AT(conf, conf_self(conf)), &err);
	const char *name;

	if (rest == NULL)
		buf_printf(rows,
		    "health\tkey of a removed host\tunknown not checked: "
		    "%.*s\n",
		    (int)strcspn(err.msg, "\t\n"), err.msg);
	while (rest != NULL && (name = strtok_r(rest, "\t\n", &rest)) != NULL)
		buf_printf(rows,
		    "health\tkey of %.64s\twarning that host was removed, but "
		    "can still log in here as root. Run: xendeck ha enable\n",
		    name);
	arena_free(&mem);
}

static const char *
report_path(char out[PATH_MAX])
{
	const char *root = getenv("UPDATE_ROOT");

	snprintf(out, PATH_MAX, "%s" READINESS_REPORT,
	    root != NULL ? root : "");
	return out;
}

int
readiness_check(const struct conf *conf, struct err *err)
{
	struct buf rows = BUF_INIT(REPORT_MAX), last = BUF_INIT(REPORT_MAX);
	char path[PATH_MAX];
	bool all = true;
	int rc;

	stalled_fence_retry(conf);
	buf_puts(&rows, "");
	buf_puts(&last, "");
	files_read(&last, report_path(path), NULL);
	/* While the name server is down, another may give wrong answers. */
	if (pin_names(conf, "keep", err) != 0)
		buf_puts(&rows,
		    "health\t/etc/hosts\twarning not updated, so a cold start "
		    "may need DNS. For the cause, run: xendeck ha enable\n");
	for (uint32_t i = 0; i < conf->nhosts; i++)
		if (!conf->hosts[i].is_self && !conf_is_server(conf, i))
			all &= check_peer(&rows, last.p, conf, i);
	if (all) {
		bmc_identity_learn(conf);
		check_gateway(&rows, conf);
		check_names(&rows, conf);
		check_fence_delay(&rows, conf);
	}
	for (uint32_t i = 0; i < conf->nhosts; i++)
		deviceowner_put_row(&rows, conf->hosts[i].name,
		    bmc_identity_recall(&conf->hosts[i]),
		    bmc_identity_recall_switching(&conf->hosts[i]));
	check_former_peers(&rows, conf);
	receivers_check(&rows, conf);
	named_files_check(&rows, conf, all);
	rc = files_write(report_path(path), rows.p, rows.len, err);
	buf_free(&last);
	buf_free(&rows);
	return rc;
}

bool
readiness_other_version(char out[VERSION_TEXT], const char *peer)
{
	struct buf rows = BUF_INIT(REPORT_MAX);
	struct hostsetup facts = { 0 };
	struct arena mem = { NULL };
	char path[PATH_MAX];
	bool differs;

	if (files_read(&rows, report_path(path), NULL) == 0 && rows.len > 0)
		hostsetup_read(&facts, &mem, rows.p, rows.len);
	differs =
	    version_differs(out, hostsetup_get(&facts, "other-version", peer));
	arena_free(&mem);
	buf_free(&rows);
	return differs;
}
