#ifndef CORE_REPLICATOR_H
#define CORE_REPLICATOR_H

#include "core/guard/guard.h"

/* Guard's schedule of replication, for one cluster. */

/* Whether a round is due, for which the storage must be listed. */
bool replicator_is_due(const struct guard_io *io, uint32_t cluster);
/* With a fresh inventory: begins a job for each such round, and for those that
 * are nearly due. */
void replicator_run(const struct guard_io *io, uint32_t cluster);
/* Whether one of its rounds explains that the VM is paused, or just was. */
bool replicator_is_pausing(const struct jobs *jobs, const struct vm *vm,
    int64_t wall_ms);

#endif
