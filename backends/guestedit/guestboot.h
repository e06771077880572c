#ifndef BACKENDS_GUESTBOOT_H
#define BACKENDS_GUESTBOOT_H

#include "backends/guestedit/guestfs.h"

/* A guest that was opened with GUESTFS_WHOLE. */

/* What the host's GRUB finds in a guest after guestboot_fix. */
enum guestboot_menu {
	GUESTBOOT_NONE,   /* nothing that it understands */
	GUESTBOOT_NATIVE, /* /boot/grub/grub.cfg, which it looks for */
	GUESTBOOT_GRUB2,  /* a link to /boot/grub2/grub.cfg */
};

/* One of those; -1 and why. */
int guestboot_menu(struct guestfs *g, struct err *err);

/* Makes the guest boot from xvda, with the console of the step's `type`, and
 * removes what ties it to its old hardware. Prints a line for each file that it
 * changes. */
int guestboot_fix(struct guestfs *g, struct err *err);

#endif
