#ifndef TUI_COMMAND_VIEW_H
#define TUI_COMMAND_VIEW_H

#include "tui/call/entry.h"

/* The commands that only the console has. */
extern const struct verb screen_set, screen_open, screen_filter, screen_find,
    screen_save_filter, screen_sort, screen_reconnect, screen_help, screen_if,
    screen_theme, screen_keep, screen_stop_time, screen_goto, screen_speed,
    screen_shell;

/* The console's side of three shell commands: see struct verb's open. */
void command_info(struct app *a, const char *args);
void command_list(struct app *a, const char *args);
void command_top(struct app *a, const char *args);

#endif
