#ifndef TUI_CMD_VOLUME_VOLUME_LIST_H
#define TUI_CMD_VOLUME_VOLUME_LIST_H

#include "tui/call/call.h"

/* The rows of volume list for the pool or the volume that the operand names. */
void verb_volume_table(struct listing *out, const struct verb_call *call,
    const struct model *m);
/* The same for `pool show`. As text, it has one row for each owner. */
void verb_pool_table(struct listing *out, const struct verb_call *call,
    const struct model *m);

#endif
