#ifndef CORE_MODEL_UPTIME_H
#define CORE_MODEL_UPTIME_H

#include "core/model/notice.h"

/* A guest's uptime for people. Xen restarts a domain's own at each live
 * migration, and that one is model_uptime_s(). */

/* In s, across the migrations that this model has seen or has a notice of; -1
 * if it is unknown. */
int64_t uptime_of_guest_s(const struct model *m, const struct vm *vm,
    const struct vm_copy *c, struct mono now);

/* For a copy of an observation: one that is being received takes over the
 * uptime of its source. */
void
uptime_follow(const struct model *m, const struct vm *vm, struct vm_copy *c);

/* Passes that on to later processes. c may be NULL. */
void uptime_note(const struct model *m, const struct vm *vm,
    const struct vm_copy *c, const struct notice_sink *to);

#endif
