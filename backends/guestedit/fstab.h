#ifndef BACKENDS_FSTAB_H
#define BACKENDS_FSTAB_H

#include <stdbool.h>

#include "core/base/arena.h"

/* A guest's fstab(5), and the names of disks in it. Results are in the arena.
 */

struct fstab_entry {
	const char *device, *path, *type, *options;
};

/* The last entry for that mount point. */
bool fstab_find(struct fstab_entry *out, struct arena *mem, const char *fstab,
    const char *path);

/* How a guest's disks are named after their move to other hardware. */
struct fstab_names {
	const char *first;  /* the old name of its first disk; "" if unknown */
	const char *prefix; /* of the new names, such as "/dev/xvd" */
};

/* The first disk is the one with / or /boot. The prefix is borrowed. */
struct fstab_names
fstab_names(struct arena *mem, const char *fstab, const char *prefix);

/* Any text, such as a boot menu, with the new names. Comments stay. */
const char *
fstab_rename(struct arena *mem, const char *text, const struct fstab_names *n);

/* What is on the first disk. */
struct fstab_disk {
	const char *tags; /* of its parts, such as "\nPARTUUID=...\n" */
	bool volumes;     /* it may have more, in LVM, encryption or RAID */
};

/* An fstab with the new names. An entry for another disk gets nofail, because
 * that disk may have stayed behind. */
const char *fstab_adapt(struct arena *mem, const char *fstab,
    const struct fstab_names *n, const struct fstab_disk *d);
/* The entries that the boot waits for, and whose disk is unknown. One with a
 * NULL device ends them. */
const struct fstab_entry *fstab_unchecked(struct arena *mem, const char *fstab,
    const struct fstab_names *n, const struct fstab_disk *d);

/* The fstab of a file system that becomes all of xvda, without its root.
 * Entries that may be on another of the vdevs, such as "xvda xvdc", get the new
 * names and nofail. The other entries for disks are commented out. */
const char *
fstab_for_bare_root(struct arena *mem, const char *fstab, const char *vdevs);

#endif
