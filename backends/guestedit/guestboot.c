/* Adapts a system from elsewhere to booting under Xen, as any type of VM that
 * it can be. A partitioned disk keeps its boot loader; a bare file system gets
 * a menu for the host's GRUB. */
#include "backends/guestedit/guestboot.h"

#include <stdio.h>
#include <string.h>

#include "backends/guestedit/fstab.h"
#include "backends/guestedit/guestargs.h"
#include "backends/guestedit/guestedit.h"
#include "backends/guestedit/guestinitrd.h"

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))

#define MENU  "/boot/grub/grub.cfg"
#define MENU2 "/boot/grub2/grub.cfg"

/* Other files that may name a disk. */
static const char *const disk_users[] = { "/etc/default/grub",
	"/etc/crypttab" };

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
	return guestargs_fix_menus(g, &names, err) == 0 ? link_menu(g, err) :
							  -1;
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
	    guestargs_fix_settings(g, err) != 0 ||
	    guestedit_apply(g, settings, COUNT(settings), err) != 0)
		return -1;
	if (!guestdisk_has(&g->disk, "linux_raid_member") &&
	    guestedit_apply(g, arrays, COUNT(arrays), err) != 0)
		return -1;
	return guestinitrd_fix(g, &k, err);
}
