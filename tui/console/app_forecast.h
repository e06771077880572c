#ifndef TUI_CONSOLE_APP_FORECAST_H
#define TUI_CONSOLE_APP_FORECAST_H

#include "tui/console/app.h"

/* `:forecast`. A site, --if and the formats for scripts get the shell's report.
 */
void app_forecast(struct app *a, const char *args);
void app_forecast_choose(struct app *a, uint32_t host);
/* The selected VM, or else the host that is assumed to fail. */
struct row_id app_forecast_row(struct app *a);

/* Computes the plan again. The old one is shown meanwhile. */
void app_forecast_renew(struct app *a);
/* Does that if it is due, and returns whether it was; fx.solve may be set then.
 */
bool app_forecast_follow(struct app *a);
/* As app_plan_came. */
void app_forecast_came(struct app *a, const struct reorg *r);
/* Keeps the height of its head true. */
void app_forecast_measure(struct app *a);

void app_forecast_free(struct app *a);

void cmd_forecast_next(struct app *a);
void cmd_forecast_prev(struct app *a);
void cmd_forecast_trouble(struct app *a);
void cmd_forecast_remedy(struct app *a);

#endif
