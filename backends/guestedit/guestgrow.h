#ifndef BACKENDS_GUESTGROW_H
#define BACKENDS_GUESTGROW_H

#include "backends/guestedit/guestfs.h"

/* Grows the root, and the partition and logical volume around it, to the end of
 * the image. Prints what it did, or why the root keeps its size. */
int guestgrow_root(struct guestfs *g, struct err *err);
/* Whether the guest's cloud-init could do that. */
bool guestgrow_works_at_boot(struct guestfs *g);

#endif
