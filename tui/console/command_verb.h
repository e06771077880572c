#ifndef TUI_COMMAND_VERB_H
#define TUI_COMMAND_VERB_H

#include "tui/console/app.h"

/* Runs the entries of the command table in the console. */

/* With the rest of a `:` line; not for an entry with an action. False: the
 * command takes no arguments, and nothing was done. */
bool command_call(struct app *a, const struct verb *v, const char *args);
/* The same for a line that begins with a command. */
bool command_verb(struct app *a, const char *line);
/* For the selected row, as from the menu. What the row cannot supply is asked
 * for in the command's form, or on the `:` line. */
void command_choose(struct app *a, const struct verb *v);
/* Takes over the call of a plan or list. The plan always asks first. */
void command_confirm(struct app *a, struct verb_call *call);
/* The same, but a command that has a form opens that. */
void command_propose(struct app *a, struct verb_call *call);

#endif
