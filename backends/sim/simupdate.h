#ifndef BACKENDS_SIMUPDATE_H
#define BACKENDS_SIMUPDATE_H

#include "backends/sim/simworld.h"
#include "core/commands/stepargs.h"

/* The moves of `update` in the demo. Each returns the step's status, or
 * SIMTASK_AGAIN while VMs are on their way. */
int simupdate_empty(struct simworld *w, uint32_t host,
    const struct update_args *args, struct buf *out);
int simupdate_return(struct simworld *w, uint32_t host, struct buf *out);

#endif
