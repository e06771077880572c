#ifndef TUI_CMD_HOST_COMMANDS_H
#define TUI_CMD_HOST_COMMANDS_H

#include "tui/call/entry.h"

/* Those of its commands that others run. */
extern const struct verb verb_update, verb_host_remove;

#endif
