#ifndef TUI_CMD_PROTECTION_PROTECT_MIRROR_H
#define TUI_CMD_PROTECTION_PROTECT_MIRROR_H

#include "core/mirror/convert.h"
#include "tui/call/entry.h"

/* The option --mirror of protect and unprotect, for one VM. Its steps wait for
 * those of the VM before it. */

/* Whether the cluster can have mirrors. */
bool verb_mirror_is_possible(const struct vm *vm, const struct model *m);
/* r->to does not count for a VM that is on DRBD already. */
int verb_mirror_begin(struct verb_result *out, const struct replicate *r,
    const struct model *m, struct err *err);
int verb_mirror_end(struct verb_result *out, const struct vm *vm,
    const struct revive *how, const struct model *m, struct err *err);

#endif
