/* Adapts a system from elsewhere to booting under Xen, as any type of VM that
 * it can be. A partitioned disk keeps its boot loader; a bare file system gets
 * a menu for the host's GRUB. */
#include "backends/guestedit/guestboot.h"

#include <fnmatch.h>
#include <stdio.h>
#include <string.h>

#include "backends/guestedit/fstab.h"
#include "backends/guestedit/guestedit.h"
#include "backends/guestedit/guestinitrd.h"
#include "backends/guestedit/guestmount.h"

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))

#define MENU     "/boot/grub/grub.cfg"
#define MENU2    "/boot/grub2/grub.cfg"
#define DEFAULTS "/etc/default/grub"
#define WORD     "[[:space:]]+[^[:space:]]+"
/* In GRUB 2, GRUB 1 and boot loader entries, and in extlinux. */
#define KERNEL_LINE                                                            \
	"^[[:space:]]*(linux|linux16|linuxefi|kernel)" WORD WORD ".*"
#define OPTIONS_LINE "^[[:space:]]*(options|append|APPEND)[[:space:]].*"
#define ANY_LINE     "(" KERNEL_LINE ")|(" OPTIONS_LINE ")"
/* A variable of /etc/default/grub, up to its closing quote. */
#define CMDLINE(suffix)                                                        \
	"^GRUB_CMDLINE_LINUX" suffix "=(\"([^\"\\]|\\\\.)*|'[^']*)"

enum { GRUBENV_BYTES = 1024 };

static const char *const menus[] = { "/boot/grub/menu.lst",
	"/boot/extlinux/extlinux.conf", "/boot/extlinux.conf" };

/* Other files that may name a disk. */
static const char *const disk_users[] = { DEFAULTS, "/etc/crypttab" };

/* The last console gets systemd's messages and the emergency shell, so it is
 * the one that `xendeck console` opens. Xen logs only hvc0. */
struct console {
	const char *name, *arguments;
	const char *sign; /* a line with this text needs no change */
};

static const struct guestedit settings[] = {
	{ .path = "/etc/initramfs-tools/conf.d/resume",
	    .why = "no resume from the old swap",
	    .rules = { { .pattern = "^RESUME=.*", .with = "RESUME=none" } } },
	/* It admits disks by their serial numbers. */
	{ .path = "/etc/lvm/devices/system.devices",
	    .why = "LVM finds its disks by their content",
	    .remove = true },
};

/* For a disk that is no part of an array. */
static const struct guestedit arrays[] = {
	{ .path = "/etc/mdadm/mdadm.conf",
	    .why = "RAID arrays removed",
	    .rules = { { .pattern = "^ARRAY", .with = "# &" } } },
	{ .path = "/etc/mdadm.conf",
	    .why = "RAID arrays removed",
	    .rules = { { .pattern = "^ARRAY", .with = "# &" } } },
};

/* A VM may be HVM although its template is not. */
static struct console
console_of(const struct guestfs *g)
{
	const struct image_args *a = &g->run->args.image;

	if (strcmp(a->type, "hvm") == 0)
		return (struct console){ "ttyS0",
			"console=tty0 console=hvc0 console=ttyS0,115200",
			"hvc0 console=ttyS0,115200" };
	if (g->disk.bios && strcmp(a->kind, "image") != 0)
		return (struct console){ "hvc0",
			"console=tty0 console=ttyS0,115200 console=hvc0",
			"hvc0" };
	return (struct console){ "hvc0", "console=tty0 console=hvc0", "hvc0" };
}

static int
write_menu(struct guestfs *g, const struct guestkernel *k, struct err *err)
{
	const char *menu;

	if (*k->version == '\0') {
		puts("the guest has no kernel, so it needs --kernel");
		return 0;
	}
	menu = taskrun_text(g->run,
	    "set k=/boot/vmlinuz-%s\n"
	    "set i=%s\n"
	    "if [ -e /boot/vmlinuz -a -e /boot/initrd ]; then "
	    "set k=/boot/vmlinuz; set i=/boot/initrd; fi\n"
	    "if [ -e /vmlinuz -a -e /initrd.img ]; then "
	    "set k=/vmlinuz; set i=/initrd.img; fi\n"
	    "linux $k root=/dev/xvda ro console=hvc0 net.ifnames=0 noresume\n"
	    "if [ -n \"$i\" ]; then initrd $i; fi\n"
	    "boot\n",
	    k->version, k->initrd);
	return guestedit_save(g, MENU, menu,
	    "boots from xvda, with the console on hvc0", err);
}

static int
write_fstab(struct guestfs *g, struct err *err)
{
	const char *text = guestfs_read(g, "/etc/fstab", err);
	const char *vdevs = g->run->args.image.vdevs;

	if (text == NULL)
		return -1;
	text = taskrun_text(g->run, "/dev/xvda / %s defaults 0 1\n%s",
	    g->root_type, fstab_for_bare_root(&g->run->mem, text, vdevs));
	return guestedit_save(g, "/etc/fstab", text,
	    "the root is /dev/xvda, absent disks are commented out", err);
}

/* The host's GRUB reads neither boot loader entries nor a Btrfs subvolume as a
 * distribution's own does. */
int
guestboot_menu(struct guestfs *g, struct err *err)
{
	const char *own, *other;

	if (!g->disk.partitioned)
		return GUESTBOOT_NATIVE;
	if (strcmp(g->boot_type, "btrfs") == 0)
		return GUESTBOOT_NONE;
	other = guestfs_read(g, MENU2, err);
	own = other != NULL && *other == '\0' ? guestfs_read(g, MENU, err) :
						other;
	if (own == NULL)
		return -1;
	if (*own == '\0' || strstr(own, "\nblscfg") != NULL)
		return GUESTBOOT_NONE;
	return own == other ? GUESTBOOT_GRUB2 : GUESTBOOT_NATIVE;
}

/* Only RHEL 7 and 8 and their kin keep more than a pointer on the EFI
 * partition, so other guests are spared a start of libguestfs. */
const char *const *
guestboot_folders(struct guestfs *g, struct err *err)
{
	int grub2 = guestfs_has(g, "/boot/grub2", err);
	const char *const *vendors;
	const char **folders;
	size_t n = 0;

	if (grub2 < 0 ||
	    (grub2 && g->disk.uefi && !g->disk.bios &&
		guestmount_efi(g, err) != 0) ||
	    (vendors = guestfs_names(g, GUESTMOUNT_EFI "/EFI", err)) == NULL)
		return NULL;
	while (vendors[n] != NULL)
		n++;
	folders =
	    (const char **)arena_array(&g->run->mem, n + 3, sizeof *folders);
	for (size_t i = 0; i < n; i++)
		folders[i] =
		    taskrun_text(g->run, GUESTMOUNT_EFI "/EFI/%s", vendors[i]);
	folders[n] = "/boot/grub2";
	folders[n + 1] = "/boot/grub";
	return folders;
}

static int
link_menu(struct guestfs *g, struct err *err)
{
	int menu = guestboot_menu(g, err), found = guestfs_has(g, MENU, err);

	if (menu < 0 || found < 0)
		return -1;
	if (menu != GUESTBOOT_GRUB2 || found)
		return 0;
	if (guestfs_link(g, MENU, "../grub2/grub.cfg", err) != 0)
		return -1;
	puts("fixed " MENU ": leads the host's GRUB to " MENU2);
	return 0;
}

/* Returns the file's text after the rules. Linux uses only the first serial
 * console that it is given, and a VM has only ttyS0. */
static const char *
with_arguments(struct guestfs *g, const char *path,
    const struct guestedit_rule *rules, size_t n, struct err *err)
{
	static const struct guestedit_rule port = { .pattern =
							"console=ttyS[0-9]+",
		.with = "console=ttyS0",
		.global = true };
	const char *text = guestedit_filter(g, path, &port, err);

	for (size_t i = 0; text != NULL && i < n; i++)
		text = guestedit_text(g, path, text, &rules[i], err);
	return text;
}

static int
save_menu(struct guestfs *g, const char *path, const char *text,
    struct err *err)
{
	if (text == NULL)
		return -1;
	return guestedit_save(g, path, text,
	    taskrun_text(g->run, "Xen disk names, console on %s",
		console_of(g).name),
	    err);
}

/* Gives the file the new disk names, and the lines that match the arguments for
 * the console and the NICs. dracut would wait for ever for a resume device
 * whose name has changed. */
static const char *
adapted(struct guestfs *g, const char *path, const char *lines,
    const struct fstab_names *names, struct err *err)
{
	const struct console c = console_of(g);
	const struct guestedit_rule rules[] = {
		{ .pattern = lines,
		    .with = taskrun_text(g->run, "& %s", c.arguments),
		    .unless = c.sign },
		{ .pattern = lines,
		    .with = "& net.ifnames=0",
		    .unless = "net.ifnames=" },
		{ .pattern = lines,
		    .with = "& noresume",
		    .unless = "noresume",
		    .only = "resume=" },
	};
	const char *text = with_arguments(g, path, rules, COUNT(rules), err);

	return text != NULL ? fstab_rename(&g->run->mem, text, names) : NULL;
}

static int
fix_menu(struct guestfs *g, const char *path, const struct fstab_names *names,
    struct err *err)
{
	return save_menu(g, path, adapted(g, path, ANY_LINE, names, err), err);
}

/* RHEL 8 keeps the kernel's arguments here. GRUB needs the block to keep its
 * size, which it fills with '#'. */
static int
fix_grubenv(struct guestfs *g, const char *path,
    const struct fstab_names *names, struct err *err)
{
	const char *text = guestfs_read(g, path, err);
	char block[GRUBENV_BYTES + 1] = "";
	size_t n;

	if (text == NULL || strstr(text, "\nkernelopts=") == NULL)
		return text == NULL ? -1 : 0;
	text = adapted(g, path, "^kernelopts=.*", names, err);
	if (text == NULL)
		return -1;
	for (n = strlen(text); n > 0 && text[n - 1] == '#';)
		n--;
	if (n > GRUBENV_BYTES)
		return err_set(err, ERR_FAILED, "%s in the guest is full",
		    path);
	memset(block, '#', GRUBENV_BYTES);
	memcpy(block, text, n);
	return save_menu(g, path, block, err);
}

static int
fix_menus(struct guestfs *g, const struct fstab_names *names, struct err *err)
{
	static const char cmdline[] = "/etc/kernel/cmdline";
	const char *const *folder = guestboot_folders(g, err), *const * entry;

	if (folder == NULL ||
	    (entry = guestfs_names(g, GUESTBOOT_ENTRIES, err)) == NULL)
		return -1;
	for (; *folder != NULL; folder++)
		if (fix_menu(g, taskrun_text(g->run, "%s/grub.cfg", *folder),
			names, err) != 0 ||
		    (strcmp(*folder, "/boot/grub") != 0 &&
			fix_grubenv(g,
			    taskrun_text(g->run, "%s/grubenv", *folder), names,
			    err) != 0))
			return -1;
	for (; *entry != NULL; entry++)
		if (fnmatch("*.conf", *entry, 0) == 0 &&
		    fix_menu(g,
			taskrun_text(g->run, GUESTBOOT_ENTRIES "/%s", *entry),
			names, err) != 0)
			return -1;
	for (size_t i = 0; i < COUNT(menus); i++)
		if (fix_menu(g, menus[i], names, err) != 0)
			return -1;
	/* The entries of later kernels take their arguments from this file. */
	if (save_menu(g, cmdline, adapted(g, cmdline, "^[^#].*", names, err),
		err) != 0)
		return -1;
	return link_menu(g, err);
}

/* In the next menu, GRUB_CMDLINE_LINUX_DEFAULT follows GRUB_CMDLINE_LINUX. A
 * value may go on in the next line, hence the space after the consoles. */
static int
fix_default(struct guestfs *g, const char *path, struct err *err)
{
	const struct console c = console_of(g);
	const char *consoles = taskrun_text(g->run, "& %s ", c.arguments);
	const struct guestedit_rule rules[] = {
		{ .pattern = "^GRUB_CMDLINE_LINUX=[\"']",
		    .with = "&net.ifnames=0 ",
		    .unless = "net.ifnames=" },
		{ .pattern = CMDLINE(""), .with = consoles, .unless = c.sign },
		{ .pattern = CMDLINE("_DEFAULT"),
		    .with = consoles,
		    .unless = c.sign,
		    .only = "console=" },
		{ .pattern = "^GRUB_CMDLINE_LINUX[A-Z_]*=[\"']",
		    .with = "&noresume ",
		    .unless = "noresume",
		    .only = "resume=" },
	};
	const char *text = with_arguments(g, path, rules, COUNT(rules), err);

	if (text == NULL)
		return -1;
	return guestedit_save(g, path, text,
	    taskrun_text(g->run, "console on %s, no resume", c.name), err);
}

static int
fix_defaults(struct guestfs *g, struct err *err)
{
	const char *const *name = guestfs_names(g, DEFAULTS ".d", err);

	if (name == NULL || fix_default(g, DEFAULTS, err) != 0)
		return -1;
	for (; *name != NULL; name++)
		if (fnmatch("*.cfg", *name, 0) == 0 &&
		    fix_default(g,
			taskrun_text(g->run, DEFAULTS ".d/%s", *name),
			err) != 0)
			return -1;
	return 0;
}

static int
fix_inittab(struct guestfs *g, struct err *err)
{
	const char *name = console_of(g).name;
	const struct guestedit edit = { .path = "/etc/inittab",
		.why = taskrun_text(g->run, "login on %s", name),
		.rules = { { .pattern = "^(1:.*getty.*)tty1",
		    .with = taskrun_text(g->run, "\\1%s", name) } } };

	return guestedit_apply(g, &edit, 1, err);
}

static int
fix_fstab(struct guestfs *g, const char *text, const struct fstab_names *names,
    struct err *err)
{
	const struct fstab_disk disk = {
		.tags = guestdisk_tags(&g->disk, g->run),
		.volumes = guestdisk_has_volumes(&g->disk),
	};
	struct arena *mem = &g->run->mem;

	if (guestedit_save(g, "/etc/fstab",
		fstab_adapt(mem, text, names, &disk),
		"Xen disk names, nofail for other disks", err) != 0)
		return -1;
	for (const struct fstab_entry *e =
		 fstab_unchecked(mem, text, names, &disk);
	     e->device != NULL; e++)
		printf(
		    "warning: cannot check %s (%s in fstab); if the VM lacks "
		    "it, add nofail there\n",
		    e->device, e->path);
	return 0;
}

/* A kernel without Xen's driver sees the emulated disks of an HVM guest. */
static int
fix_partitioned(struct guestfs *g, const struct guestkernel *k, struct err *err)
{
	const char *text = guestfs_read(g, "/etc/fstab", err);
	struct arena *mem = &g->run->mem;
	struct fstab_names names;

	if (text == NULL)
		return -1;
	names = fstab_names(mem, text, k->xen_disks ? "/dev/xvd" : "/dev/sd");
	if (fix_fstab(g, text, &names, err) != 0)
		return -1;
	for (size_t i = 0; i < COUNT(disk_users); i++) {
		text = guestfs_read(g, disk_users[i], err);
		if (text == NULL ||
		    guestedit_save(g, disk_users[i],
			fstab_rename(mem, text, &names), "Xen disk names",
			err) != 0)
			return -1;
	}
	return fix_menus(g, &names, err);
}

static int
fix_bare(struct guestfs *g, const struct guestkernel *k, struct err *err)
{
	return write_fstab(g, err) == 0 ? write_menu(g, k, err) : -1;
}

int
guestboot_fix(struct guestfs *g, struct err *err)
{
	struct guestkernel k;

	if (guestkernel_read(&k, g, err) != 0 ||
	    (g->disk.partitioned ? fix_partitioned(g, &k, err) :
				   fix_bare(g, &k, err)) != 0 ||
	    fix_defaults(g, err) != 0 || fix_inittab(g, err) != 0 ||
	    guestedit_apply(g, settings, COUNT(settings), err) != 0)
		return -1;
	if (!guestdisk_has(&g->disk, "linux_raid_member") &&
	    guestedit_apply(g, arrays, COUNT(arrays), err) != 0)
		return -1;
	return guestinitrd_fix(g, &k, err);
}
