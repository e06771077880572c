#ifndef BACKENDS_GUESTLABEL_H
#define BACKENDS_GUESTLABEL_H

#include "backends/guestedit/guestfs.h"

/* If the guest uses SELinux, sees to it that the files written so far get their
 * labels. */
int guestlabel_fix(struct guestfs *g, struct err *err);

#endif
