#ifndef BACKENDS_SIMRECORD_H
#define BACKENDS_SIMRECORD_H

#include "backends/sim/simworld.h"
#include "core/commands/taskstep.h"
#include "core/xen/diskspec.h"

/* The simulated hosts' records of their copies: internals/replication.md. */

/* Whether that step changes them. */
bool simrecord_follows(enum taskstep_id id);
/* Changes them as such a step does when it succeeds on the host. */
void simrecord_step(struct simworld *w, uint32_t host, enum taskstep_id id,
    const struct stepargs *args);

/* The path of that disk's replica on the host, by the step's VM's record. */
void simrecord_replica_path(char out[DISK_PATH_MAX], struct simworld *w,
    uint32_t host, const struct stepargs *args, const char *disk);

/* Appends to a promotion's arguments what the real step reads from the record:
 * the disks and the definition. */
void simrecord_complete_promotion(struct buf *args, struct simworld *w,
    uint32_t host);

#endif
