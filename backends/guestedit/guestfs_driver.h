#ifndef BACKENDS_GUESTFS_DRIVER_H
#define BACKENDS_GUESTFS_DRIVER_H

#include "backends/guestedit/guestfs.h"

/* The two ways behind guestfs.h. guestfs.c checks each path, and names it in
 * the error. */

struct guestfs_driver {
	int (*has)(struct guestfs *g, const char *path, struct err *err);
	const char *(*read)(struct guestfs *g, const char *path,
	    struct err *err);
	/* Of a regular file; else 0. */
	int (*mode)(struct guestfs *g, const char *path, struct err *err);
	int (*fetch)(struct guestfs *g, const char *path, const char *local,
	    struct err *err);
	/* In any order. */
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
