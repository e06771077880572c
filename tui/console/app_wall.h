#ifndef TUI_CONSOLE_APP_WALL_H
#define TUI_CONSOLE_APP_WALL_H

#include "tui/console/app.h"

/* `:wall` */
void app_wall(struct app *a, const char *args);
/* While it is shown, it follows the console's model, size and time. */
void app_wall_tick(struct app *a);

#endif
