#ifndef TUI_CONSOLE_APP_SORT_MENU_H
#define TUI_CONSOLE_APP_SORT_MENU_H

#include <stdbool.h>
#include <stdint.h>

struct app;

/* Whether that menu is open, and has used the key to select a column. */
bool app_sort_menu_key(struct app *a, uint32_t key);

#endif
