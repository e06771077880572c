#ifndef BACKENDS_GUESTMOUNT_H
#define BACKENDS_GUESTMOUNT_H

#include "backends/guestedit/guestfs.h"

/* Which file systems make up a guest. */

#define GUESTMOUNT_EFI "/boot/efi"

/* Whether the open file system has the marks of a root. /etc is none: a
 * /usr/local has that too. */
bool guestmount_is_root(struct guestfs *g);
/* A directory that is needed and not in the open root, such as "a separate
 * /boot"; or "". NULL and why. */
const char *guestmount_separate(struct guestfs *g, struct err *err);
/* Mounts the root and those directories in libguestfs's VM. */
int guestmount_all(struct guestfs *g, struct err *err);
/* Also mounts the EFI partition, if fstab names it and libguestfs can. */
int guestmount_efi(struct guestfs *g, struct err *err);
/* A needed directory that could not be mounted, such as "/var"; or "". NULL and
 * why. */
const char *guestmount_missed(struct guestfs *g, struct err *err);
/* Always -1: the error for a disk without a root. */
int guestmount_no_root(struct guestfs *g, struct err *err);

#endif
