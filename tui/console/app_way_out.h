#ifndef TUI_CONSOLE_APP_WAY_OUT_H
#define TUI_CONSOLE_APP_WAY_OUT_H

#include "tui/console/app.h"

/* Whether that refusal names a remedy. v is the refused command, or NULL. */
bool app_way_out_exists(const struct app *a, const char *refusal,
    const struct verb *v);
/* Puts the box into ACT_REFUSED, with the remedy that its refusal names. */
void app_way_out_offer(struct app *a);
/* Opens the preview of that remedy, if there is one. */
void app_way_out_take(struct app *a);
/* The remedy's job begins. Takes over the refused command, which waits for it.
 */
void app_way_out_wait(struct app *a, struct act *refused);
/* Plans that command again once the job is over; returns whether it did. */
bool app_way_out_follow(struct app *a);

#endif
