#ifndef TUI_CONSOLE_COMMAND_GRAMMAR_H
#define TUI_CONSOLE_COMMAND_GRAMMAR_H

#include <stdbool.h>

#include "tui/widgets/lineedit.h"

struct app;

/* Replaces a line of NOUN VERB with the command that it stands for. Returns
 * false after it has shown what is wrong with the line. */
bool command_grammar(struct app *a, char line[LINEEDIT_MAX]);

#endif
