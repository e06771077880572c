#ifndef BACKENDS_APPLIANCE_H
#define BACKENDS_APPLIANCE_H

#include <limits.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdint.h>

#include "backends/step/taskrun.h"

/* libguestfs, whose throwaway VM mounts a guest's file systems so that no
 * kernel of ours has to. It is optional, and so it is loaded when needed. Its
 * ABI is stable; guestfs(3) describes each call.
 *
 * The package with its header would bring QEMU, LVM and mdadm to every machine
 * that builds xendeck. So only tests/layers/check-guestfs.sh needs that, and
 * compares these declarations with it. */

struct guestfs_h;

/* libguestfs's struct guestfs_statns. */
struct appliance_stat {
	int64_t dev, ino, mode, nlink, uid, gid, rdev, size, blksize, blocks;
	int64_t atime_s, atime_ns, mtime_s, mtime_ns, ctime_s, ctime_ns;
	int64_t spare[6];
};

struct appliance_stats {
	uint32_t n;
	struct appliance_stat *v;
};

struct appliance_version {
	int64_t major, minor, release;
	char *extra;
};

/* Each is guestfs_NAME. After -1 or NULL, call appliance_fail. */
struct appliance_calls {
	struct appliance_version *(*version)(struct guestfs_h *g);
	void (*free_version)(struct appliance_version *v);
	char **(*list_devices)(struct guestfs_h *g);
	char **(*inspect_os)(struct guestfs_h *g);
	char **(*inspect_get_mountpoints)(struct guestfs_h *g,
	    const char *root);
	char **(*list_filesystems)(struct guestfs_h *g);
	char *(*canonical_device_name)(struct guestfs_h *g, const char *device);
	int (*mount_ro)(struct guestfs_h *g, const char *device,
	    const char *path);
	int (*umount_all)(struct guestfs_h *g);
	char **(*ls)(struct guestfs_h *g, const char *path);
	struct appliance_stat *(*lstatns)(struct guestfs_h *g,
	    const char *path);
	void (*free_statns)(struct appliance_stat *st);
	struct appliance_stats *(*lstatnslist)(struct guestfs_h *g,
	    const char *path, const char *const *names);
	void (*free_statns_list)(struct appliance_stats *list);
	char *(*readlink)(struct guestfs_h *g, const char *path);
	char *(*realpath)(struct guestfs_h *g, const char *path);
	char *(*pread)(struct guestfs_h *g, const char *path, int count,
	    int64_t offset, size_t *got);
	char *(*dmesg)(struct guestfs_h *g);
	int (*last_errno)(struct guestfs_h *g);
	int (*mount_options)(struct guestfs_h *g, const char *options,
	    const char *device, const char *path);
	int (*shutdown)(struct guestfs_h *g);
	int (*is_dir)(struct guestfs_h *g, const char *path);
	int (*download)(struct guestfs_h *g, const char *path,
	    const char *local);
	int (*upload)(struct guestfs_h *g, const char *local, const char *path);
	int (*chmod)(struct guestfs_h *g, int mode, const char *path);
	int (*mkdir)(struct guestfs_h *g, const char *path);
	int (*rm)(struct guestfs_h *g, const char *path);
	int (*ln_s)(struct guestfs_h *g, const char *target, const char *path);
	char *(*lgetxattr)(struct guestfs_h *g, const char *path,
	    const char *name, size_t *got);
	char *(*command)(struct guestfs_h *g, const char *const *argv);
	char *(*mountable_device)(struct guestfs_h *g, const char *mountable);
	int (*is_lv)(struct guestfs_h *g, const char *device);
	int (*vg_activate_all)(struct guestfs_h *g, int activate);
	int (*part_expand_gpt)(struct guestfs_h *g, const char *disk);
	int (*part_resize)(struct guestfs_h *g, const char *disk, int number,
	    int64_t end);
	int (*pvresize)(struct guestfs_h *g, const char *device);
	int (*lvresize_free)(struct guestfs_h *g, const char *lv, int percent);
	int (*resize2fs)(struct guestfs_h *g, const char *device);
	int (*xfs_growfs)(struct guestfs_h *g, const char *path, ...);
	int (*btrfs_filesystem_resize)(struct guestfs_h *g, const char *path,
	    ...);
};

struct appliance {
	struct guestfs_h *g;
	const struct appliance_calls *call;
	_Atomic int64_t stall_ms; /* the longest time from call to call */

	/* A thread ends the VM if a call hangs or the step is cancelled. */
	pthread_t watcher;
	bool watched;
	_Atomic int64_t heard_ms;
	atomic_int pid;
	atomic_bool closing, stalled;
};

/* Whether the library is installed; -1 names the packages. */
int appliance_need(struct err *err);
/* Also whether there is a kernel for its VM, which is not started. */
int appliance_check(struct err *err);
/* Finds a kernel for it that this user can read. */
bool appliance_kernel(char out[PATH_MAX]);

/* Call appliance_close in any case. The struct must not move. A cancel or a
 * hang before the VM is up ends this process, with a message. */
int appliance_open(struct appliance *a, struct taskrun *t, struct err *err);
/* The disks become /dev/sda, /dev/sdb and so on. What the VM writes to a
 * read-only one, such as a replayed journal, is thrown away. */
int appliance_add_file(struct appliance *a, const char *path,
    const char *format, bool readonly, struct err *err);
/* A raw, read-only disk from the NBD server at that Unix socket. */
int
appliance_add_socket(struct appliance *a, const char *path, struct err *err);
int appliance_launch(struct appliance *a, struct err *err);
void appliance_close(struct appliance *a);

/* Always -1: why the last call failed. */
int appliance_fail(const struct appliance *a, struct err *err);
/* These move a call's result into the arena. NULL stays NULL. */
char *appliance_text(struct arena *mem, char *text);
const char **appliance_list(struct arena *mem, char **list);

/* --- appliance_names.c: each returns a name that the calls accept. --- */

/* For a file system that a call has returned. */
const char *
appliance_mountable(struct appliance *a, struct taskrun *t, const char *result);
/* The device that holds a file system. After NULL, call appliance_fail. */
const char *
appliance_device(struct appliance *a, struct taskrun *t, const char *mountable);

#endif
