#ifndef TUI_APP_ACTION_MENU_H
#define TUI_APP_ACTION_MENU_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct app;

/* Does what the line of MENU_ACTIONS says. */
void app_action_choose(struct app *a, size_t i);

/* Whether that menu is open, and the key went into its filter. */
bool app_action_menu_key(struct app *a, uint32_t key);

/* Moves its cursor off a heading, up or down. */
void app_action_menu_settle(struct app *a, bool up);
/* Shows the lines that are in ui.actions, for the selected row. */
void app_action_menu_open(struct app *a);

#endif
