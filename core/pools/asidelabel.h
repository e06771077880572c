#ifndef CORE_POOLS_ASIDELABEL_H
#define CORE_POOLS_ASIDELABEL_H

#include "core/model/asidename.h"
#include "core/pools/pool.h"

/* The label under which a plan sets the present disks of a VM aside. It is the
 * same for each call with one model. */

struct asidelabel {
	char name[ASIDENAME_LABEL]; /* as commands take it: "db-undone2" */
	char timed[ASIDENAME_LABEL + ASIDENAME_TIME]; /* for pool_aside_path */
};

struct asidelabel asidelabel_of(const struct vm *vm, enum aside_cause cause,
    const struct model *m);

/* For the replica of a deleted VM on that host, whose last round had that time.
 * Each host gets its own. */
struct asidelabel asidelabel_of_replica(const struct vm *vm, uint32_t host,
    enum aside_cause cause, int64_t ms, const struct model *m);

/* When the journal last saw the VM fail over to a replica; or -1. */
int64_t asidelabel_failover_ms(const struct vm *vm, const struct model *m);

#endif
