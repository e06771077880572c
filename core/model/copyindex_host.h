#ifndef CORE_COPYINDEX_HOST_H
#define CORE_COPYINDEX_HOST_H

#include "core/model/copyindex.h"

/* As copyindex_next for all VMs, but only the records of that host. */
const struct hostcopy *
copyindex_next_on(const struct model *m, uint32_t host, size_t *at);

#endif
