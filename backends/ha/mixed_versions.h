#ifndef BACKENDS_HA_MIXED_VERSIONS_H
#define BACKENDS_HA_MIXED_VERSIONS_H

#include "core/base/err.h"
#include "core/config/conf.h"

/* Restarts this host's Pacemaker if it keeps out the older one of that peer.
 * That may take minutes, and moves guard. -1 if the peer is still kept out. */
int
mixed_versions_yield(const struct conf *conf, uint32_t peer, struct err *err);

#endif
