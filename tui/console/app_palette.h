#ifndef TUI_CONSOLE_APP_PALETTE_H
#define TUI_CONSOLE_APP_PALETTE_H

#include "tui/views/keymap.h"

struct app;

/* Opens the command line with the entries that are in ui.palette. */
void app_palette_open(struct app *a);
/* The line's text has changed. */
void app_palette_typed(struct app *a);
/* Whether it is open, and has used the key to select. b may be NULL. */
bool app_palette_key(struct app *a, const struct binding *b, uint32_t key);
void app_palette_move(struct app *a, long by);
/* Closes the line and does what is selected. False if nothing is. */
bool app_palette_choose(struct app *a);

#endif
