#ifndef XENDECK_SIMCHECKS_H
#define XENDECK_SIMCHECKS_H

#include "core/model/backend.h"
#include "core/model/model.h"

/* Results for the demo and rehearsals, where no check runs. */
void simchecks_fill(struct model *m);
/* Does that every second. */
struct backend *simchecks_new(struct model *m);

#endif
