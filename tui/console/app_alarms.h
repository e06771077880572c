#ifndef TUI_APP_ALARMS_H
#define TUI_APP_ALARMS_H

struct app;

/* The console's side of `acknowledge`. */
void app_acknowledge(struct app *a, const char *args);

#endif
