/* Even ext4 is read by libguestfs: the backup of a running VM needs its journal
 * replayed, and debugfs ignores that. */
#define _GNU_SOURCE /* hasmntopt */

#include "backends/restore/backup_tree.h"

#include <mntent.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/guestpath.h"
#include "core/base/str.h"

enum { FSTAB_MAX = 1 << 20 };

/* 1 for xvdb or hdb; -1 for a partition such as xvda2. */
static int
letter_of(const char *vdev)
{
	const char *d = strchr(vdev, 'd');

	return d != NULL && d[1] >= 'a' && d[1] <= 'z' && d[2] == '\0' ?
	    d[1] - 'a' :
	    -1;
}

/* libguestfs takes the /dev/xvdc of an fstab for its third disk. So each whole
 * disk gets the place of its letter, and empty ones fill the gaps. */
static int
add_disks(struct backup_tree *b, struct err *err)
{
	const struct served_disk *places[BACKUP_MOUNT_DISKS] = { NULL };
	size_t used = 0;

	for (int pass = 0; pass < 2; pass++)
		for (size_t i = 0; i < b->store.ndisks; i++) {
			const struct served_disk *d = &b->store.disks[i];
			int letter = letter_of(d->vdev);
			size_t at = letter >= 0 ? (size_t)letter : 0;

			if ((letter < 0) != (pass == 1))
				continue;
			while (places[at] != NULL)
				at = (at + 1) % BACKUP_MOUNT_DISKS;
			places[at] = d;
			b->vdevs[at] = d->vdev;
			used = at < used ? used : at + 1;
		}
	for (size_t i = 0; i < used; i++)
		if ((places[i] != NULL ? appliance_add_socket(&b->vm,
					     places[i]->socket, err) :
					 appliance_add_file(&b->vm, "/dev/null",
					     "raw", true, err)) != 0)
			return backup_tree_fail(b, err);
	return 0;
}

static const char *
canonical(struct backup_tree *b, const char *device)
{
	const char *name = appliance_text(&b->t->mem,
	    b->vm.call->canonical_device_name(b->vm.g, device));

	return appliance_mountable(&b->vm, b->t, name != NULL ? name : device);
}

/* "/@xvdb1" for /dev/sdb1, and "/@vg0-data" for /dev/vg0/data. */
static const char *
path_of_other(struct backup_tree *b, const char *device)
{
	const char *name = strstr(device, "/dev/");
	char *path;

	name = name != NULL ? name + strlen("/dev/") : device;
	if (strncmp(name, "sd", 2) == 0 && name[2] >= 'a' && name[2] <= 'z' &&
	    strchr("/0123456789", name[3]) != NULL &&
	    b->vdevs[name[2] - 'a'] != NULL)
		name = taskrun_text(b->t, "%s%s", b->vdevs[name[2] - 'a'],
		    name + 3);
	path = arena_strdup(&b->t->mem, taskrun_text(b->t, "/@%s", name));
	for (char *s = path + 1; (s = strchr(s, '/')) != NULL;)
		*s = '-';
	return path;
}

static void
add_mount(struct backup_tree *b, const char *path, const char *device)
{
	if (b->nmounts < BACKUP_TREE_MOUNTS)
		b->mounts[b->nmounts++] =
		    (struct tree_mount){ .path = path, .device = device };
}

static int
by_path(const void *x, const void *y)
{
	const struct tree_mount *a = x, *b = y;

	return strcmp(a->path, b->path);
}

/* The root is the one that was inspected, whatever its fstab says. If there are
 * several, or the inspection fails, as it does on an odd fstab, the operator
 * must choose. */
static int
inspect(struct backup_tree *b, struct err *err)
{
	struct arena *mem = &b->t->mem;
	const char **roots =
	    appliance_list(mem, b->vm.call->inspect_os(b->vm.g));
	const char **pairs;

	if (roots == NULL || roots[0] == NULL || roots[1] != NULL)
		return 0;
	pairs = appliance_list(mem,
	    b->vm.call->inspect_get_mountpoints(b->vm.g, roots[0]));
	if (pairs == NULL)
		return backup_tree_fail(b, err);
	add_mount(b, "/", canonical(b, roots[0]));
	for (; pairs[0] != NULL; pairs += 2) {
		char path[GUESTPATH_MAX + 2];

		if (guestpath_read(path, backup_tree_text(mem, pairs[0]),
			NULL) == 0 &&
		    strcmp(path, "/") != 0)
			add_mount(b, arena_strdup(mem, path),
			    canonical(b, pairs[1]));
	}
	qsort(b->mounts, b->nmounts, sizeof *b->mounts, by_path);
	return 0;
}

static bool
holds_files(const struct mntent *e)
{
	static const char *const others[] = { "swap", "proc", "sysfs", "tmpfs",
		"devtmpfs", "devpts", "debugfs", "cgroup", "cgroup2",
		"hugetlbfs", "xenfs", "iso9660", "udf,iso9660" };

	for (size_t i = 0; i < sizeof others / sizeof others[0]; i++)
		if (strcmp(e->mnt_type, others[i]) == 0)
			return false;
	return e->mnt_dir[0] == '/' && hasmntopt(e, "noauto") == NULL;
}

/* For each file system in the fstab of the mounted root. */
static void
walk_fstab(struct backup_tree *b,
    void (*visit)(struct backup_tree *b, const char *path, const char *source))
{
	char path[GUESTPATH_MAX + 2];
	size_t n = 0;
	char *text = b->vm.call->pread(b->vm.g, "/etc/fstab", FSTAB_MAX, 0, &n);
	FILE *fstab = text != NULL && n > 0 ? fmemopen(text, n, "r") : NULL;
	const struct mntent *e;

	while (fstab != NULL && (e = getmntent(fstab)) != NULL)
		if (holds_files(e) &&
		    guestpath_read(path,
			backup_tree_text(&b->t->mem, e->mnt_dir), NULL) == 0)
			visit(b, path, e->mnt_fsname);
	if (fstab != NULL)
		fclose(fstab);
	free(text);
}

/* xen-tools gives a guest each partition as a disk of its own. Returns the
 * device of the disk xvda3 for fstab's /dev/xvda3 or /dev/sda3; or NULL. */
static const char *
partition_disk(struct backup_tree *b, const char *source)
{
	const char *name = str_after(source, "/dev/");
	const char *end = name != NULL ? strchr(name, 'd') : NULL;

	if (end == NULL || strchr(name, '/') != NULL || letter_of(name) >= 0)
		return NULL;
	for (size_t i = 0; i < BACKUP_MOUNT_DISKS; i++) {
		const char *own =
		    b->vdevs[i] != NULL ? strchr(b->vdevs[i], 'd') : NULL;

		if (own != NULL && strcmp(own, end) == 0)
			return taskrun_text(b->t, "/dev/sd%c", (int)('a' + i));
	}
	return NULL;
}

/* The name that libguestfs gives such a partition is of no use: it may depend
 * on the order in which its kernel has found the disks. */
static void
correct_device(struct backup_tree *b, const char *path, const char *source)
{
	const char *disk = partition_disk(b, source);

	for (size_t i = 1; disk != NULL && i < b->nmounts; i++)
		if (strcmp(b->mounts[i].path, path) == 0)
			b->mounts[i].device = disk;
}

/* Without its root there is no tree, so that failure ends all. */
static int
mount_all(struct backup_tree *b, struct err *err)
{
	for (struct tree_mount *m = b->mounts; m < b->mounts + b->nmounts;
	     m++) {
		struct err why;

		if (m == b->mounts + 1)
			walk_fstab(b, correct_device);
		if (b->vm.call->mount_ro(b->vm.g, m->device, m->path) == 0)
			continue;
		backup_tree_fail(b, &why);
		if (m == b->mounts)
			return err_set(err, ERR_FAILED, "%s", why.msg);
		m->failure = arena_strdup(&b->t->mem, why.msg);
	}
	b->rooted = b->nmounts > 0;
	return 0;
}

static bool
is_mounted(const struct backup_tree *b, const char *device)
{
	for (size_t i = 0; i < b->nmounts; i++)
		if (b->mounts[i].failure == NULL &&
		    strcmp(b->mounts[i].device, device) == 0)
			return true;
	return false;
}

static int
find_others(struct backup_tree *b, struct err *err)
{
	const char **pairs =
	    appliance_list(&b->t->mem, b->vm.call->list_filesystems(b->vm.g));

	if (pairs == NULL)
		return backup_tree_fail(b, err);
	b->types = pairs;
	for (; pairs[0] != NULL && b->nothers < BACKUP_TREE_MOUNTS;
	     pairs += 2) {
		const char *device = canonical(b, pairs[0]);

		pairs[0] = device;
		if (strcmp(pairs[1], "swap") != 0 &&
		    strcmp(pairs[1], "unknown") != 0 && !is_mounted(b, device))
			b->others[b->nothers++] =
			    (struct tree_mount){ .path =
						     path_of_other(b, device),
				    .device = device };
	}
	if (backup_mount_check(&b->store, err) != 0)
		return -1;
	if (b->nmounts + b->nothers == 0)
		return err_set(err, ERR_FAILED,
		    "the backup holds no file system that libguestfs knows; "
		    "use backup extract");
	return 0;
}

static int
mount_only(struct backup_tree *b, const char *device, struct err *err)
{
	if (b->vm.call->umount_all(b->vm.g) != 0)
		return backup_tree_fail(b, err);
	b->nmounts = b->nothers = 0;
	add_mount(b, "/", device);
	return mount_all(b, err);
}

static bool
is_listed(const struct backup_tree *b, const char *path)
{
	for (size_t i = 0; i < b->nmounts; i++)
		if (strcmp(b->mounts[i].path, path) == 0)
			return true;
	return false;
}

/* libguestfs passes over bind mounts, NFS, and devices that it cannot find. */
static void
add_missing(struct backup_tree *b, const char *path, const char *source)
{
	struct arena *mem = &b->t->mem;

	if (b->nmounts < BACKUP_TREE_MOUNTS && !is_listed(b, path))
		b->mounts[b->nmounts++] =
		    (struct tree_mount){ .path = arena_strdup(mem, path),
			    .failure = taskrun_text(b->t, "its fstab names %s",
				backup_tree_text(mem, source)) };
}

static int
choose_root(struct backup_tree *b, const char *path, struct err *err)
{
	for (size_t i = 0; i < b->nothers; i++)
		if (backup_tree_below(path, b->others[i].path) != NULL) {
			b->inner = backup_tree_below(path, b->others[i].path);
			return mount_only(b, b->others[i].device, err);
		}
	if (!b->rooted && b->nothers == 1)
		return mount_only(b, b->others[0].device, err);
	return 0;
}

int
backup_tree_open(struct backup_tree *b, struct repository *r, const char *id,
    const char *path, struct err *err)
{
	*b = (struct backup_tree){
		.t = r->t, .store.borg = TOOL_NONE, .inner = path
	};
	if (appliance_need(err) != 0 ||
	    backup_mount_open(&b->store, r, id, err) != 0 ||
	    appliance_open(&b->vm, b->t, err) != 0 || add_disks(b, err) != 0)
		return -1;
	if (appliance_launch(&b->vm, err) != 0) {
		backup_mount_check(&b->store, err);
		return -1;
	}
	if (inspect(b, err) != 0 || mount_all(b, err) != 0 ||
	    find_others(b, err) != 0 || choose_root(b, path, err) != 0)
		return -1;
	if (b->rooted)
		walk_fstab(b, add_missing);
	/* What the inspection has met elsewhere does not count. */
	backup_tree_check(b, NULL);
	return 0;
}

void
backup_tree_close(struct backup_tree *b)
{
	appliance_close(&b->vm);
	backup_mount_close(&b->store);
}
