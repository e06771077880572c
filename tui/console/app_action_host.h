#ifndef TUI_APP_ACTION_HOST_H
#define TUI_APP_ACTION_HOST_H

#include <stdbool.h>

/* The host that the VMs of ui.act go to. app_action_follow (tui/console/app.h) goes on when
 * the hosts have said what has to be known of them. */

struct app;

/* Lets it be chosen, unless that is not wanted. */
void app_action_host(struct app *a);
/* Plans for the selected one; false: why not is said, and there is no plan. */
bool app_action_host_plan(struct app *a);

#endif
