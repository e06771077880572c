/* The size of named snapshots, for a VM and for one volume. */
#ifndef TUI_CMD_SNAPSHOT_SNAPSHOT_SIZE_H
#define TUI_CMD_SNAPSHOT_SNAPSHOT_SIZE_H

#include "core/pools/snapsize.h"
#include "tui/call/form_fields.h"

/* Call it before snapshot_take. It warns of snapshots that can overflow. */
int verb_snapshot_size(struct verb_result *out, struct task *t,
    const struct volume *const *v, size_t n, enum snapsize_use use,
    const struct model *m, struct err *err);

#endif
