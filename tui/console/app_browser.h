#ifndef TUI_APP_BROWSER_H
#define TUI_APP_BROWSER_H

#include "tui/console/app.h"

/* The keys that make the table of `backup ls` a file browser. */

/* Whether it has used the key. b may be NULL. */
bool app_browser_key(struct app *a, const struct binding *b, uint32_t key);
/* Before the table is filled: if a step to another backup has led to a
 * directory that cannot be listed, asks for its parent and returns true. */
bool app_browser_climb(struct app *a);
/* After the table is filled: selects the row that it has come from, or says
 * that this backup lacks it. */
void app_browser_settle(struct app *a);

#endif
