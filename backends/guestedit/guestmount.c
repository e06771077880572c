/* The root is the first file system with /etc/fstab or /etc/os-release, or else
 * the first with /etc. Its fstab names the others. libguestfs's own inspection
 * is slower, and overlooks a root that lacks some of the usual files. */
#include "backends/guestedit/guestmount.h"

#include <string.h>

#include "backends/guestedit/appliance.h"
#include "backends/guestedit/fstab.h"

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))

static const struct directory {
	const char *path;
	int flags;     /* it is needed with any of these; 0: always */
	bool optional; /* it may be on another disk */
} directories[] = {
	{ "/usr", 0, false },
	{ "/root", 0, false },
	{ "/boot", GUESTFS_WHOLE, false },
	{ "/var", GUESTFS_WHOLE | GUESTFS_VAR, true },
	{ "/var/lib", GUESTFS_WHOLE | GUESTFS_VAR, true },
};

static bool
is_needed(const struct guestfs *g, const struct directory *d)
{
	return d->flags == 0 || (g->flags & d->flags) != 0;
}

static bool
is_linux_type(const char *type)
{
	return guestdisk_is_ext(type) || strcmp(type, "xfs") == 0 ||
	    strcmp(type, "btrfs") == 0 || strcmp(type, "f2fs") == 0;
}

static bool
find_entry(struct fstab_entry *e, struct guestfs *g, const char *fstab,
    const char *path)
{
	return fstab_find(e, &g->run->mem, fstab, path) &&
	    strstr(e->options, "bind") == NULL &&
	    (is_linux_type(e->type) || strcmp(e->type, "vfat") == 0 ||
		strcmp(e->type, "auto") == 0);
}

/* The fstab of a bare file system describes the machine that it came from. */
const char *
guestmount_separate(struct guestfs *g, struct err *err)
{
	const char *fstab =
	    g->disk.partitioned ? guestfs_read(g, "/etc/fstab", err) : "";
	struct fstab_entry e;

	if (fstab == NULL)
		return NULL;
	for (size_t i = 0; i < COUNT(directories); i++) {
		const struct directory *d = &directories[i];

		if (is_needed(g, d) && find_entry(&e, g, fstab, d->path) &&
		    (!d->optional || appliance_check(NULL) == 0))
			return taskrun_text(g->run, "a separate %s", d->path);
	}
	return "";
}

const char *
guestmount_missed(struct guestfs *g, struct err *err)
{
	const char *fstab = guestfs_read(g, "/etc/fstab", err);
	struct fstab_entry e;

	if (fstab == NULL)
		return NULL;
	for (size_t i = 0; i < COUNT(directories); i++) {
		const struct directory *d = &directories[i];

		if (d->optional && is_needed(g, d) && !(g->mounted & 1U << i) &&
		    find_entry(&e, g, fstab, d->path))
			return d->path;
	}
	return "";
}

bool
guestmount_is_root(struct guestfs *g)
{
	return guestfs_has(g, "/etc/fstab", NULL) == 1 ||
	    guestfs_has(g, "/etc/os-release", NULL) == 1;
}

int
guestmount_no_root(struct guestfs *g, struct err *err)
{
	g->foreign = true;
	return err_set(err, ERR_FAILED, "%s",
	    guestdisk_has(&g->disk, "crypto_LUKS") ?
		"the guest's root file system is encrypted" :
		"the image has no Linux root file system");
}

/* `found` is a device and its type. */
static int
mount_as_root(struct guestfs *g, const char *const *found, struct err *err)
{
	struct appliance *a = g->appliance;

	if (a->call->mount_options(a->g, "", found[0], "/") != 0)
		return appliance_fail(a, err);
	g->device = found[0];
	g->root_type = g->boot_type = found[1];
	g->mounted = 0;
	return 0;
}

static int
mount_root(struct guestfs *g, struct err *err)
{
	struct appliance *a = g->appliance;
	const char **list =
	    appliance_list(&g->run->mem, a->call->list_filesystems(a->g));
	const char **fallback = NULL;
	bool failed = false;

	if (list == NULL)
		return appliance_fail(a, err);
	for (; list[0] != NULL; list += 2) { /* each with its type */
		if (!is_linux_type(list[1]))
			continue;
		list[0] = appliance_mountable(a, g->run, list[0]);
		if (mount_as_root(g, list, err) != 0) {
			failed = true;
			continue;
		}
		if (guestmount_is_root(g))
			return 0;
		if (fallback == NULL && a->call->is_dir(a->g, "/etc") == 1)
			fallback = list;
		if (a->call->umount_all(a->g) != 0)
			return appliance_fail(a, err);
	}
	if (fallback != NULL && !failed &&
	    !guestdisk_has(&g->disk, "crypto_LUKS"))
		return mount_as_root(g, fallback, err);
	guestmount_no_root(g, failed ? NULL : err);
	return -1;
}

/* The entry's device in libguestfs's VM, where udev runs too. */
static const char *
device_of(struct guestfs *g, const char *fstab, const char *device)
{
	static const char *const tags[][2] = {
		{ "UUID=", "uuid" },
		{ "LABEL=", "label" },
		{ "PARTUUID=", "partuuid" },
		{ "PARTLABEL=", "partlabel" },
	};
	struct fstab_names names = fstab_names(&g->run->mem, fstab, "/dev/sd");

	for (size_t i = 0; i < COUNT(tags); i++) {
		const char *value;

		if (strncmp(device, tags[i][0], strlen(tags[i][0])) != 0)
			continue;
		value = device + strlen(tags[i][0]);
		value += *value == '"';
		return taskrun_text(g->run, "/dev/disk/by-%s/%.*s", tags[i][1],
		    (int)strcspn(value, "\""), value);
	}
	return fstab_rename(&g->run->mem, device, &names);
}

/* Of the guest's options, only this one selects what is mounted. */
static const char *
subvolume_of(struct guestfs *g, const char *options)
{
	const char *at = strstr(options, "subvol=");

	return at != NULL ? arena_strndup(&g->run->mem, at, strcspn(at, ",")) :
			    "";
}

static int
mount_directory(struct guestfs *g, const char *fstab, const struct directory *d,
    struct err *err)
{
	struct appliance *a = g->appliance;
	struct fstab_entry e;

	if (!find_entry(&e, g, fstab, d->path))
		return 0;
	if (a->call->mount_options(a->g, subvolume_of(g, e.options),
		device_of(g, fstab, e.device), d->path) == 0) {
		g->mounted |= 1U << (d - directories);
		if (strcmp(d->path, "/boot") == 0)
			g->boot_type = e.type;
		return 0;
	}
	if (d->optional || !g->disk.partitioned || !is_needed(g, d))
		return 0;
	g->foreign = true;
	appliance_fail(a, err);
	return err_prefix(err, "cannot mount the guest's %s", d->path);
}

int
guestmount_all(struct guestfs *g, struct err *err)
{
	const char *fstab;

	if (mount_root(g, err) != 0)
		return -1;
	fstab = guestfs_read(g, "/etc/fstab", err);
	if (fstab == NULL)
		return -1;
	for (size_t i = 0; i < COUNT(directories); i++)
		if (mount_directory(g, fstab, &directories[i], err) != 0)
			return -1;
	return 0;
}

int
guestmount_efi(struct guestfs *g, struct err *err)
{
	const char *fstab = guestfs_read(g, "/etc/fstab", err);
	const unsigned bit = 1U << COUNT(directories);
	struct appliance *a;
	struct fstab_entry e;

	if (fstab == NULL)
		return -1;
	if ((g->mounted & bit) != 0 ||
	    !find_entry(&e, g, fstab, GUESTMOUNT_EFI) ||
	    (g->appliance == NULL && appliance_check(NULL) != 0))
		return 0;
	if (guestfs_use_appliance(g, err) != 0)
		return -1;
	a = g->appliance;
	/* With quiet, FAT accepts a chmod. */
	if (a->call->mount_options(a->g, "quiet", device_of(g, fstab, e.device),
		GUESTMOUNT_EFI) == 0)
		g->mounted |= bit;
	return 0;
}
