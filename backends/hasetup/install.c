/* The steps that put xendeck, Corosync and Pacemaker on the hosts. */
#include <stdio.h>
#include <string.h>

#include "backends/hasetup/corosync_nodes.h"
#include "backends/hasetup/drbd_setup.h"
#include "backends/hasetup/host_list.h"
#include "backends/hasetup/host_settings.h"
#include "backends/hasetup/systemd_units.h"
#include "backends/hosts/hostupdate.h"
#include "backends/hosts/peering.h"
#include "backends/hosts/programsetup.h"
#include "backends/hosts/servercall.h"
#include "backends/os/argvcopy.h"
#include "backends/pool/hostcall.h"
#include "backends/step/taskrun.h"
#include "backends/step/tool.h"
#include "core/hosts/hacib.h"

enum {
	RETRY_MS = 3000,
	UPGRADE_MS = 60000,
	SETTLE_MS = 6 * 60 * 1000,
};

/* On the step's host. input may be "". */
static int
call(struct taskrun *t, const char *const *words, const char *input,
    struct err *err)
{
	return servercall_with(&t->mem, HOSTEXEC_OF(t, t->args.host), words,
		   input, strlen(input), err) != NULL ?
	    0 :
	    -1;
}

/* The names of the Xen hosts; ends with NULL. */
static const char *const *
nodes_of(struct taskrun *t, size_t *n)
{
	const char **names =
	    arena_array(&t->mem, t->conf->nhosts + 1, sizeof *names);

	*n = 0;
	for (uint32_t i = 0; i < t->conf->nhosts; i++)
		if (!conf_is_server(t->conf, i))
			names[(*n)++] = t->conf->hosts[i].name;
	return names;
}

/* --- Software --- */

/* Installs `packages` on the step's host, and checks that it has them. */
int
hasetup_step_install(struct taskrun *t, struct err *err)
{
	const char *packages = t->args.server.packages;
	struct server s = { .interfaces = NULL };

	if (hostupdate_install(t, packages, err) != 0 ||
	    servercall_survey(&s, &t->mem, HOSTEXEC_OF(t, t->args.host),
		"localhost", err) != 0)
		return -1;
	for (const char *const *name = hostcall_words(t, packages);
	     *name != NULL; name++)
		if (!server_has(&s, "package", *name))
			return err_set(err, ERR_FAILED,
			    "apt did not install %s", *name);
	return 0;
}

static int
install_services(struct taskrun *t, struct err *err)
{
	if (systemd_units_install(t, err) != 0)
		return -1;
	return call(t, TOOL_ARGV("ha_name", t->args.host), "", err);
}

static int
use_package(struct taskrun *t, struct err *err)
{
	return call(t, TOOL_ARGV("ha_remove_programs"), "", err) == 0 ?
	    install_services(t, err) :
	    -1;
}

static int
install_program(struct taskrun *t, struct err *err)
{
	if (programsetup_copy_xendeck(t, err) != 0)
		return -1;
	return install_services(t, err);
}

/* --- The stack --- */

/* Repeats the operation until it prints that, or anything for NULL. Returns the
 * answer; or NULL, with `failure` as the reason. */
static const char *
await(struct taskrun *t, const char *operation, const char *expected,
    const char *failure, struct err *err)
{
	int64_t end = tool_now_ms() + SETTLE_MS;

	do {
		const char *answer =
		    servercall(t, t->args.host, TOOL_ARGV(operation), err);

		if (answer != NULL &&
		    (expected != NULL ? strcmp(answer, expected) == 0 :
					answer[0] != '\0'))
			return answer;
		if (tool_sleep(RETRY_MS, err) != 0)
			return NULL;
	} while (tool_now_ms() < end);
	err_set(err, ERR_FAILED, "%s", failure);
	return NULL;
}

static int
join(struct taskrun *t, struct err *err)
{
	size_t n;

	if (corosync_nodes_step_join(t, err) != 0)
		return -1;
	nodes_of(t, &n);
	if (await(t, "ha_joined", taskrun_text(t, "%zu", n),
		"not all hosts have joined. Allow UDP ports 5405 and 5406 "
		"between them, and see journalctl -u corosync",
		err) == NULL)
		return -1;
	return 0;
}

static int
configure(struct taskrun *t, struct err *err)
{
	return call(t, TOOL_ARGV("ha_configure", t->args.server.cib), "", err);
}

/* Deletes what others have added to the CIB, and checks that it is gone. */
static int
delete_drift(struct taskrun *t, struct err *err)
{
	const char *const *query = TOOL_ARGV("ha_drift", hacib_drift);
	const char *drift = servercall(t, t->args.host, query, err);

	if (drift == NULL || drift[0] == '\0')
		return drift != NULL ? 0 : -1;
	if (call(t, TOOL_ARGV("ha_delete_drift", hacib_drift), "", err) != 0 ||
	    (drift = servercall(t, t->args.host, query, err)) == NULL)
		return -1;
	if (drift[0] != '\0')
		return err_set(err, ERR_FAILED,
		    "Pacemaker has kept the setting %.200s; see cibadmin -Q",
		    drift);
	return 0;
}

/* All hosts have joined, so ending a maintenance-mode gets none fenced. */
static int
reset(struct taskrun *t, struct err *err)
{
	size_t n;

	if (delete_drift(t, err) != 0 || configure(t, err) != 0)
		return -1;
	for (const char *const *node = nodes_of(t, &n); *node != NULL; node++)
		if (call(t, TOOL_ARGV("ha_wake", *node), "", err) != 0)
			return -1;
	return 0;
}

/* Guard changes to a new program by itself, once no job runs. */
static const char *
await_upgrade(struct taskrun *t, const char *host, struct err *err)
{
	int64_t end = tool_now_ms() + UPGRADE_MS;

	do {
		const char *answer =
		    servercall(t, host, TOOL_ARGV("ha_guard_program"), err);

		if (answer == NULL)
			return NULL;
		if (strcmp(answer, "old") != 0)
			return "";
		if (tool_sleep(RETRY_MS, err) != 0)
			return NULL;
	} while (tool_now_ms() < end);
	return ", and changes to the new xendeck when its jobs have ended";
}

static int
start_guard(struct taskrun *t, struct err *err)
{
	const char *revision = taskrun_text(t, "%d", HASTACK_REVISION);
	const char *host, *remark;
	size_t n;

	if (reset(t, err) != 0 ||
	    (host = await(t, "ha_locate", NULL,
		 "guard did not start; see journalctl -u xendeck-ha-guard on "
		 "the hosts",
		 err)) == NULL)
		return -1;
	for (const char *const *node = nodes_of(t, &n); *node != NULL; node++)
		if (servercall(t, *node, TOOL_ARGV("ha_finish", revision),
			err) == NULL)
			return -1;
	if ((remark = await_upgrade(t, host, err)) == NULL)
		return -1;
	printf("guard runs on %.100s%s\n", host, remark);
	return 0;
}

static int
leave(struct taskrun *t, struct err *err)
{
	return call(t, TOOL_ARGV("ha_leave"), "", err);
}

static int
hand_removal_over(struct taskrun *t, struct err *err)
{
	const char *peer = t->args.peer;

	if (servercall(t, peer,
		TOOL_ARGV("ha_take_over", "remove", t->args.host, "--yes"),
		err) == NULL)
		return -1;
	printf("%s removes it next; follow that there with journalctl -fu "
	       "xendeck-update\n",
	    peer);
	return 0;
}

static int
purge(struct taskrun *t, struct err *err)
{
	if (call(t, TOOL_ARGV("ha_purge"), "", err) == 0)
		return 0;
	return err_prefix(err,
	    "the host has left, but delete its " CONF_HA_FOLDER " yourself");
}

static int
erase(struct taskrun *t, struct err *err)
{
	return call(t, TOOL_ARGV("ha_erase"), "", err);
}

/* One "part" of ha enable, ha disable or ha sync, or of a change of hosts: see
 * haplan.c and haleave.c in core/hosts, and core/pools/mirrorhost.c. */
int
hasetup_step(struct taskrun *t, struct err *err)
{
	static const struct {
		const char *name;
		taskrun_step *run;
	} parts[] = {
		{ "packages", hasetup_step_install },
		{ "program", install_program },
		{ "services", use_package },
		{ "revoke", peering_step_revoke_former },
		{ "settings", host_settings_step_send },
		{ "complete", host_settings_step_complete },
		{ "choose", host_settings_step_choose },
		{ "check", host_list_step_check },
		{ "admit", host_list_step_admit },
		{ "corosync", join },
		{ "guard", start_guard },
		{ "stop", configure },
		{ "leave", leave },
		{ "hand-over", hand_removal_over },
		{ "part", corosync_nodes_step_part },
		{ "purge", purge },
		{ "erase", erase },
		{ "mirror", drbd_setup_step_set_up },
		{ "fencing", drbd_setup_step_fence },
		{ "no-fencing", drbd_setup_step_unfence },
	};

	for (size_t i = 0; i < sizeof parts / sizeof *parts; i++)
		if (strcmp(parts[i].name, t->args.part) == 0)
			return parts[i].run(t, err);
	return err_set(err, ERR_FAILED,
	    "another version of xendeck planned this job");
}

/* systemd would expand $NAME in a unit's arguments. */
static char **
add_literally(char **words, struct taskrun *t, const char *word)
{
	char *text = arena_alloc(&t->mem, 2 * strlen(word) + 1), *end = text;

	for (; *word != '\0'; word++) {
		*end++ = *word;
		if (*word == '$')
			*end++ = '$';
	}
	*end = '\0';
	return argvcopy_add(words, text);
}

/* Lets "peer" take guard and update the step's host, with each "word" as an
 * option. With a "part", it verifies that host's fence devices instead. */
int
hasetup_step_hand_over(struct taskrun *t, struct err *err)
{
	bool verifies = t->args.part[0] != '\0';
	char **words = argvcopy_new(TOOL_ARGV("ha_take_over",
	    verifies ? "verify" : "update", t->args.host, "--yes"));
	const char *peer = t->args.peer, *answer;

	for (size_t i = 0; i < t->args.update.words.n; i++)
		words = add_literally(words, t, t->args.update.words.v[i]);
	answer = servercall(t, peer, (const char *const *)words, err);
	argvcopy_free(words);
	if (answer == NULL)
		return -1;
	printf("%s %s next; follow that there with journalctl -fu "
	       "xendeck-update\n",
	    peer, verifies ? "tests its fence device" : "updates it");
	return 0;
}
