#ifndef BACKENDS_GUESTFS_DRIVER_H
#define BACKENDS_GUESTFS_DRIVER_H

#include "backends/guestedit/guestfs.h"

/* The two ways behind guestfs.h. guestfs.c checks each path, follows a link at
 * its end, and names it in the error. */

/* As lstat(2) sees a path. */
struct guestfs_node {
	enum guestfs_kind {
		GUESTFS_ABSENT, /* also below a file, or a link that loops */
		GUESTFS_FILE,
		GUESTFS_DIRECTORY,
		GUESTFS_LINK,
		GUESTFS_SPECIAL,
	} kind;
	int mode; /* the permissions */
	int64_t bytes;
	const char *target; /* of a link */
};

struct guestfs_driver {
	/* `out` is all zeros before. */
	int (*look)(struct guestfs *g, const char *path,
	    struct guestfs_node *out, struct err *err);
	/* For these the path is a regular file. A text may end at a zero byte.
	 */
	const char *(*read)(struct guestfs *g, const char *path,
	    struct err *err);
	int (*fetch)(struct guestfs *g, const char *path, const char *local,
	    struct err *err);
	/* Of a directory, in any order. */
	const char **(*names)(struct guestfs *g, const char *path,
	    struct err *err);
	int (*remove)(struct guestfs *g, const char *path, struct err *err);
	/* For these the path is absent, and its directory is there. */
	int (*mkdir)(struct guestfs *g, const char *path, struct err *err);
	int (*put)(struct guestfs *g, const char *path, const char *local,
	    mode_t mode, struct err *err);
	int (*link)(struct guestfs *g, const char *path, const char *target,
	    struct err *err);
};

extern const struct guestfs_driver guestfs_ext, guestfs_lib;

/* Uses debugfs if the root is an ext2/3/4 file system: 1 or 0; -1 and why. */
int guestfs_ext_open(struct guestfs *g, struct err *err);
/* Replays its journal and checks it, as debugfs needs before it writes. */
int guestfs_ext_check(struct guestfs *g, struct err *err);

#endif
