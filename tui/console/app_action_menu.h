#ifndef TUI_APP_ACTION_MENU_H
#define TUI_APP_ACTION_MENU_H

#include <stddef.h>

struct app;

/* Does what the entry of MENU_ACTIONS says. */
void app_action_choose(struct app *a, size_t i);

#endif
