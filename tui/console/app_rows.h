#ifndef TUI_CONSOLE_APP_ROWS_H
#define TUI_CONSOLE_APP_ROWS_H

#include "tui/console/app.h"

/* What keys and the mouse do in a list of tui/views/listview.h, which must be
 * the topmost view. */

void app_rows_move(struct app *a, long by);
/* Pins the selection to the row that shows it. Returns that row's id, or 0. */
uint64_t app_rows_settle(struct app *a);
/* Selects the first row that has the words of the search. */
void app_rows_to_match(struct app *a);
/* Unfolds the group that hides the selected row. */
void app_rows_reveal(struct app *a);
/* The rows that one page moves by. */
long app_rows_page(const struct app *a);
/* Folds or unfolds the selected row; false if it leads no group. */
bool app_rows_toggle(struct app *a);
/* Returns true for a second click on a row, which should open it. */
bool app_rows_click(struct app *a, struct mouse m, bool again);

void cmd_rows_fold(struct app *a);
void cmd_rows_unfold(struct app *a);
void cmd_rows_fold_all(struct app *a);
void cmd_rows_unfold_all(struct app *a);
void cmd_rows_sort_next(struct app *a);
void cmd_rows_sort_prev(struct app *a);
void cmd_rows_invert(struct app *a);

#endif
