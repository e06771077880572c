#ifndef TUI_APP_ALARMS_H
#define TUI_APP_ALARMS_H

#include "tui/views/ui.h"

struct app;

/* The VM or host of the selected alarm; false if there is none. */
bool app_alarms_row(struct app *a, struct row_id *id);

/* The console's side of `acknowledge`. */
void app_acknowledge(struct app *a, const char *args);

#endif
