#ifndef BACKENDS_GUESTLOOK_H
#define BACKENDS_GUESTLOOK_H

#include "backends/step/taskrun.h"

/* What a disk holds, and how Xen can boot it. Texts belong to the step's arena,
 * are one line, and are "" if they do not apply. */

struct guestlook {
	const char *system; /* "linux", "windows"; "" if none was found */
	const char *type;   /* the best way to boot it: "pvh", "pv" or "hvm" */
	const char *types;  /* all that can work, such as "pvh|hvm" */
	const char *reason; /* for `type` */
	const char *unbootable; /* why no type can work */
	const char *uneditable; /* why no setting can be written into it */
	bool only_uefi;         /* it is unbootable without UEFI firmware */
	bool lacks_driver;      /* it is unbootable because of its initrd */
	bool needs_guestfs;     /* it is uneditable, as libguestfs is missing */
	bool needs_loader;      /* it boots once it has that of biosboot.h */
	bool needs_grub;        /* it may need that, and GRUB is missing */
	bool cloud_init;        /* it is installed and enabled */
	bool fresh;       /* it has that, and no identity or address yet */
	bool own_network; /* it has another system that sets up its NICs */
};

/* Reads a raw image, and changes nothing. That takes a fraction of a second for
 * a plain ext root, and else a start of libguestfs. A disk that it cannot
 * understand is a result, not an error. */
int guestlook_disk(struct guestlook *out, struct taskrun *t, const char *image,
    struct err *err);

struct guestfs;
/* Whether cloud-init is installed and enabled: 1 or 0; -1 and why. */
int guestlook_cloud_init(struct guestfs *g, struct err *err);

#endif
