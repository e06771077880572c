#ifndef TUI_FORWARD_H
#define TUI_FORWARD_H

#include "tui/cli/verb.h"

/* With ha = "hosts", runs the command line on guard's host and returns its exit
 * code. -1: run it here, with *file (to be freed) as the configuration unless
 * that is NULL. */
int forward_command(const struct verb *v, const struct verb_ctx *ctx,
    const struct words *line, char **file);

/* Notes the configuration as the hosts got it, to warn of later edits. */
void forward_note_settings(const struct verb_ctx *ctx);

#endif
