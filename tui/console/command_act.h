#ifndef TUI_COMMAND_ACT_H
#define TUI_COMMAND_ACT_H

#include <stdbool.h>
#include <stddef.h>

#include "core/actions/action.h"
#include "tui/call/verb_act_parse.h"
#include "tui/console/command.h"

/* The command line's verbs that act upon VMs. */

void command_act(struct app *a, const struct verb *v, const char *args);
/* The same for a call that nobody has typed: it always asks first. */
void command_act_confirm(struct app *a, const struct verb_call *call);

#endif
