#ifndef CORE_FALLBACK_H
#define CORE_FALLBACK_H

#include "core/base/err.h"
#include "core/model/model.h"
#include "core/xen/needs.h"

/* Where a stopped VM can start while its own host is up. The commands, their
 * advice and guard all ask here. Hosts are ids, or MODEL_NONE; each `why` may
 * be NULL. */

/* The live host that has the stopped VM's data and its definition. */
uint32_t fallback_own_host(const struct model *m, const struct vm *vm);
/* Whether the host has only a replica, so that a start there takes a last round
 * from the own host. */
bool
fallback_needs_round(const struct model *m, const struct vm *vm, uint32_t host);

/* The copy that a round has left on the host of a boot file which the own host
 * has lost since; or NULL. */
const char *fallback_boot_copy(const struct model *m, const struct vm *vm,
    uint32_t host, const struct need *n);

/* The rest is only for a VM that has an own host. */

/* What it takes of a host's memory; 0 if that is unknown. */
int64_t fallback_memory_kb(const struct model *m, const struct vm *vm);
/* -1 if the host lacks its disks, or a need other than memory. */
int fallback_check_needs(const struct model *m, const struct vm *vm,
    uint32_t host, struct err *why);
/* The same for a host that is to get the disks and the definition. */
int fallback_check_arrival(const struct model *m, const struct vm *vm,
    uint32_t host, struct err *why);

/* These take any VM. */

/* Whether it has an own host, which is known to be unable to start it. */
bool
fallback_is_needed(const struct model *m, const struct vm *vm, struct err *why);
/* Whether it could go to that other host, if the memory there suffices. */
bool fallback_suits(const struct model *m, const struct vm *vm, uint32_t host);
/* The best host that can start it now, except for one. */
uint32_t
fallback_best(const struct model *m, const struct vm *vm, uint32_t except);
/* The same, only if a plain start would go to a host that cannot. why is about
 * that host. */
uint32_t
fallback_host(const struct model *m, const struct vm *vm, struct err *why);

#endif
