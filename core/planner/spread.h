#ifndef CORE_SPREAD_H
#define CORE_SPREAD_H

#include "core/planner/seats.h"

/* Evens hosts out by live migrations, as long as each is worth it: memory in use,
 * vCPUs per CPU, and load (where none was measured: how many VMs there are). The
 * measure is the sum of the standard deviations over all open hosts, as in
 * Ganeti's hbal. What is against a hard rule is put right as soon as there is
 * room. */
void spread(struct seats *s);

#endif
