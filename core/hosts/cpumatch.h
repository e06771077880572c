#ifndef CORE_CPUMATCH_H
#define CORE_CPUMATCH_H

#include "core/hosts/joining.h"

/* Adds a warning for each direction in which the CPUs of x and of a peer
 * prevent live migration. Of two named members, the later one reports. */
void
cpumatch_warn(struct joining *j, const struct member *x, const struct model *m);

#endif
