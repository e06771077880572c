#ifndef BACKENDS_BACKUP_TREE_H
#define BACKENDS_BACKUP_TREE_H

#include "backends/guestedit/appliance.h"
#include "backends/restore/backup_mount.h"

/* The files of a backup, mounted as its guest mounts them. Each other file
 * system appears as a directory such as /@xvdb1. Paths are bytes, not text. */

enum { BACKUP_TREE_MOUNTS = 256 };

struct tree_mount {
	const char *path, *device;
	const char *failure; /* why it is not mounted; or NULL */
};

struct backup_tree {
	struct taskrun *t;
	struct backup_mount store;
	struct appliance vm;
	const char *vdevs[BACKUP_MOUNT_DISKS]; /* of /dev/sda and so on */
	struct tree_mount mounts[BACKUP_TREE_MOUNTS];
	size_t nmounts;
	struct tree_mount others[BACKUP_TREE_MOUNTS];
	size_t nothers;
	const char *const *types; /* pairs of a device and its file system's */
	size_t kernel_errors;     /* seen so far */
	bool rooted;              /* a file system is mounted */
	const char *inner; /* the path that it was opened for, within that */
};

struct tree_file {
	const char *name;
	struct appliance_stat stat; /* its mode is 0 if it cannot be read */
	const char *target;         /* of a symbolic link; else "" */
};

struct tree_files {
	struct tree_file *v; /* sorted by name */
	size_t n;
	size_t total; /* more than n if it was cut */
};

/* The repository must be locked. Call backup_tree_close in any case. */
int backup_tree_open(struct backup_tree *b, struct repository *r,
    const char *id, const char *path, struct err *err);
void backup_tree_close(struct backup_tree *b);

/* The file that it was opened for. *real: its path, without symbolic links. */
int backup_tree_find(struct backup_tree *b, struct tree_file *file,
    const char **real, struct err *err);
/* At most so many files of the directory at that real path. */
int backup_tree_list(struct backup_tree *b, struct tree_files *out,
    struct arena *mem, const char *path, size_t most, struct err *err);
/* -1 if a file system has logged damage since the last call. ext4 then leaves
 * out files, and reports success. */
int backup_tree_check(struct backup_tree *b, struct err *err);
/* Always -1: why the last call of the appliance failed. */
int backup_tree_fail(struct backup_tree *b, struct err *err);

const char *
backup_tree_join(struct arena *mem, const char *directory, const char *name);
/* What follows the directory in the path, as a path; NULL if it is elsewhere.
 */
const char *backup_tree_below(const char *path, const char *directory);
/* A name or path as text: core/base/guestpath.h. */
const char *backup_tree_text(struct arena *mem, const char *bytes);

#endif
