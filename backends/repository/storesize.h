#ifndef BACKENDS_STORESIZE_H
#define BACKENDS_STORESIZE_H

#include "backends/step/taskrun.h"

/* Prints the inventory's line `store` for each store whose disk answers soon.
 * The stores on the hosts are volumes, and need none. */
void storesize_list(const struct taskrun *t);

#endif
