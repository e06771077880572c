#ifndef CORE_NICOWNER_H
#define CORE_NICOWNER_H

#include "core/model/model.h"

/* The VM with that MAC or IP address; or NULL. CONF_NO_CLUSTER: in any cluster.
 */
const struct vm *
nicowner_of(const struct model *m, uint32_t cluster, const char *address);

#endif
