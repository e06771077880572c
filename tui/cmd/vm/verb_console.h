#ifndef TUI_CMD_VM_VERB_CONSOLE_H
#define TUI_CMD_VM_VERB_CONSOLE_H

#include "tui/call/call.h"

/* What xendeck does without a command. */
extern const struct verb verb_console;

/* rehearse: the same console, on a simulated copy. */
int verb_rehearse_run(const struct verb_ctx *ctx, const struct verb_call *call);

#endif
