#ifndef CORE_IFUPDOWN_H
#define CORE_IFUPDOWN_H

#include "core/base/buf.h"
#include "core/base/err.h"

enum { IFUPDOWN_MAX = 32 * 1024 };

/* Appends a file of interfaces(5) in which the bridge has the NIC as its port,
 * and its settings. -1 unless these are only addresses, static or automatic. */
int ifupdown_add_bridge(struct buf *out, const char *text, const char *nic,
    const char *bridge, struct err *err);

#endif
