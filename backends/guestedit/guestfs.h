#ifndef BACKENDS_GUESTFS_H
#define BACKENDS_GUESTFS_H

#include <stdint.h>
#include <sys/types.h>

#include "backends/guestedit/guestdisk.h"
#include "backends/step/taskrun.h"

/* The files of the Linux system in a raw image. Paths are absolute, as the
 * guest sees them, and texts belong to the step's arena. Reading follows links
 * inside the guest; one that dangles or loops leads to an absent file. */

enum { GUESTFS_FILE_MAX = 4 << 20, GUESTFS_FETCH_MAX = 1 << 30 };

enum guestfs_flag {
	GUESTFS_READ_ONLY = 1,
	GUESTFS_WHOLE = 2, /* /boot and /var are needed too */
	GUESTFS_VAR = 4,   /* /var is needed too */
	GUESTFS_QUICK = 8, /* fail where libguestfs would be needed */
};

struct guestfs {
	struct taskrun *run;
	const char *image;
	int flags;
	struct guestdisk disk;
	/* After guestfs_open has failed: the disk has no root that can be
	 * opened on this machine. That is no fault of the disk. */
	bool foreign;
	const char *device; /* the root, as the driver names it */
	const struct guestdisk_part *part; /* the root, if debugfs found it */
	const char *root_type, *boot_type; /* file systems, such as "xfs" */
	unsigned mounted; /* a bit for each directory in guestmount.c */
	const struct guestfs_driver *driver;
	struct appliance *appliance; /* NULL unless libguestfs is in use */
	const char **changed;        /* the paths that were written */
	size_t nchanged;
};

/* 1 if one ext2/3/4 file system fills the image, 0 if not; -1 and why. */
int guestfs_is_bare(const char *image, struct err *err);
/* Grows a bare file system and its image. */
int guestfs_grow(const char *image, int64_t bytes, struct err *err);

/* Finds the root file system. Call guestfs_free in any case. */
int guestfs_open(struct guestfs *g, struct taskrun *t, const char *image,
    int flags, struct err *err);
/* Goes on with libguestfs, if the quick way was enough so far. */
int guestfs_use_appliance(struct guestfs *g, struct err *err);
/* Only after this are the changes safely in the image. */
int guestfs_close(struct guestfs *g, struct err *err);
void guestfs_free(struct guestfs *g);

/* 1 or 0; -1 and why. A link counts, wherever it leads. */
int guestfs_has(struct guestfs *g, const char *path, struct err *err);
/* The first of the paths, which end with NULL, that the guest has; "" if it has
 * none. NULL and why. */
const char *
guestfs_first(struct guestfs *g, const char *const *paths, struct err *err);
/* A text file; "" if it is absent, NULL and why if it cannot be read. */
const char *guestfs_read(struct guestfs *g, const char *path, struct err *err);
/* Copies any regular file to this machine. */
int guestfs_fetch(struct guestfs *g, const char *path, const char *local,
    struct err *err);
/* The names in a directory, sorted, without "." and "..", and then NULL. What
 * is no directory has none. NULL and why. */
const char *const *
guestfs_names(struct guestfs *g, const char *path, struct err *err);

/* The permissions of a regular file; 0644 for anything else. -1 and why. */
int guestfs_mode(struct guestfs *g, const char *path, struct err *err);

/* Replaces the file or link, and creates its directories. */
int guestfs_write(struct guestfs *g, const char *path, const char *text,
    mode_t mode, struct err *err);
/* Makes `path` a symbolic link to `target`; otherwise as guestfs_write. */
int guestfs_link(struct guestfs *g, const char *path, const char *target,
    struct err *err);
/* Removes a file or link. What is absent is fine. */
int guestfs_remove(struct guestfs *g, const char *path, struct err *err);

/* Runs one of the guest's own programs in libguestfs's VM, which has no
 * network. */
int guestfs_run(struct guestfs *g, const char *const *argv, struct err *err);
/* For a file that such a program wrote. */
void guestfs_note_change(struct guestfs *g, const char *path);

#endif
