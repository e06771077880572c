#ifndef BACKENDS_GUESTKERNEL_H
#define BACKENDS_GUESTKERNEL_H

#include "backends/guestedit/guestfs.h"

/* The newest kernel in a guest's /boot, and what it can do under Xen. */

struct guestkernel {
	const char *version; /* "" if there is no kernel */
	const char *initrd;  /* its path, or "" */
	/* Without its configuration, all that a distribution's usual kernel has
	 * is assumed. */
	bool known;
	bool pvh, pv;
	bool xen_disks; /* it has the driver for them... */
	bool as_module; /* ...which the initrd must hold */
};

int guestkernel_read(struct guestkernel *k, struct guestfs *g, struct err *err);

#endif
