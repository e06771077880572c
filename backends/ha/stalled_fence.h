#ifndef BACKENDS_HA_STALLED_FENCE_H
#define BACKENDS_HA_STALLED_FENCE_H

#include "core/config/conf.h"

/* Makes Pacemaker ask again for a fence that this host waits for, if no host is
 * carrying it out. In that case it takes half a minute. */
void stalled_fence_retry(const struct conf *conf);

#endif
