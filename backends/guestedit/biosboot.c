/* Gives a UEFI-only Linux a BIOS boot loader, which runs biosboot_menu.grub.
 * grub-fstest has the loader's own drivers, so it shows beforehand whether the
 * loader can read the guest's files. */
#include "backends/guestedit/biosboot.h"

#include <fnmatch.h>
#include <stdio.h>
#include <string.h>

#include "backends/guestedit/biosgap.h"
#include "backends/guestedit/biosgrub.h"
#include "backends/guestedit/guestargs.h"
#include "backends/guestedit/guestkernel.h"
#include "backends/guestedit/guestmount.h"
#include "backends/step/tool.h"
#include "core/base/str.h"

extern const char biosboot_menu_grub[];

/* --- What the guest boots from --- */

/* The loader runs an entry as a script. */
static int
check_entry(struct guestfs *g, const char *path, const char *env,
    struct err *err)
{
	const char *text = guestfs_read(g, path, err);

	if (text == NULL)
		return -1;
	if (strstr(text, "$kernelopts") != NULL &&
	    strstr(env, "\nkernelopts=") == NULL)
		return err_set(err, ERR_FAILED,
		    "its grubenv lacks the kernelopts that its boot loader "
		    "entries use");
	if (*text != '\0' &&
	    tool_run(TOOL_ARGV("grub-script-check"), text, NULL, 0, err) != 0)
		return err_prefix(err, "GRUB cannot run %s", path);
	return 0;
}

static int
find_entries(struct biosboot *b, struct guestfs *g, const char *env,
    struct err *err)
{
	const char *const *name = guestfs_names(g, GUESTARGS_ENTRIES, err);
	struct taskrun *t = g->run;
	bool found = false;

	if (name == NULL)
		return -1;
	for (; *name != NULL; name++) {
		const char *path =
		    taskrun_text(t, GUESTARGS_ENTRIES "/%s", *name);
		int stem = (int)strlen(*name) - (int)strlen(".conf");

		if (fnmatch("*.conf", *name, 0) != 0)
			continue;
		if (check_entry(g, path, env, err) != 0)
			return -1;
		if (strstr(env,
			taskrun_text(t, "\nsaved_entry=%.*s\n", stem, *name)) !=
		    NULL)
			b->saved_entry = path;
		found = true;
	}
	if (!found)
		return err_set(err, ERR_FAILED,
		    "it has neither boot loader entries nor a GRUB menu");
	return 0;
}

/* The first menu that does more than lead to another one decides, because the
 * later ones, and entries that it does not use, may be stale. */
int
biosboot_find(struct biosboot *b, struct guestfs *g, struct err *err)
{
	struct taskrun *t = g->run;
	const char *const *folder;
	bool uses_entries = false;
	struct guestkernel k;
	const char *env = "";

	if (biosgrub_need(err) != 0 || guestkernel_read(&k, g, err) != 0 ||
	    (folder = guestargs_folders(g, err)) == NULL)
		return -1;
	if (*k.version == '\0')
		return err_set(err, ERR_FAILED, "it has no kernel in /boot");
	*b = (struct biosboot){ taskrun_text(t, "/boot/vmlinuz-%s", k.version),
		"", "" };
	for (; *folder != NULL; folder++) {
		const char *path = taskrun_text(t, "%s/grub.cfg", *folder);
		const char *menu = guestfs_read(g, path, err);
		const char *block = guestfs_read(g,
		    taskrun_text(t, "%s/grubenv", *folder), err);

		if (menu == NULL || block == NULL)
			return -1;
		uses_entries |= strstr(menu, "\nblscfg") != NULL;
		if (!uses_entries && strstr(menu, "vmlinuz") != NULL) {
			b->menu = path;
			return 0;
		}
		env = taskrun_text(t, "%s%s", env, block);
	}
	return find_entries(b, g, env, err);
}

/* --- Where the loader finds that --- */

struct place {
	const struct guestdisk_part *part;
	const char *path; /* in that file system */
};

/* 1 if grub-fstest's command works there and prints that text, else 0; -1 and
 * why. */
static int
grub_can(struct guestfs *g, const char *command, struct place at,
    const char *text, struct err *err)
{
	const char *file =
	    taskrun_text(g->run, "(loop0,%d)%s", at.part->number, at.path);
	struct buf out = BUF_INIT(TOOL_OUTPUT_MAX);
	int status =
	    tool_status(TOOL_ARGV("grub-fstest", g->image, command, file), &out,
		0, err);
	bool can = status == 0 && out.len > 0 && strstr(out.p, text) != NULL;

	buf_free(&out);
	return status < 0 ? -1 : can;
}

static bool
has_driver(const struct guestdisk_part *p)
{
	return guestdisk_is_ext(p->content) || strcmp(p->content, "xfs") == 0 ||
	    strcmp(p->content, "vfat") == 0;
}

/* Finds a file below /boot: first as if its folder were a mount point. */
static int
locate(struct place *at, struct guestfs *g, const char *path, struct err *err)
{
	const char *in_efi = str_after(path, GUESTMOUNT_EFI);
	const char *paths[] = {
		in_efi != NULL ? in_efi : path + strlen("/boot"), path
	};

	for (size_t i = 0; i < sizeof paths / sizeof *paths; i++)
		for (size_t j = 0; j < g->disk.nparts; j++) {
			int found = 0;

			*at = (struct place){ &g->disk.parts[j], paths[i] };
			if (has_driver(at->part))
				found = grub_can(g, "crc", *at, "", err);
			if (found != 0)
				return found > 0 ? 0 : -1;
		}
	err_set(err, ERR_FAILED,
	    "GRUB cannot read %s from an ext2/3/4, XFS or FAT partition", path);
	return -1;
}

/* The loader needs the saved entry, or else the list of them all. */
static int
check_entries(const struct biosboot *b, struct guestfs *g, struct place boot,
    struct err *err)
{
	bool saved = *b->saved_entry != '\0';
	const char *path = saved ? b->saved_entry : GUESTARGS_ENTRIES "/*.conf";
	int can;

	boot.path = taskrun_text(g->run, "%s%s", boot.path,
	    saved ? path + strlen("/boot") : "/loader/entries/");
	can = saved ? grub_can(g, "crc", boot, "", err) :
		      grub_can(g, "ls", boot, ".conf", err);
	if (can == 0)
		err_set(err, ERR_FAILED, "GRUB cannot read %s", path);
	return can > 0 ? 0 : -1;
}

/* Returns the lines that give the script a place; NULL and why. */
static const char *
variables(struct guestfs *g, const char *name, struct place at, struct err *err)
{
	static const char key[] = "\nUUID=";
	const char *uuid = strstr(at.part->tags, key);

	if (uuid == NULL || strchr(at.path, '\'') != NULL) {
		err_set(err, ERR_FAILED,
		    "partition %d has no UUID, or a quote in its menu's path",
		    at.part->number);
		return NULL;
	}
	uuid += strlen(key);
	return taskrun_text(g->run, "%s_uuid=%.*s\n%s_path='%s'\n", name,
	    (int)strspn(uuid, "0123456789abcdefABCDEF-"), uuid, name, at.path);
}

/* Makes all checks, and returns the loader's script; NULL and why. */
static const char *
checked_script(const struct biosboot *b, struct guestfs *g, struct err *err)
{
	const char *boot_lines, *menu_lines = "";
	struct place boot, menu;

	if (biosgap_check(g, err) != 0 || locate(&boot, g, b->kernel, err) != 0)
		return NULL;
	boot.path = str_begins(boot.path, "/boot/") ? "/boot" : "";
	if (*b->menu == '\0') {
		if (check_entries(b, g, boot, err) != 0)
			return NULL;
	} else if (locate(&menu, g, b->menu, err) != 0 ||
	    (menu_lines = variables(g, "menu", menu, err)) == NULL) {
		return NULL;
	}
	if ((boot_lines = variables(g, "boot", boot, err)) == NULL)
		return NULL;
	return taskrun_text(g->run, "%s%s%s", boot_lines, menu_lines,
	    biosboot_menu_grub);
}

int
biosboot_check(const struct biosboot *b, struct guestfs *g, struct err *err)
{
	return checked_script(b, g, err) != NULL ? 0 : -1;
}

int
biosboot_install(const struct biosboot *b, struct guestfs *g, struct err *err)
{
	const char *script = checked_script(b, g, err);

	if (script == NULL || biosgap_reserve(g, err) != 0 ||
	    biosgrub_write(g->run, g->image, script, err) != 0)
		return -1;
	printf("added a BIOS boot loader, which reads %s at each boot\n",
	    *b->menu != '\0' ? b->menu : GUESTARGS_ENTRIES);
	return 0;
}
