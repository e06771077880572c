#ifndef TUI_APP_ACTION_SAVES_H
#define TUI_APP_ACTION_SAVES_H

#include <stdbool.h>
#include <stddef.h>

/* What VMs were saved to (tui/session/vmsaves.h), where ui.act restores them. */

struct app;

/* Restore: the file that it could go on from, to begin with; else out stays as it
 * is. */
void app_action_saves_offer(struct app *a, char *out, size_t size);
/* What is known of the file that is typed, and the host that has it. */
void app_action_saves_look_up(struct app *a);
/* Another of the files into the line; false: there are none to choose from. */
bool app_action_saves_choose(struct app *a, long by);

#endif
