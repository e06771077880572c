#ifndef TUI_CMD_BACKUP_LIST_TIMELINE_H
#define TUI_CMD_BACKUP_LIST_TIMELINE_H

#include "tui/call/call.h"

/* Fills the table with a row for each VM, which has its points as a track. */
void verb_backup_timeline(struct listing *out, const struct verb_call *call,
    const struct model *m);

#endif
