#ifndef BACKENDS_SIMTASK_H
#define BACKENDS_SIMTASK_H

#include "backends/sim/simworld.h"
#include "core/base/buf.h"

/* Does what that task would to the simulated storage, where all hosts of a
 * cluster share one volume group. argv is its name and its arguments. Returns
 * its exit status. again: it has returned SIMTASK_AGAIN. */
int simtask_run(struct simworld *w, uint32_t host, char *const *argv,
    bool again, struct buf *out);
/* Of a step that goes on: its next run ends it, if it can be stopped. */
void simtask_cancel(struct simworld *w, uint32_t host, char *const *argv);

/* In place of a status: the step goes on, and is to be run again. */
enum { SIMTASK_AGAIN = -1 };

#endif
