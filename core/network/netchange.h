#ifndef CORE_NETWORK_NETCHANGE_H
#define CORE_NETWORK_NETCHANGE_H

#include "core/base/err.h"
#include "core/model/model.h"

/* Refuses the settings `next` if they move a network off its bridge or VLAN, or
 * end its trunk, while a NIC fits the present ones. */
int netchange_check(const struct conf *next, const struct model *m,
    struct err *err);

#endif
