/* A step of a server's set-up surveys it, changes it, and surveys it again. */
#include <inttypes.h>
#include <string.h>
#include <unistd.h>

#include "backends/hosts/hostupdate.h"
#include "backends/hosts/programsetup.h"
#include "backends/hosts/servercall.h"
#include "backends/hosts/storesetup.h"
#include "backends/ssh/sshbatch.h"
#include "backends/step/files.h"
#include "backends/step/taskrun.h"
#include "backends/step/tool.h"
#include "core/base/hash.h"
#include "core/hosts/hoststore.h"
#include "core/hosts/ifupdown.h"
#include "core/hosts/provision.h"
#include "core/hosts/thinpool.h"
#include "core/hosts/uplink.h"

extern const char bridge_trial_sh[], thin_hook_sh[], trim_logs_sh[],
    vif_hook_sh[];

enum {
	RETRY_MS = 2000,
	/* The trial, and the limits of all commands before and after it. */
	BRIDGE_MS = (PROVISION_TRIAL_S + 600) * 1000,
	SERVICES_MS = 5 * 60 * 1000,
};

struct setup {
	struct taskrun *t;
	const char *host;
	struct server server;
	struct err *err;
};

static int
call(const struct setup *u, const char *const *words)
{
	return servercall(u->t, u->host, words, u->err) != NULL ? 0 : -1;
}

static int
survey(struct setup *u)
{
	return servercall_survey(&u->server, &u->t->mem,
	    HOSTEXEC_OF(u->t, u->host), NULL, u->err);
}

static const char *
number(const struct setup *u, int64_t n)
{
	return taskrun_text(u->t, "%" PRId64, n);
}

static int
install(const struct setup *u)
{
	char missing[PROVISION_TEXT];

	return hostupdate_install(u->t, provision_packages(missing, &u->server),
	    u->err);
}

static int
create_pool(const struct setup *u)
{
	const struct server_goal *g = &u->server.goal;
	struct thinpool pool;

	if (thinpool_lay_out(&pool, &u->server, u->err) != 0 ||
	    (pool.needs_group &&
		call(u, TOOL_ARGV("create_group", g->group, g->disk)) != 0))
		return -1;
	return call(u,
	    TOOL_ARGV("create_pool", g->group, g->pool, number(u, pool.data_kb),
		number(u, pool.metadata_kb), number(u, pool.chunk_kb)));
}

/* The change may cut off the answer. */
static int
try_bridge(const struct setup *u, const char *file)
{
	const struct server *s = &u->server;
	struct buf text = BUF_INIT(IFUPDOWN_MAX);
	int rc;

	rc = uplink_interfaces(&text, NULL, s, u->err);
	if (rc == 0 &&
	    servercall(u->t, u->host,
		TOOL_ARGV("bridge_try", file, server_fact(s, "uplink", "name"),
		    s->goal.bridge, number(u, PROVISION_TRIAL_S),
		    bridge_trial_sh, text.p),
		u->err) == NULL &&
	    u->err->kind != ERR_UNREACHABLE)
		rc = -1;
	buf_free(&text);
	return rc;
}

static int
create_bridge(const struct setup *u)
{
	const char *file = server_fact(&u->server, "interfaces", "file");
	int64_t end = tool_now_ms() + BRIDGE_MS;

	if (try_bridge(u, file) != 0)
		return -1;
	while (tool_now_ms() < end) {
		const char *result;

		if (tool_sleep(RETRY_MS, u->err) != 0)
			return -1;
		result = servercall(u->t, u->host,
		    TOOL_ARGV("bridge_keep", file), u->err);
		if (result == NULL && u->err->kind != ERR_UNREACHABLE)
			return -1;
		if (result != NULL && strcmp(result, "kept") == 0)
			return 0;
		if (result != NULL && result[0] != '\0')
			return err_set(u->err, ERR_FAILED,
			    "%.200s, so the change was undone (see "
			    "/run/xendeck-bridge/log)",
			    result);
	}
	return err_set(u->err, ERR_UNKNOWN,
	    "the host has not reported back; a reboot restores its saved "
	    "network settings");
}

static int
set_default_bridge(const struct setup *u)
{
	const char *name = uplink_new_default(&u->server);

	if (name == NULL)
		return 0;
	return call(u,
	    TOOL_ARGV("assign", "/etc/xen/xl.conf", "vif.default.bridge",
		name));
}

static int
enable_forwarding(const struct setup *u)
{
	if (!server_has(&u->server, "forwarding", "address") &&
	    call(u,
		TOOL_ARGV("assign", "/etc/xen/xl.conf",
		    "vif.default.gatewaydev",
		    server_fact(&u->server, "uplink", "name"))) != 0)
		return -1;
	return call(u, TOOL_ARGV("forward", vif_hook_sh));
}

/* An initramfs without the thin tools claims the group, and leaves its pool
 * off. */
static int
check_services(struct setup *u)
{
	const struct server *s = &u->server;

	if (survey(u) != 0)
		return -1;
	if (provision_lacks(s, PROVISION_BRIDGE))
		return err_set(u->err, ERR_FAILED,
		    "its bridge is missing after the reboot");
	if (s->goal.group != NULL && !thinpool_is_active(s))
		return err_set(u->err, ERR_FAILED,
		    "its pool was not activated at boot; run update-initramfs "
		    "-u there, and reboot it");
	return 0;
}

/* The preview has promised a way back, but only the installed menu shows which
 * entry a number means. After the trial's end, the next preview warns. */
static int
arm_one_boot(const struct setup *u)
{
	if (server_has(&u->server, "grub", "fallback") ||
	    server_runs_xen(&u->server))
		return call(u, TOOL_ARGV("grub_try_xen"));
	if (call(u, TOOL_ARGV("grub_end_trial")) != 0)
		return -1;
	return err_set(u->err, ERR_FAILED,
	    "it was not rebooted, as a power cycle would no longer boot plain "
	    "Debian; run the command again for a new preview");
}

/* sshd may be up before the other services are. */
static int
reboot_into_xen(struct setup *u)
{
	bool once = server_has(&u->server, "grub", "trial");

	if (provision_lacks(&u->server, PROVISION_FALLBACK))
		return err_set(u->err, ERR_FAILED,
		    "Xen has become GRUB's default before its first boot");
	if ((once && arm_one_boot(u) != 0) ||
	    hostupdate_step_reboot(u->t, u->err) != 0)
		return -1;
	for (int64_t end = tool_now_ms() + SERVICES_MS; check_services(u) != 0;)
		if (tool_now_ms() > end || tool_sleep(RETRY_MS, u->err) != 0)
			return -1;
	if (!server_runs_xen(&u->server))
		return err_set(u->err, ERR_FAILED,
		    "it has booted without Xen; %s",
		    once ? "its console shows why during the next attempt" :
			   "make Xen the default entry of GRUB");
	return 0;
}

static int
change(struct setup *u, enum provision_part part)
{
	char option[PROVISION_TEXT];

	switch (part) {
	case PROVISION_SOURCES: return call(u, TOOL_ARGV("disable_discs"));
	case PROVISION_FALLBACK: return call(u, TOOL_ARGV("grub_hold"));
	case PROVISION_KEEP_XEN: return call(u, TOOL_ARGV("grub_keep_xen"));
	case PROVISION_PACKAGES: return install(u);
	case PROVISION_MEMORY:
		if (u->server.goal.dom0_kb == 0)
			return call(u, TOOL_ARGV("grub_update"));
		return call(u,
		    TOOL_ARGV("limit_dom0",
			provision_memory_option(option, &u->server)));
	case PROVISION_MICROCODE: return call(u, TOOL_ARGV("grub_scan_ucode"));
	case PROVISION_THIN_CHECK:
		return call(u, TOOL_ARGV("shorten_thin_check", thin_hook_sh));
	case PROVISION_BALLOON:
		return call(u,
		    TOOL_ARGV("assign", "/etc/xen/xl.conf", "autoballoon",
			"off"));
	case PROVISION_XENDOMAINS:
		return call(u,
		    TOOL_ARGV("assign", "/etc/default/xendomains",
			"XENDOMAINS_SAVE", ""));
	case PROVISION_GUEST_LOGS:
		return call(u, TOOL_ARGV("guest_logs_enable", trim_logs_sh));
	case PROVISION_ISOS: return call(u, TOOL_ARGV("protect_isos"));
	case PROVISION_POOL: return create_pool(u);
	case PROVISION_BRIDGE:
		if (create_bridge(u) != 0 || survey(u) != 0)
			return -1;
		return set_default_bridge(u);
	case PROVISION_DEFAULT_BRIDGE: return set_default_bridge(u);
	case PROVISION_FORWARDING: return enable_forwarding(u);
	case PROVISION_REBOOT: break;
	}
	return reboot_into_xen(u);
}

static int
set_up(struct setup *u, enum provision_part part)
{
	if (survey(u) != 0)
		return -1;
	if (!provision_lacks(&u->server, part))
		return 0;
	if (provision_check(&u->server, part, u->err) != 0 ||
	    change(u, part) != 0 || survey(u) != 0)
		return -1;
	if (provision_lacks(&u->server, part))
		return err_set(u->err, ERR_FAILED,
		    "the step \"%s\" reported no error, but had no effect",
		    provision_names[part]);
	return 0;
}

/* The step of an interrupted command may still run. */
static int
set_up_alone(struct setup *u, enum provision_part part)
{
	const char *directory = taskrun_text(u->t, "%s/setup/%016" PRIx64,
	    u->t->state, hash_more(HASH_START, u->host, strlen(u->host)));
	int lock, rc;

	if (files_make_directories(directory, u->err) != 0 ||
	    (lock = files_lock(directory, true, u->err)) < 0)
		return -1;
	rc = set_up(u, part);
	close(lock);
	return rc;
}

static const char *
optional(const char *text)
{
	return text[0] != '\0' ? text : NULL;
}

/* Sets up one part of core/hosts/provision.h, unless the host has it. */
int
serversetup_step(struct taskrun *t, struct err *err)
{
	struct setup u = { .t = t, .host = t->args.host, .err = err };
	taskrun_step *supply = programsetup_find(t->args.part);

	if (supply != NULL)
		return supply(t, err);
	if (strcmp(t->args.part, HOSTSTORE_FORMAT) == 0)
		return storesetup_format(t, err);
	if (strcmp(t->args.part, HOSTSTORE_MOUNT) == 0)
		return storesetup_mount(t, err);
	u.server.goal = (struct server_goal){
		.dom0_kb = t->args.server.dom0_kb,
		.bridge = optional(t->args.server.bridge),
		.forwarding = t->args.server.forwarding,
		.group = optional(t->args.server.group),
		.pool = t->args.server.pool_name,
		.disk = optional(t->args.server.device),
		.pool_kb = t->args.server.pool_kb,
	};
	/* Only a new login proves that the network works. */
	t->ssh = SSHBATCH_UNSHARED;
	for (enum provision_part part = 0; part <= PROVISION_KEEP_XEN; part++)
		if (strcmp(provision_names[part], t->args.part) == 0)
			return set_up_alone(&u, part);
	return err_set(err, ERR_FAILED,
	    "another version of xendeck planned this job; run its command "
	    "again");
}
