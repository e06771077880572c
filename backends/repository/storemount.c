/* Recognises a store whose disk is not mounted, even before its first backup:
 * by /etc/fstab, and by the places where people mount disks by hand. */
#define _GNU_SOURCE /* realpath */

#include "backends/repository/storemount.h"

#include <dirent.h>
#include <limits.h>
#include <mntent.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/globs.h"

/* The longest part of the path that exists, without links. Returns the rest. */
static const char *
resolve(char out[PATH_MAX], const char *path)
{
	char head[PATH_MAX], *slash;

	snprintf(head, sizeof head, "%s", path);
	while (realpath(head, out) == NULL) {
		if ((slash = strrchr(head, '/')) == NULL) {
			strcpy(out, "/");
			break;
		}
		*slash = '\0';
	}
	return path + strlen(head);
}

static bool
is_within(const char *path, const char *directory)
{
	size_t n = strlen(directory);

	return strncmp(path, directory, n) == 0 &&
	    (path[n] == '/' || path[n] == '\0');
}

/* The deepest mount point of that table above the store; "" for the root. */
static void
find_mount(char out[PATH_MAX], const char *table, const char *store,
    const char *real)
{
	FILE *f = setmntent(table, "re");

	out[0] = '\0';
	if (f == NULL)
		return;
	for (struct mntent *e; (e = getmntent(f)) != NULL;) {
		char point[PATH_MAX];
		size_t n = strlen(e->mnt_dir);

		while (n > 0 && e->mnt_dir[n - 1] == '/')
			e->mnt_dir[--n] = '\0';
		/* Another mount may hang, so only these are resolved. */
		if (!is_within(store, e->mnt_dir) &&
		    !is_within(real, e->mnt_dir))
			continue;
		if (realpath(e->mnt_dir, point) == NULL)
			snprintf(point, sizeof point, "%s", e->mnt_dir);
		else if (!is_within(real, point))
			continue;
		if (strlen(point) > strlen(out))
			strcpy(out, point);
	}
	endmntent(f);
}

/* From "nas:/srv", "[fd00::1]:/srv", "me@nas:srv" or "//nas/srv". */
static void
take_server(struct storemount *out, const char *source)
{
	const char *s = source + strspn(source, "/");
	size_t n = strcspn(s, "@:/");

	if (s[n] == '@')
		s += n + 1;
	n = *s == '[' ? strcspn(++s, "]") : strcspn(s, ":/");
	snprintf(out->server, sizeof out->server, "%.*s", (int)n, s);
}

void
storemount_find(struct storemount *out, const char *store)
{
	char real[PATH_MAX];

	resolve(real, store);
	storemount_find_as_written(out, real);
}

/* A later line of the table covers the earlier ones. */
void
storemount_find_as_written(struct storemount *out, const char *real)
{
	FILE *f = setmntent("/proc/self/mounts", "re");

	*out = (struct storemount){ .is_local = true };
	for (struct mntent *e; f != NULL && (e = getmntent(f)) != NULL;) {
		if (!is_within(real, e->mnt_dir))
			continue;
		*out = (struct storemount){
			.is_local = globs_match(
			    "ext? xfs btrfs zfs f2fs jfs *fat ntfs* fuseblk",
			    e->mnt_type)
		};
		if (globs_match("nfs nfs4 cifs smb3 *ceph* fuse.sshfs "
				"fuse.glusterfs fuse.rclone fuse.s3fs",
			e->mnt_type))
			take_server(out, e->mnt_fsname);
		if (globs_match("nfs nfs4", e->mnt_type))
			snprintf(out->export, sizeof out->export,
			    "%.255s%.255s", e->mnt_fsname,
			    real + strlen(e->mnt_dir));
	}
	if (f != NULL)
		endmntent(f);
}

static bool
is_empty(const char *directory)
{
	DIR *d = opendir(directory);
	int entries = 0;

	if (d == NULL)
		return false;
	while (entries <= 2 && readdir(d) != NULL)
		entries++;
	closedir(d);
	return entries <= 2;
}

/* An empty /mnt/usb is a mount point, but /mnt/usb/xen was made on purpose. */
static bool
looks_unmounted(const char *real, bool exists)
{
	if (!globs_match("/mnt /mnt/* /media /media/*", real))
		return false;
	return !exists || (!globs_match("/*/*/*", real) && is_empty(real));
}

int
storemount_check(const char *store, struct err *err)
{
	char real[PATH_MAX], expected[PATH_MAX], mounted[PATH_MAX];
	bool exists = resolve(real, store)[0] == '\0';

	find_mount(expected, "/etc/fstab", store, real);
	find_mount(mounted, "/proc/self/mounts", store, real);
	if (strlen(expected) > strlen(mounted))
		return err_set(err, ERR_FAILED,
		    "the disk of the backup store %s is not mounted; run: "
		    "mount %s",
		    store, expected);
	if (mounted[0] == '\0' && looks_unmounted(real, exists))
		return err_set(err, ERR_FAILED,
		    "no disk is mounted for the backup store %s, so it would "
		    "fill the root file system. "
		    "Mount its disk, or choose a folder outside /mnt and "
		    "/media",
		    store);
	return 0;
}
