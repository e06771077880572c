/* Reads a kernel's abilities from the configuration that distributions install
 * beside it. */
#include "backends/guestedit/guestkernel.h"

#include <ctype.h>
#include <string.h>

#include "backends/step/tool.h"

/* As in sort -V: the end and digits, then letters, then the rest. */
static int
rank(char c)
{
	if (c == '\0' || isdigit((unsigned char)c))
		return 0;
	return isalpha((unsigned char)c) ? c : c + 256;
}

static bool
is_newer(const char *a, const char *b)
{
	while (*a != '\0' || *b != '\0') {
		unsigned long long x = 0, y = 0;

		for (; rank(*a) != 0 || rank(*b) != 0; a++, b++)
			if (rank(*a) != rank(*b))
				return rank(*a) > rank(*b);
		for (; isdigit((unsigned char)*a); a++)
			x = x * 10 + (unsigned)(*a - '0');
		for (; isdigit((unsigned char)*b); b++)
			y = y * 10 + (unsigned)(*b - '0');
		if (x != y)
			return x > y;
	}
	return false;
}

/* The version goes into boot menus. */
static bool
is_version(const char *text)
{
	if (*text == '\0')
		return false;
	while (isalnum((unsigned char)*text) ||
	    (*text != '\0' && strchr(".+_-", *text) != NULL))
		text++;
	return *text == '\0';
}

static const char *
newest(const char *const *names)
{
	static const char prefix[] = "vmlinuz-";
	const char *best = "";

	for (; *names != NULL; names++)
		if (strncmp(*names, prefix, strlen(prefix)) == 0 &&
		    is_version(*names + strlen(prefix)) &&
		    is_newer(*names + strlen(prefix), best))
			best = *names + strlen(prefix);
	return best;
}

static void
read_config(struct guestkernel *k, const char *config)
{
	bool amd64 = strstr(config, "\nCONFIG_X86_64=y") != NULL;

	k->known = true;
	k->as_module = strstr(config, "\nCONFIG_XEN_BLKDEV_FRONTEND=m") != NULL;
	k->xen_disks = k->as_module ||
	    strstr(config, "\nCONFIG_XEN_BLKDEV_FRONTEND=y") != NULL;
	/* GRUB can tell a PVH guest where ACPI is only since Linux 4.20. */
	k->pvh = k->xen_disks && strstr(config, "\nCONFIG_XEN_PVH=y") != NULL &&
	    is_newer(k->version, "4.20");
	/* Before Linux 4.12, CONFIG_XEN included PV. */
	k->pv = k->xen_disks && amd64 &&
	    (strstr(config, "\nCONFIG_XEN_PV=y") != NULL ||
		is_newer("4.12", k->version));
}

int
guestkernel_read(struct guestkernel *k, struct guestfs *g, struct err *err)
{
	const char *const *names = guestfs_names(g, "/boot", err);
	struct taskrun *t = g->run;
	const char *v, *config;

	if (names == NULL)
		return -1;
	v = newest(names);
	*k = (struct guestkernel){ .version = v,
		.initrd = "",
		.pvh = true,
		.pv = true,
		.xen_disks = true };
	if (*v == '\0')
		return 0;
	k->initrd = guestfs_first(g,
	    TOOL_ARGV(taskrun_text(t, "/boot/initrd.img-%s", v),
		taskrun_text(t, "/boot/initramfs-%s.img", v),
		taskrun_text(t, "/boot/initrd-%s", v),
		taskrun_text(t, "/boot/initramfs-%s", v)),
	    err);
	config = guestfs_read(g, taskrun_text(t, "/boot/config-%s", v), err);
	if (config != NULL && *config == '\0')
		config = guestfs_read(g,
		    taskrun_text(t, "/lib/modules/%s/config", v), err);
	if (k->initrd == NULL || config == NULL)
		return -1;
	if (*config != '\0')
		read_config(k, taskrun_text(t, "\n%s", config));
	return 0;
}
