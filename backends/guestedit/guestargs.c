/* Edits the kernel's arguments: in the boot menus, and in the files from which
 * later kernels take theirs. */
#include "backends/guestedit/guestargs.h"

#include <fnmatch.h>
#include <string.h>

#include "backends/guestedit/guestedit.h"
#include "backends/guestedit/guestmount.h"

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))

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

/* The last console gets systemd's messages and the emergency shell, so it is
 * the one that `xendeck console` opens. Xen logs only hvc0. */
struct console {
	const char *name, *arguments;
	const char *sign; /* a line with this text needs no change */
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

/* Only RHEL 7 and 8 and their kin keep more than a pointer on the EFI
 * partition, so other guests are spared a start of libguestfs. */
const char *const *
guestargs_folders(struct guestfs *g, struct err *err)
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

/* All menus are read before one is written: links give a file two names, and a
 * second renaming would take xvda for another disk. */
struct drafts {
	struct guestfs *g;
	const struct fstab_names *names;
	struct draft {
		const char *path, *text;
		struct draft *next;
	} * first, **end;
};

static void
add_draft(struct drafts *d, const char *path, const char *text)
{
	*d->end = arena_alloc(&d->g->run->mem, sizeof **d->end);
	**d->end = (struct draft){ path, text, NULL };
	d->end = &(*d->end)->next;
}

static int
draft_menu(struct drafts *d, const char *path, const char *lines,
    struct err *err)
{
	const char *text = adapted(d->g, path, lines, d->names, err);

	if (text != NULL && *text != '\0')
		add_draft(d, path, text);
	return text != NULL ? 0 : -1;
}

/* RHEL 8 keeps the kernel's arguments here. GRUB needs the block to keep its
 * size, which it fills with '#'. */
static int
draft_grubenv(struct drafts *d, const char *folder, struct err *err)
{
	const char *path = taskrun_text(d->g->run, "%s/grubenv", folder);
	const char *text = guestfs_read(d->g, path, err);
	char *block;
	size_t n;

	if (text == NULL || strstr(text, "\nkernelopts=") == NULL)
		return text == NULL ? -1 : 0;
	text = adapted(d->g, path, "^kernelopts=.*", d->names, err);
	if (text == NULL)
		return -1;
	for (n = strlen(text); n > 0 && text[n - 1] == '#';)
		n--;
	if (n > GRUBENV_BYTES)
		return err_set(err, ERR_FAILED, "%s in the guest is full",
		    path);
	block = arena_alloc(&d->g->run->mem, GRUBENV_BYTES + 1);
	memset(block, '#', GRUBENV_BYTES);
	memcpy(block, text, n);
	add_draft(d, path, block);
	return 0;
}

static int
draft_all(struct drafts *d, struct err *err)
{
	const char *const *folder = guestargs_folders(d->g, err);
	const char *const *entry;
	struct taskrun *t = d->g->run;

	if (folder == NULL ||
	    (entry = guestfs_names(d->g, GUESTARGS_ENTRIES, err)) == NULL)
		return -1;
	for (; *folder != NULL; folder++)
		if (draft_menu(d, taskrun_text(t, "%s/grub.cfg", *folder),
			ANY_LINE, err) != 0 ||
		    (strcmp(*folder, "/boot/grub") != 0 &&
			draft_grubenv(d, *folder, err) != 0))
			return -1;
	for (; *entry != NULL; entry++)
		if (fnmatch("*.conf", *entry, 0) == 0 &&
		    draft_menu(d,
			taskrun_text(t, GUESTARGS_ENTRIES "/%s", *entry),
			ANY_LINE, err) != 0)
			return -1;
	for (size_t i = 0; i < COUNT(menus); i++)
		if (draft_menu(d, menus[i], ANY_LINE, err) != 0)
			return -1;
	/* The entries of later kernels take their arguments from this file. */
	return draft_menu(d, "/etc/kernel/cmdline", "^[^#].*", err);
}

int
guestargs_fix_menus(struct guestfs *g, const struct fstab_names *names,
    struct err *err)
{
	const char *why = taskrun_text(g->run, "Xen disk names, console on %s",
	    console_of(g).name);
	struct drafts drafts = { g, names, NULL, &drafts.first };

	if (draft_all(&drafts, err) != 0)
		return -1;
	for (const struct draft *d = drafts.first; d != NULL; d = d->next)
		if (guestedit_save(g, d->path, d->text, why, err) != 0)
			return -1;
	return 0;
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

int
guestargs_fix_settings(struct guestfs *g, struct err *err)
{
	return fix_defaults(g, err) == 0 ? fix_inittab(g, err) : -1;
}
