#ifndef CORE_DEFPENDING_H
#define CORE_DEFPENDING_H

#include "core/base/err.h"
#include "core/model/notice.h"
#include "core/xen/defs.h"

/* Changes to a VM's definition that a host has not got yet. The journal keeps
 * them as a patch (core/xen/xlpatch.h) in a NOTICE_PENDING, named by the host
 * and by the definition's UUID, or else the VM's name. Of the VM, only cluster,
 * UUID and name are used. */

/* Whether the journal has any for that host. */
bool defpending_is(const struct model *m, const struct vm *vm, uint32_t host);
/* Whether the host has a definition, and that lacks them. */
bool
defpending_lacks(const struct model *m, const struct vm *vm, uint32_t host);

/* Appends them, as one patch. */
void defpending_patch(struct buf *out, const struct model *m,
    const struct vm *vm, uint32_t host);

/* The host's definition with those changes, into an empty buffer. */
int defpending_text(struct buf *out, const struct model *m, const struct vm *vm,
    uint32_t host, struct err *err);
/* The same, parsed; it may be in the arena. It is the host's own if the changes
 * do not apply, and NULL if the host has none. */
const struct def *defpending_def(struct arena *a, const struct model *m,
    const struct vm *vm, uint32_t host);

/* Records a further change, unless the host shows that it needs none. `uuid` is
 * the definition's, or NULL. */
void
defpending_add(const struct model *m, const struct vm *vm, const char *uuid,
    uint32_t host, const char *patch, const struct notice_sink *to);
void defpending_withdraw(const struct model *m, const struct vm *vm,
    uint32_t host, const struct notice_sink *to);

#endif
