#ifndef BACKENDS_LISTING_H
#define BACKENDS_LISTING_H

#include "backends/step/taskrun.h"

/* Prints the inventory of core/model/inventory.h: each `list_host` with its
 * `places`, the templates and, if asked for, the backups. */
taskrun_step listing_step;

#endif
