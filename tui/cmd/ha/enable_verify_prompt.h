#ifndef TUI_CMD_HA_ENABLE_VERIFY_PROMPT_H
#define TUI_CMD_HA_ENABLE_VERIFY_PROMPT_H

#include "tui/cli/verb.h"

/* Offers to verify the fence devices that the hosts could not identify. If one
 * stays unverified, asks whether it may cut by itself. Returns an exit code. */
int enable_verify_prompt(const struct verb_ctx *ctx);

#endif
