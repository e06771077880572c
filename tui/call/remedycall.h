#ifndef TUI_CALL_REMEDYCALL_H
#define TUI_CALL_REMEDYCALL_H

#include "tui/call/call.h"
#include "tui/call/noun.h"

/* The lines here are those of remedy_command(). */

/* Free the call even after -1. */
int remedycall_read(struct verb_call *call, const struct noun *const *nouns,
    const char *line, struct err *err);
/* -1 and why, if the command's own planner refuses it now. A command that needs
 * more than the model and its pools passes. */
int remedycall_check(const struct noun *const *nouns, const char *line,
    const struct model *m, struct err *err);

#endif
