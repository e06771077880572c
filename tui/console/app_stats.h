#ifndef TUI_APP_STATS_H
#define TUI_APP_STATS_H

#include "tui/console/app.h"

/* The graphs of the past. */

/* The command, and the same for the selected row. */
void app_stats(struct app *a, const char *args);
void cmd_stats(struct app *a);

void cmd_stats_longer(struct app *a);
void cmd_stats_shorter(struct app *a);
void cmd_stats_left(struct app *a);
void cmd_stats_right(struct app *a);
void cmd_stats_peak(struct app *a);
void cmd_stats_mark(struct app *a);
/* Selects another graph. */
void app_stats_move(struct app *a, long by);

/* What the console is to read now; or NULL. */
const struct timeline_want *
app_stats_want(struct app *a, struct mono now, int64_t wall_ms);
void app_stats_came(struct app *a, const struct timeline *t);

#endif
