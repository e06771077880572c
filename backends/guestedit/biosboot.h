#ifndef BACKENDS_BIOSBOOT_H
#define BACKENDS_BIOSBOOT_H

#include "backends/guestedit/guestfs.h"

/* A BIOS boot loader for a Linux disk that boots only by UEFI. Each function
 * returns -1 and why if that loader could not boot the guest. */

/* What the loader must read, by the guest's paths. */
struct biosboot {
	const char *kernel;
	const char *menu;        /* a GRUB menu; "" with boot loader entries */
	const char *saved_entry; /* the default of those; or "" */
};

/* Finds those files in a guest that was opened with GUESTFS_WHOLE. */
int biosboot_find(struct biosboot *b, struct guestfs *g, struct err *err);
/* Checks that the loader has room and can read them. Changes nothing. */
int
biosboot_check(const struct biosboot *b, struct guestfs *g, struct err *err);
/* Checks the same, and writes the loader. Call it after guestfs_close. */
int
biosboot_install(const struct biosboot *b, struct guestfs *g, struct err *err);

#endif
