#ifndef TUI_CONSOLE_APP_PALETTE_FILL_H
#define TUI_CONSOLE_APP_PALETTE_FILL_H

struct app;

/* Adds all entries to ui.palette, with their standing for the selected row. The
 * command line must still be closed, as the keys are the view's. */
void app_palette_fill(struct app *a);

#endif
