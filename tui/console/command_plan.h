#ifndef TUI_COMMAND_PLAN_H
#define TUI_COMMAND_PLAN_H

#include "tui/console/app.h"

/* Runs an entry that has a goal, with the rest of its `:` line. */
void command_plan(struct app *a, const struct verb *v, const char *args);
/* The same for a key or a menu. The words end with NULL. */
void command_plan_words(struct app *a, const char *name, const char *const *words);

#endif
