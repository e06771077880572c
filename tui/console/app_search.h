#ifndef TUI_CONSOLE_APP_SEARCH_H
#define TUI_CONSOLE_APP_SEARCH_H

#include "tui/console/app.h"

/* The search of the topmost view. A list shows only the rows that have the
 * words, and a text scrolls to the lines that have them. */

/* Opens the line in which the words are typed. */
void cmd_search(struct app *a);
/* "" ends the search. */
void app_search(struct app *a, const char *words);
/* Ends it; false if there is none. */
bool app_search_end(struct app *a);

void cmd_found_next(struct app *a);
void cmd_found_prev(struct app *a);

#endif
