#ifndef CORE_GATHER_H
#define CORE_GATHER_H

#include "core/planner/seats.h"

/* Brings a VM and all that it has to be together with to one host, where that gives
 * more VMs what the goal wants for them; of such hosts to the cheapest. */
bool gather(struct seats *s, uint32_t vm);

#endif
