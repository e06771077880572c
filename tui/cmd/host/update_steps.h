#ifndef TUI_CMD_HOST_UPDATE_STEPS_H
#define TUI_CMD_HOST_UPDATE_STEPS_H

#include "tui/cli/verb.h"

/* The steps of core/hosts/update.c that need the hosts' live state. words:
 * the step's name and its KEY=VALUE arguments. Returns the exit code, or -1 if
 * it is no such step. */
int update_steps_run(const struct verb_ctx *ctx, char *const *words);

#endif
