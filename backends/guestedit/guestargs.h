#ifndef BACKENDS_GUESTARGS_H
#define BACKENDS_GUESTARGS_H

#include "backends/guestedit/fstab.h"
#include "backends/guestedit/guestfs.h"

/* The kernel's arguments in a guest that was opened with GUESTFS_WHOLE. The
 * console follows from the step's `type`. */

#define GUESTARGS_ENTRIES "/boot/loader/entries"

/* The folders that may hold its grub.cfg and grubenv, and then NULL. Those on
 * the EFI partition come first. NULL and why. */
const char *const *guestargs_folders(struct guestfs *g, struct err *err);

/* Gives its boot menus the new disk names, the console and plain NIC names. */
int guestargs_fix_menus(struct guestfs *g, const struct fstab_names *names,
    struct err *err);
/* Keeps those arguments in GRUB's next menu, and moves inittab's login to the
 * console. */
int guestargs_fix_settings(struct guestfs *g, struct err *err);

#endif
