#ifndef CORE_XLACCEPT_H
#define CORE_XLACCEPT_H

#include "core/xen/defs.h"
#include "core/xen/xlcfg.h"

/* Why every xl rejects that definition, in the arena: "line 3: syntax error".
 * NULL promises nothing, as only the host's xl knows all of its rules. */
const char *
xlaccept_fault(struct arena *a, const struct def *d, const struct xlcfg *c);

#endif
