#ifndef TUI_COMMAND_VERB_H
#define TUI_COMMAND_VERB_H

#include "tui/commands/verb_entry.h"
#include "tui/console/app.h"

/* Commands with a plan builder, in the console. */

/* Opens the confirmation box. False: the line is no such command. */
bool command_verb(struct app *a, const char *line);
/* Opens the `:` line with the command and the VM's name filled in. */
void command_verb_prompt(struct app *a, const struct verb *v, const char *vm);
/* Offers the commands that start with these n bytes. */
void command_verb_offer(const struct app *a, const char *prefix, size_t n,
    struct words *out);
/* Completes the last word of the n bytes at args; returns where it starts. */
size_t command_verb_complete(const struct app *a, const struct verb *v,
    const char *args, size_t n, struct words *out);

#endif
