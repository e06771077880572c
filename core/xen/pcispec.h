#ifndef CORE_PCISPEC_H
#define CORE_PCISPEC_H

#include <stdbool.h>

enum { PCISPEC_ADDRESS = sizeof "0000:00:00.0" };

/* The device of an item of "pci" (xl-pci-configuration(5)), as sysfs names it.
 * Its function may be "*". False if it has no address. */
bool pcispec_read(char out[PCISPEC_ADDRESS], const char *spec);

#endif
