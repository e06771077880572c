#ifndef TUI_CMD_PROTECTION_PROTECT_VERDICT_H
#define TUI_CMD_PROTECTION_PROTECT_VERDICT_H

#include "tui/call/call.h"

/* Prints whether the call's VMs are protected now. */
void verb_protect_conclude(const struct verb_call *call, struct session *s);

#endif
