#ifndef CORE_HOSTBOUND_H
#define CORE_HOSTBOUND_H

#include "core/base/err.h"
#include "core/model/model.h"

/* -1 if the definition, which may be NULL, has a routed address or a PCI device
 * that does not work on that host. */
int hostbound_check(const struct model *m, const struct def *d, uint32_t host,
    struct err *err);

#endif
