#ifndef TUI_CONSOLE_APP_AXIS_H
#define TUI_CONSOLE_APP_AXIS_H

#include "tui/console/app.h"
#include "tui/views/listview.h"

/* The keys of the Backups tab, whose rows are on a time axis. */

/* Whether it has used the key. b may be NULL. */
bool app_axis_key(struct app *a, const struct binding *b, uint32_t key);
/* Chooses the selected row's point that is nearest to that column. Returns
 * whether the choice has changed. */
bool app_axis_click(struct app *a, const struct listview_layout *l, int x);
/* Runs an entry of the palette that Enter has opened. */
void app_axis_choose(struct app *a, size_t way);
/* "db1 at 2026-11-20 14:00". False, and nothing is written, if no point is
 * chosen. */
bool app_axis_name(char *out, size_t size, struct app *a);

#endif
