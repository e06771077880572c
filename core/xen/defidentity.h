#ifndef CORE_XEN_DEFIDENTITY_H
#define CORE_XEN_DEFIDENTITY_H

#include "core/xen/defs.h"

/* Whether they define different VMs. Without two UUIDs, the MAC addresses
 * decide, which xen-tools makes at random. */
bool def_is_other_vm(const struct def *a, const struct def *b);

#endif
