#ifndef CORE_PLACEMENT_H
#define CORE_PLACEMENT_H

#include "core/commands/plan.h"
#include "core/model/model.h"

/* Whether allowed_hosts, forbidden_hosts or a hard group is against running the
 * VM on that host, once the steps of before (or NULL) are done. The sentence
 * goes to why; size may be 0. */
bool placement_objects(char *why, size_t size, const struct model *m,
    const struct vm *vm, uint32_t host, const struct plan *before);
/* The same for the soft groups, which a move may break if it must. */
bool placement_discourages(char *why, size_t size, const struct model *m,
    const struct vm *vm, uint32_t host, const struct plan *before);

#endif
