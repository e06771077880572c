#ifndef CORE_PLACERULE_H
#define CORE_PLACERULE_H

#include "core/model/model.h"

/* The placement rules for one VM on one host. core/actions/placement.h applies
 * them to a plan. */

/* Where the other VMs will run; MODEL_NONE for nowhere. */
struct placerule_future {
	uint32_t (*host_of)(const void *arg, const struct model *m,
	    const struct vm *vm);
	const void *arg;
};

/* The reachable host that runs the VM now; or MODEL_NONE. */
uint32_t placerule_host_now(const struct model *m, const struct vm *vm);

/* Whether allowed_hosts, forbidden_hosts or a hard group is against it. The
 * sentence goes to why; size may be 0. Without a future, the present counts. */
bool placerule_objects(char *why, size_t size, const struct model *m,
    const struct vm *vm, uint32_t host, const struct placerule_future *future);
/* The same for the soft groups. */
bool placerule_discourages(char *why, size_t size, const struct model *m,
    const struct vm *vm, uint32_t host, const struct placerule_future *future);

#endif
