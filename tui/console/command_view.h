#ifndef TUI_COMMAND_VIEW_H
#define TUI_COMMAND_VIEW_H

#include "tui/call/noun.h"

/* The commands that only the console has. */
extern const struct noun noun_screen;

/* The console's side of shell commands: see struct verb's open. */
void command_info(struct app *a, const char *args);
void command_list(struct app *a, const char *args);
void command_list_vms(struct app *a, const char *args);
void command_list_hosts(struct app *a, const char *args);
void command_top(struct app *a, const char *args);

#endif
