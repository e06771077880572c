#ifndef CORE_DRBDSIDE_H
#define CORE_DRBDSIDE_H

#include "core/base/err.h"
#include "core/model/model.h"

/* -1 unless the host has current data for each of these disks that is on DRBD.
 * *alone, if asked for: one of them has no connection to its peer. */
int drbdside_check(const struct model *m, uint32_t host, const struct def *d,
    bool *alone, struct err *err);

/* Whether the host reports any DRBD resource. */
bool drbdside_any(const struct model *m, uint32_t host);

#endif
