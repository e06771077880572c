#ifndef TUI_CMD_BACKUP_SHEET_H
#define TUI_CMD_BACKUP_SHEET_H

#include "tui/call/entry.h"

/* After a command that has outdated the emergency sheet: offers to show a new
 * one, if there is somebody to ask. */
void verb_sheet_offer(const struct verb_ctx *ctx, const struct verb_call *call);

#endif
