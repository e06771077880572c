/* Adapts a root file system from elsewhere to booting under Xen. A partitioned
 * image keeps its boot loader; a bare one gets a menu for pvgrub. */
#include "backends/task/guestboot.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "backends/task/guestedit.h"

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))

static const struct guestedit partitioned[] = {
	{ .path = "/etc/fstab",
	    .why = "Xen disk names",
	    .rules = { { .pattern = "^/dev/[shv]d", .with = "/dev/xvd" } } },
	{ .path = "/boot/grub/grub.cfg",
	    .why = "console on hvc0",
	    .rules = { { .pattern = "root=/dev/[shv]d",
			   .with = "root=/dev/xvd" },
		{ .pattern = "^[[:space:]]*linux[[:space:]].*",
		    .with = "& console=tty0 console=hvc0 net.ifnames=0",
		    .unless = "hvc0" } } },
};

static const struct guestedit console[] = {
	{ .path = "/etc/default/grub",
	    .why = "console on hvc0",
	    .rules = { { .pattern = "^GRUB_CMDLINE_LINUX=\"",
		.with = "&console=hvc0 net.ifnames=0 ",
		.unless = "hvc0" } } },
	{ .path = "/etc/inittab",
	    .why = "login on hvc0",
	    .rules = { { .pattern = "^(1:.*getty.*)tty1",
		.with = "\\1hvc0" } } },
};

static const struct guestedit hardware[] = {
	{ .path = "/etc/initramfs-tools/modules",
	    .why = "Xen drivers in the next initrd",
	    .append = "xen-blkfront\nxen-netfront\n" },
	{ .path = "/etc/initramfs-tools/conf.d/resume",
	    .why = "no resume from the old swap",
	    .rules = { { .pattern = "^RESUME=.*", .with = "RESUME=none" } } },
	{ .path = "/etc/udev/rules.d/70-persistent-net.rules",
	    .why = "old NIC names removed",
	    .rules = { { .pattern = "^[^#]", .with = "# &" } } },
	{ .path = "/etc/network/interfaces",
	    .why = "the NIC is eth0",
	    .rules = { { .pattern = "(^|[^[:alnum:]_])en[opsx][0-9][0-9a-z]*",
			   .with = "\\1eth0",
			   .global = true },
		{ .pattern = "^[[:space:]]*hwaddress", .with = "# &" } } },
	{ .path = "/etc/mdadm/mdadm.conf",
	    .why = "RAID arrays removed",
	    .rules = { { .pattern = "^ARRAY", .with = "# &" } } },
	{ .path = "/etc/mdadm.conf",
	    .why = "RAID arrays removed",
	    .rules = { { .pattern = "^ARRAY", .with = "# &" } } },
};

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

/* The version of the newest kernel in a listing of /boot, or "". */
static const char *
newest_kernel(struct guestfs *g, const char *listing)
{
	static const char prefix[] = "/vmlinuz-";
	const char *newest = "";

	while ((listing = strstr(listing, prefix)) != NULL) {
		const char *version;
		size_t n = 0;

		listing += strlen(prefix);
		while (isalnum((unsigned char)listing[n]) ||
		    (listing[n] != '\0' && strchr(".+_-", listing[n]) != NULL))
			n++;
		version = arena_strndup(&g->run->mem, listing, n);
		if (listing[n] == '/' && is_newer(version, newest))
			newest = version;
	}
	return newest;
}

static int
write_menu(struct guestfs *g, struct err *err)
{
	const char *listing = guestfs_list(g, "/boot", err), *version, *menu;
	int debian;

	if (listing == NULL)
		return -1;
	version = newest_kernel(g, listing);
	if (*version == '\0') {
		puts("the guest has no kernel, so it needs --kernel");
		return 0;
	}
	debian = guestfs_has(g,
	    taskrun_text(g->run, "/boot/initrd.img-%s", version), err);
	if (debian < 0)
		return -1;
	menu = taskrun_text(g->run,
	    "set k=/boot/vmlinuz-%s\n"
	    "set i=/boot/%s-%s\n"
	    "if [ -e /boot/vmlinuz -a -e /boot/initrd ]; then "
	    "set k=/boot/vmlinuz; set i=/boot/initrd; fi\n"
	    "if [ -e /vmlinuz -a -e /initrd.img ]; then "
	    "set k=/vmlinuz; set i=/initrd.img; fi\n"
	    "linux $k root=/dev/xvda ro console=hvc0 net.ifnames=0 noresume\n"
	    "initrd $i\n"
	    "boot\n",
	    version, debian ? "initrd.img" : "initrd", version);
	if (guestfs_write(g, "/boot/grub/grub.cfg", menu, 0644, err) != 0)
		return -1;
	puts("fixed /boot/grub/grub.cfg: boots from xvda, with the console on "
	     "hvc0");
	return 0;
}

static int
write_fstab(struct guestfs *g, struct err *err)
{
	static const struct guestedit_rule disks = {
		.pattern = "^[[:space:]]*(/dev/|(PART)?(UUID|LABEL)=)",
		.with = "# &",
	};
	const char *text = guestedit_filter(g, "/etc/fstab", &disks, err);

	if (text == NULL)
		return -1;
	text = taskrun_text(g->run, "/dev/xvda / ext4 defaults 0 1\n%s", text);
	if (guestfs_write(g, "/etc/fstab", text, 0644, err) != 0)
		return -1;
	puts("fixed /etc/fstab: the root is /dev/xvda, other disks are "
	     "commented out");
	return 0;
}

int
guestboot_fix(struct guestfs *g, struct err *err)
{
	if (g->partitioned) {
		if (guestedit_apply(g, partitioned, COUNT(partitioned), err) !=
		    0)
			return -1;
	} else if (write_fstab(g, err) != 0 || write_menu(g, err) != 0) {
		return -1;
	}
	return guestedit_apply(g, console, COUNT(console), err);
}

int
guestboot_fix_hardware(struct guestfs *g, struct err *err)
{
	return guestedit_apply(g, hardware, COUNT(hardware), err);
}
