#ifndef TUI_APP_SHEET_H
#define TUI_APP_SHEET_H

#include "tui/console/app_form.h"

/* Takes the call over. */
void app_list_open(struct app *a, struct verb_call *call);
/* The same, in place of the list that is shown. */
void app_list_show(struct app *a, struct verb_call *call);
/* Whether one of the two screens has used the key. b may be NULL. */
bool app_sheet_key(struct app *a, const struct binding *b, uint32_t key);
/* Each turn; whether anything has changed. It may set fx.inventory. */
bool app_sheet_follow(struct app *a);

void cmd_storage(struct app *a);
void cmd_backups(struct app *a);
void cmd_protection(struct app *a);
void cmd_settings(struct app *a);
void cmd_services(struct app *a);
/* Before each frame: renews a table that comes from the model alone, and opens
 * guard's pop-ups. */
void app_sheet_tick(struct app *a);

#endif
