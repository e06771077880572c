#ifndef BACKENDS_SPARE_H
#define BACKENDS_SPARE_H

#include <stddef.h>
#include <stdint.h>

/* What this machine has to spare now. Both return 0 if that is unknown. */

/* The idle cores, of those that this process may use. It blocks for up to
 * 0.2 s. */
size_t spare_cores(void);
/* The memory that new programs can have without swapping. */
int64_t spare_memory_kb(void);

#endif
