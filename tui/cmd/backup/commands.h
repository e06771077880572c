#ifndef TUI_CMD_BACKUP_COMMANDS_H
#define TUI_CMD_BACKUP_COMMANDS_H

#include "tui/call/entry.h"

/* Those of its commands that others run. */
extern const struct verb verb_backup_verify, verb_backup_prune;

#endif
