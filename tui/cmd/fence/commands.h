#ifndef TUI_CMD_FENCE_COMMANDS_H
#define TUI_CMD_FENCE_COMMANDS_H

#include "tui/call/entry.h"

/* Those of its commands that others run. */
extern const struct verb verb_fence, verb_fence_verify;

#endif
