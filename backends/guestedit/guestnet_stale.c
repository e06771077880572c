/* A guest's old addresses outside the files of its network system. Each file
 * costs a process, so only those are read that commonly claim an address. */
#include "backends/guestedit/guestnet_stale.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "backends/guestedit/guestedit.h"
#include "core/base/globs.h"
#include "core/base/str.h"

enum { FILES_PER_PLACE = 64 };

static const struct place {
	const char *directory, *patterns;
	bool sets_address; /* or only uses it */
} places[] = {
	{ "/etc", "rc.local crontab", true },
	{ "/etc", "dnsmasq.conf nftables.conf", false },
	{ "/etc/conf.d", "net", true },
	{ "/etc/default", "grub", true },
	{ "/etc/dhcp", "dhclient.conf", true },
	{ "/etc/initramfs-tools", "initramfs.conf", true },
	{ "/etc/iptables", "rules.v[46]", false },
	{ "/etc/keepalived", "*.conf", true },
	{ "/etc/netctl", "*", true },
	{ "/etc/network/if-up.d", "*", true },
	{ "/etc/NetworkManager/dispatcher.d", "*", true },
	{ "/etc/rc.d", "rc.local rc.inet1.conf", true },
	{ "/etc/ssh", "sshd_config", false },
	{ "/etc/systemd/system", "*.service", true },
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

/* Returns whether it has one. */
static bool
search_file(struct guestfs *g, const char *path, const char *old,
    const char *kept)
{
	struct err unreadable;
	const char *text = guestfs_read(g, path, &unreadable);
	bool found = false;

	for (; text != NULL && *old != '\0'; old += strspn(old, ",")) {
		const char *address = arena_strndup(&g->run->mem, old,
		    strspn(old, "0123456789abcdefABCDEF.:"));

		if (globs_match("[1-9]*.*.*.?* ?*:?*", address) &&
		    !mentions(kept, address) && mentions(text, address)) {
			printf("warning: %s still has the old address %s\n",
			    path, address);
			found = true;
		}
		old += strcspn(old, ",");
	}
	return found;
}

static int
search_place(struct guestfs *g, const struct place *p, const char *old,
    const char *kept, struct err *err)
{
	struct err unreadable;
	const char *const *name = guestfs_names(g, p->directory, &unreadable);

	for (int n = 0; name != NULL && *name != NULL; name++) {
		const char *path;

		if (!globs_match(p->patterns, *name) || n++ >= FILES_PER_PLACE)
			continue;
		path = taskrun_text(g->run, "%s/%s", p->directory, *name);
		if (search_file(g, path, old, kept) && p->sets_address &&
		    guestnet_stale_refuse(g,
			taskrun_text(g->run, "%s still has the old address",
			    path),
			err) != 0)
			return -1;
	}
	return 0;
}

int
guestnet_stale_refuse(const struct guestfs *g, const char *why, struct err *err)
{
	const struct image_args *image = &g->run->args.image;

	if (image->optional)
		return 0;
	/* A clone's step adds the remedy to each of its errors. */
	if (str_same(image->setup, "clone"))
		return err_set(err, ERR_FAILED, "%.240s", why);
	/* Only the disk of a VM has a kind. */
	if (image->kind[0] == '\0')
		return err_set(err, ERR_FAILED,
		    "its VMs could all keep the same address: %.240s; for "
		    "plain "
		    "copies, give --setup none",
		    why);
	return err_set(err, ERR_FAILED,
	    "%.64s could keep the address of its source: %.240s; to make it "
	    "anyway, add --keep-identity",
	    g->run->args.name, why);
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
		if (old->addresses[0] != '\0' &&
		    search_place(g, &places[i], old->addresses, kept, err) != 0)
			return -1;
	return clear_dhcpcd(g, err);
}
