#ifndef CORE_PACKING_H
#define CORE_PACKING_H

#include <stddef.h>
#include <stdint.h>

#include "core/planner/seats.h"

/* Room for all of some VMs at once, with nobody else touched. */

enum { PACKING_WORK = 30000 }; /* places tried for the VMs of one host: 0.1 s */

enum packing {
	PACKING_FITS,
	PACKING_FITS_NOT,
	PACKING_UNKNOWN, /* no way was found, but not all were tried */
};

/* vms: n that are nowhere. When all fit they have their places in s, else it is left as
 * it was. *work: how many places may be tried beyond the simple ways; what is left of it
 * comes back. */
enum packing packing_seat(struct seats *s, const uint32_t *vms, size_t n,
    long *work);

#endif
