#ifndef CORE_RESTORE_WHOLE_CLUSTER_H
#define CORE_RESTORE_WHOLE_CLUSTER_H

#include "core/create/newvm.h"
#include "core/storage/revive.h"

/* Restores every VM that the cluster lacks, from the inventory's manifests. */

struct rebuild {
	const char *pool;     /* NULL: each disk's own, or else any */
	uint32_t host;        /* MODEL_NONE: the planner chooses */
	char *const *without; /* patterns of VMs */
	size_t nwithout;
	struct revive
	    how; /* it starts those that were not off at their backup */
	/* Gets a sentence about each VM; `lost` if it cannot be restored. */
	void (*tell)(void *arg, const char *text, bool lost);
	void *arg;
	struct buf *changes; /* gets the settings that the VMs need; or NULL */
};

/* Returns how many VMs it restores. */
size_t
rebuild_plan(struct plan *p, const struct rebuild *r, const struct model *m);

#endif
