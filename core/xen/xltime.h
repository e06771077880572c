#ifndef CORE_XEN_XLTIME_H
#define CORE_XEN_XLTIME_H

#include <stdint.h>

/* xl prints a domain's CPU time in tenths of a second, by way of a 32-bit float
 * (list_domains in Xen's tools/xl/xl_info.c). From 13 days of CPU time on, the
 * float's steps are larger than a tenth. */

/* Returns the size of those steps in ns; 0 for a reading that is younger, or is
 * no whole number of tenths and so not xl's. */
int64_t xltime_step_ns(int64_t cpu_ns);

#endif
