/* Compares a server's survey with its goal. */
#include "core/hosts/provision.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "core/hosts/ifupdown.h"
#include "core/hosts/thinpool.h"
#include "core/hosts/uplink.h"

const char *const provision_names[PROVISION_PARTS] = {
	[PROVISION_SOURCES] = "sources",
	[PROVISION_FALLBACK] = "fallback",
	[PROVISION_PACKAGES] = "packages",
	[PROVISION_MEMORY] = "memory",
	[PROVISION_MICROCODE] = "microcode",
	[PROVISION_BALLOON] = "balloon",
	[PROVISION_XENDOMAINS] = "xendomains",
	[PROVISION_GUEST_LOGS] = "guest-logs",
	[PROVISION_ISOS] = "isos",
	[PROVISION_POOL] = "pool",
	[PROVISION_THIN_CHECK] = "thin-check",
	[PROVISION_BRIDGE] = "bridge",
	[PROVISION_DEFAULT_BRIDGE] = "default-bridge",
	[PROVISION_FORWARDING] = "forwarding",
	[PROVISION_REBOOT] = "reboot",
	[PROVISION_KEEP_XEN] = "keep-xen",
};

/* A host that runs Xen may have it from elsewhere, and gets only what a new
 * pool or bridge needs. */
static const struct {
	const char *name;
	const char *or_any; /* that provides this; or NULL */
	enum provision_part needed_by;
} packages[] = {
	{ "xen-system-amd64", NULL, PROVISION_REBOOT },
	{ "grub-xen-host", NULL, PROVISION_REBOOT },
	{ "qemu-system-xen", NULL, PROVISION_REBOOT },
	{ "qemu-utils", NULL, PROVISION_REBOOT },
	{ "smartmontools", NULL, PROVISION_REBOOT },
	{ "systemd-timesyncd", "time-daemon", PROVISION_REBOOT },
	{ "bridge-utils", NULL, PROVISION_BRIDGE },
	{ "net-tools", NULL, PROVISION_FORWARDING },
	{ "nftables", NULL, PROVISION_FORWARDING },
	{ "lvm2", NULL, PROVISION_POOL },
	{ "thin-provisioning-tools", NULL, PROVISION_POOL },
};

static bool
lacks_bridge(const struct server *s)
{
	return server_has(s, "uplink", "trial") ||
	    (s->goal.bridge != NULL &&
		!server_has(s, "bridge", s->goal.bridge));
}

/* As 0.5.0 has set it up. That is mended without being asked for. */
static bool
routes_for_anybody(const struct server *s)
{
	return server_has(s, "forwarding", "open");
}

/* A new bridge takes the address that vif-route needs. */
static bool
lacks_forwarding(const struct server *s)
{
	if (routes_for_anybody(s))
		return true;
	return s->goal.forwarding &&
	    (lacks_bridge(s) || !server_has(s, "forwarding", "on") ||
		!server_has(s, "forwarding", "address"));
}

static bool
needs_tools_of(const struct server *s, enum provision_part part)
{
	if (part == PROVISION_FORWARDING)
		return s->goal.forwarding || routes_for_anybody(s);
	return !server_runs_xen(s) ||
	    (part == PROVISION_BRIDGE && lacks_bridge(s)) ||
	    (part == PROVISION_POOL && thinpool_is_missing(s));
}

const char *
provision_packages(char out[PROVISION_TEXT], const struct server *s)
{
	size_t n = 0;

	out[0] = '\0';
	for (size_t i = 0; i < sizeof packages / sizeof *packages; i++) {
		const char *sought = packages[i].or_any != NULL ?
		    packages[i].or_any :
		    packages[i].name;

		if (needs_tools_of(s, packages[i].needed_by) &&
		    !server_has(s, "package", sought))
			n += (size_t)snprintf(out + n, PROVISION_TEXT - n,
			    "%s%s", n > 0 ? " " : "", packages[i].name);
	}
	return out;
}

/* --- dom0's memory --- */

const char *
provision_memory_option(char out[PROVISION_TEXT], const struct server *s)
{
	int64_t mib = s->goal.dom0_kb / 1024;

	snprintf(out, PROVISION_TEXT, "dom0_mem=%" PRId64 "M,max:%" PRId64 "M",
	    mib, mib);
	return out;
}

/* The last one counts. line: "xen_commandline", or GRUB's "next" or
 * "settings". NULL: none. */
static const char *
find_limit(const struct server *s, const char *line)
{
	const char *last = NULL;

	for (const char *at = server_fact(s, "xen", line);
	     (at = strstr(at, "dom0_mem=")) != NULL; at++)
		last = at;
	return last;
}

bool
provision_limits_dom0(const struct server *s)
{
	return find_limit(s, "xen_commandline") != NULL ||
	    find_limit(s, "next") != NULL || find_limit(s, "settings") != NULL;
}

static bool
lacks_limit(const struct server *s, const char *line)
{
	const char *found = find_limit(s, line);
	char wanted[PROVISION_TEXT];

	provision_memory_option(wanted, s);
	return found == NULL ||
	    (s->goal.dom0_kb > 0 &&
		strncmp(found, wanted, strlen(wanted)) != 0);
}

/* Without a goal, the settings' own limit must reach the menu. Installing Xen
 * sees to that. */
static bool
menu_lacks_limit(const struct server *s)
{
	bool is_set =
	    server_has(s, "xen", "next") && find_limit(s, "settings") != NULL;

	return (s->goal.dom0_kb > 0 || is_set) && lacks_limit(s, "next");
}

/* xl.conf(5): "auto" means off if Xen has a dom0_mem. */
static bool
balloons(const struct server *s)
{
	const char *value = server_fact(s, "setting", "autoballoon");

	if (value[0] == '\0' || strcmp(value, "auto") == 0)
		return find_limit(s, "xen_commandline") == NULL;
	return strcmp(value, "off") != 0 && strcmp(value, "0") != 0;
}

/* --- The parts --- */

/* Whether the files of Xen's packages are yet to come. */
static bool
awaits_xen(const struct server *s)
{
	return !server_runs_xen(s) &&
	    !server_has(s, "package", "xen-system-amd64");
}

static bool
saves_guests(const struct server *s)
{
	return awaits_xen(s) || server_has(s, "setting", "XENDOMAINS_SAVE");
}

static bool
lacks_guest_logs(const struct server *s)
{
	return awaits_xen(s) ||
	    strcmp(server_fact(s, "setting", "guest-logs"), "off") == 0;
}

/* Under Xen only the hypervisor can load microcode. Any ucode option counts, as
 * it is the admin's choice. */
static bool
lacks_microcode(const struct server *s)
{
	bool has_menu = server_has(s, "xen", "next");

	return (has_menu || !server_runs_xen(s)) &&
	    strstr(server_fact(s, "xen", has_menu ? "next" : "settings"),
		"ucode=") == NULL;
}

bool
provision_tries_xen(const struct server *s)
{
	if (server_runs_xen(s))
		return server_has(s, "grub", "fallback");
	return !server_has(s, "grub", "no-trial");
}

bool
provision_lacks(const struct server *s, enum provision_part part)
{
	char missing[PROVISION_TEXT];

	switch (part) {
	case PROVISION_SOURCES:
		return server_has(s, "apt", "disc") && server_is_supported(s) &&
		    provision_packages(missing, s)[0] != '\0';
	case PROVISION_FALLBACK:
		return provision_tries_xen(s) &&
		    !server_has(s, "grub", "fallback");
	case PROVISION_KEEP_XEN:
		return provision_tries_xen(s) || server_has(s, "grub", "trial");
	case PROVISION_PACKAGES:
		return provision_packages(missing, s)[0] != '\0';
	case PROVISION_MEMORY: return menu_lacks_limit(s);
	case PROVISION_MICROCODE: return lacks_microcode(s);
	case PROVISION_THIN_CHECK:
		return server_has(s, "initrd", "checks-mappings") &&
		    (s->goal.group != NULL || thinpool_exists(s));
	case PROVISION_BALLOON: return balloons(s);
	case PROVISION_XENDOMAINS: return saves_guests(s);
	case PROVISION_GUEST_LOGS: return lacks_guest_logs(s);
	case PROVISION_ISOS: return server_has(s, "isos", "open");
	case PROVISION_POOL: return thinpool_is_missing(s);
	case PROVISION_BRIDGE: return lacks_bridge(s);
	case PROVISION_DEFAULT_BRIDGE: return uplink_new_default(s) != NULL;
	case PROVISION_FORWARDING: return lacks_forwarding(s);
	case PROVISION_REBOOT: break;
	}
	return !server_runs_xen(s) || lacks_limit(s, "xen_commandline");
}

bool
provision_disturbs(enum provision_part part)
{
	return part != PROVISION_SOURCES && part != PROVISION_KEEP_XEN &&
	    part != PROVISION_PACKAGES && part != PROVISION_POOL &&
	    part != PROVISION_DEFAULT_BRIDGE && part != PROVISION_FORWARDING &&
	    part != PROVISION_GUEST_LOGS && part != PROVISION_MICROCODE &&
	    part != PROVISION_THIN_CHECK && part != PROVISION_ISOS;
}

static int
check_bridge(const struct server *s, struct err *err)
{
	struct buf text = BUF_INIT(IFUPDOWN_MAX);
	int rc;

	if (server_has(s, "uplink", "trial"))
		return err_set(err, ERR_REFUSED,
		    "an interrupted change of its network is about to undo "
		    "itself; try again in %d minutes",
		    PROVISION_TRIAL_S / 60);
	rc = uplink_interfaces(&text, NULL, s, err);
	buf_free(&text);
	return rc == 0 ? 0 :
			 err_prefix(err, "cannot create %s", s->goal.bridge);
}

static int
check_idle(const struct server *s, struct err *err)
{
	if (server_has(s, "guest", NULL))
		return err_set(err, ERR_REFUSED, "it runs VMs");
	if (server_has(s, "autostart", NULL))
		return err_set(err, ERR_REFUSED,
		    "its reboot would start %.200s, which may run elsewhere; "
		    "move that file away",
		    server_fact(s, "autostart", NULL));
	return 0;
}

static int
check_part(const struct server *s, enum provision_part part, struct err *err)
{
	struct thinpool pool;

	if (part == PROVISION_PACKAGES && server_has(s, "apt", "no-mirror"))
		return err_set(err, ERR_REFUSED,
		    "apt has the installation disc, but no mirror. Add this "
		    "line to /etc/apt/sources.list: deb "
		    "http://deb.debian.org/debian %s main",
		    server_fact(s, "apt", "no-mirror"));
	if (part == PROVISION_FORWARDING &&
	    !server_is_name(server_fact(s, "uplink", "name"),
		PROVISION_NIC_MAX))
		return err_set(err, ERR_REFUSED,
		    "it has no default route to forward to");
	if (part == PROVISION_POOL)
		return thinpool_lay_out(&pool, s, err);
	return part == PROVISION_BRIDGE ? check_bridge(s, err) : 0;
}

void
provision_obstacles(const struct server *s, enum provision_part part,
    provision_refused *refused, void *arg)
{
	const struct setup_fact *f = NULL;
	struct err why = { 0 };

	if (!server_is_supported(s)) {
		err_set(&why, ERR_REFUSED,
		    "it runs \"%.60s\", and only Debian 12 and 13 on amd64 can "
		    "be set up. Install Xen yourself, then add the host",
		    server_fact(s, "machine", "system"));
		refused(arg, &why, false);
		return;
	}
	while ((f = hostsetup_next(&s->facts, "obstacle", NULL, f)) != NULL) {
		err_set(&why, ERR_REFUSED, "%s", f->value);
		refused(arg, &why, false);
	}
	if (provision_disturbs(part) && check_idle(s, &why) != 0)
		refused(arg, &why, false);
	if (check_part(s, part, &why) != 0)
		refused(arg, &why, true);
}

static void
keep_first(void *arg, const struct err *why, bool by_part)
{
	struct err *first = arg;

	(void)by_part;
	if (first->msg[0] == '\0')
		*first = *why;
}

int
provision_check(const struct server *s, enum provision_part part,
    struct err *err)
{
	struct err first = { 0 };

	provision_obstacles(s, part, keep_first, &first);
	return first.msg[0] == '\0' ? 0 :
				      err_set(err, first.kind, "%s", first.msg);
}
