#ifndef CORE_HOSTOFF_H
#define CORE_HOSTOFF_H

#include "core/model/model.h"

/* The one judge of whether a host is off. A fence device's verification and an
 * operator's confirmation give the same answer. Any later sign of life, or an
 * order to switch the host on, ends it. */

bool hostoff_is(const struct model *m, const struct host *h);
/* When the host was last proven off, by the wall clock; 0 if it is not off. */
int64_t hostoff_proven_ms(const struct model *m, const struct host *h);
/* Whether the cluster has unreachable hosts, and all of them are off, by proofs
 * of that time or later. */
bool hostoff_covers(const struct model *m, uint32_t cluster, int64_t since_ms);

#endif
