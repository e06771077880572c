#ifndef CORE_HOSTSTATE_H
#define CORE_HOSTSTATE_H

#include "core/model/hostoff.h"

/* A host's state in words, for people. A host that is proven off has the state
 * "off", and its connection error is no news. JSON and CSV keep the values of
 * host_health_name(). */

/* "off", "live", "down" ... */
const char *hoststate_name(const struct model *m, const struct host *h);
/* Of a host that is not live: "off" or "unreachable". */
const char *hoststate_absence(const struct model *m, const struct host *h);
/* Why it is not live: the proof that it is off, or else its connection error.
 * NULL if there is neither. */
const char *hoststate_reason(const struct model *m, const struct host *h);

bool hoststate_are_all_live(const struct model *m, uint32_t cluster);

#endif
