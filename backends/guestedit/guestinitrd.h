#ifndef BACKENDS_GUESTINITRD_H
#define BACKENDS_GUESTINITRD_H

#include "backends/guestedit/guestkernel.h"

/* Xen's disk driver in a guest's initrd. Without it even an HVM guest finds no
 * root, because its kernel unplugs the emulated disks. */

/* Why the initrd lacks the driver and cannot be rebuilt; else "". NULL and why.
 */
const char *guestinitrd_obstacle(struct guestfs *g, const struct guestkernel *k,
    struct err *err);
/* Rebuilds the initrd with the guest's own tool if it lacks the driver. */
int guestinitrd_fix(struct guestfs *g, const struct guestkernel *k,
    struct err *err);

#endif
