#ifndef CORE_VMRULE_H
#define CORE_VMRULE_H

#include "core/model/model.h"

/* The rules that protect a VM. An isolated copy is only there to be looked at,
 * so it gets no rule with a pattern, but only one that names it. */

/* These return NULL if there is none. */
const struct conf_backup *
vmrule_backup(const struct conf *c, const struct vm *vm);
const struct conf_replica *
vmrule_replica(const struct conf *c, const struct vm *vm);

/* Whether it is an isolated copy that no rule names for a replica or a start.
 * Nothing then brings it back after a failure. */
bool vmrule_is_disposable(const struct conf *c, const struct vm *vm);

#endif
