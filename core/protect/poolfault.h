#ifndef CORE_POOLFAULT_H
#define CORE_POOLFAULT_H

#include "core/model/model.h"

/* The reachable host on which the pool of a VM's current disks has failed or is
 * missing; else MODEL_NONE. Only the inventory shows that one is missing. */
uint32_t poolfault_host(const struct model *m, const struct vm *vm);

#endif
