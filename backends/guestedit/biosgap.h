#ifndef BACKENDS_BIOSGAP_H
#define BACKENDS_BIOSGAP_H

#include "backends/guestedit/guestfs.h"

/* The sectors between a disk's partition table and its first partition. */

enum {
	BIOSGAP_START = 34,    /* the sector after a GPT of the usual length */
	BIOSGAP_SECTORS = 990, /* at least; more than GRUB's largest core */
};

/* -1 and why, unless the gap is large enough, empty and can be reserved. */
int biosgap_check(struct guestfs *g, struct err *err);
/* Makes the gap of a GPT disk a BIOS boot partition. The other partitions keep
 * their numbers. On an MBR disk, the gap is the boot loader's by custom. */
int biosgap_reserve(struct guestfs *g, struct err *err);

#endif
