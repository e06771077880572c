/* A guest's old addresses outside the files of its network system. Each file
 * costs a process, so only those are read that commonly claim an address. */
#include "backends/guestedit/guestnet_stale.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "backends/guestedit/guestedit.h"
#include "core/base/globs.h"

enum { FILES_PER_PLACE = 64 };

static const struct place {
	const char *directory, *patterns;
} places[] = {
	{ "/etc", "rc.local crontab dnsmasq.conf nftables.conf" },
	{ "/etc/conf.d", "net" },
	{ "/etc/default", "grub" },
	{ "/etc/dhcp", "dhclient.conf" },
	{ "/etc/initramfs-tools", "initramfs.conf" },
	{ "/etc/iptables", "rules.v[46]" },
	{ "/etc/keepalived", "*.conf" },
	{ "/etc/netctl", "*" },
	{ "/etc/network/if-up.d", "*" },
	{ "/etc/NetworkManager/dispatcher.d", "*" },
	{ "/etc/rc.d", "rc.local rc.inet1.conf" },
	{ "/etc/ssh", "sshd_config" },
	{ "/etc/systemd/system", "*.service" },
};

/* As a whole address, and not in a comment. */
static bool
mentions(const char *text, const char *address)
{
	size_t n = strlen(address);

	for (const char *s = text; *s != '\0'; s++) {
		if (*s == '#')
			s += strcspn(s, "\n") - 1;
		else if (strncmp(s, address, n) == 0 &&
		    !isxdigit((unsigned char)s[n]) &&
		    (s == text || !isxdigit((unsigned char)s[-1])))
			return true;
	}
	return false;
}

static void
search_file(struct guestfs *g, const char *path, const char *old,
    const char *kept)
{
	struct err unreadable;
	const char *text = guestfs_read(g, path, &unreadable);

	for (; text != NULL && *old != '\0'; old += strspn(old, ",")) {
		const char *address = arena_strndup(&g->run->mem, old,
		    strspn(old, "0123456789abcdefABCDEF.:"));

		if (globs_match("[1-9]*.*.*.?* ?*:?*", address) &&
		    !mentions(kept, address) && mentions(text, address))
			printf("warning: %s still has the old address %s\n",
			    path, address);
		old += strcspn(old, ",");
	}
}

static void
search_place(struct guestfs *g, const struct place *p, const char *old,
    const char *kept)
{
	struct err unreadable;
	const char *const *name = guestfs_names(g, p->directory, &unreadable);

	for (int n = 0; name != NULL && *name != NULL; name++)
		if (globs_match(p->patterns, *name) && n++ < FILES_PER_PLACE)
			search_file(g,
			    taskrun_text(g->run, "%s/%s", p->directory, *name),
			    old, kept);
}

static int
clear_dhcpcd(struct guestfs *g, struct err *err)
{
	static const char path[] = "/etc/dhcpcd.conf";
	static const struct guestedit_rule fixed = {
		.pattern = "^[[:space:]]*(static[[:space:]]+(ip6?_address|"
			   "routers)|(inform|request)[[:space:]])",
		.with = "# &",
	};
	const char *was = guestfs_read(g, path, err), *now;

	if (was == NULL ||
	    (now = guestedit_text(g, path, was, &fixed, err)) == NULL)
		return -1;
	if (strcmp(was, now) == 0)
		return 0;
	printf(
	    "warning: %s had a fixed address; without it, dhcpcd uses DHCP\n",
	    path);
	return guestedit_save(g, path, now, "old address removed", err);
}

int
guestnet_stale(struct guestfs *g, const struct guestnet_old *old,
    const struct netspec *net, struct err *err)
{
	char kept[NETSPEC_LIST];

	netspec_addresses(kept, net);
	for (size_t i = 0; i < sizeof places / sizeof *places; i++)
		if (old->addresses[0] != '\0')
			search_place(g, &places[i], old->addresses, kept);
	return clear_dhcpcd(g, err);
}
