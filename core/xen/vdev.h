#ifndef CORE_VDEV_H
#define CORE_VDEV_H

#include <stdbool.h>

/* The names of a guest's disks, as in xen-vbd-interface(7): xvda1, hda, sda,
 * d0p1, or a device number in decimal, octal or hexadecimal. */

/* The index of its disk: 0 for xvda, xvda1, hda, sda and all their other names.
 * A guest may show any of those as xvda. -1 for NULL or an unknown name. */
int vdev_disk(const char *name);

/* Whether both name one device, as xvda and 51712 do. NULL names none. */
bool vdev_same(const char *a, const char *b);

#endif
