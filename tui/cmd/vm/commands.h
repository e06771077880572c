#ifndef TUI_CMD_VM_COMMANDS_H
#define TUI_CMD_VM_COMMANDS_H

#include "tui/call/entry.h"

/* Those of its commands that others run. */
extern const struct verb verb_show, verb_set, verb_move_pool;

#endif
