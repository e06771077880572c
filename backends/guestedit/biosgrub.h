#ifndef BACKENDS_BIOSGRUB_H
#define BACKENDS_BIOSGRUB_H

#include "backends/step/taskrun.h"

/* This machine's GRUB for a BIOS. */

/* Whether it is installed; -1 names the package. */
int biosgrub_need(struct err *err);
/* Writes a GRUB that runs the script into the image's gap (see biosgap.h) and
 * boot sector. The script must load (memdisk)/linux.mod itself. */
int biosgrub_write(struct taskrun *t, const char *image, const char *script,
    struct err *err);

#endif
