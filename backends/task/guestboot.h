#ifndef BACKENDS_GUESTBOOT_H
#define BACKENDS_GUESTBOOT_H

#include "backends/task/guestfs.h"

/* Both print a line for each file that they change. */

/* Makes the guest boot from xvda, with its console on hvc0. */
int guestboot_fix(struct guestfs *g, struct err *err);
/* Removes what ties an imported machine to its old hardware. */
int guestboot_fix_hardware(struct guestfs *g, struct err *err);

#endif
