#ifndef TUI_APP_ACTION_WHOM_H
#define TUI_APP_ACTION_WHOM_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* Which VMs the action in ui.act is done to. Each of these adds them; there are none
 * before, but its kind is known. */

struct app;

/* What is selected or marked; false: no VM is, and the operator was told. */
bool app_action_whom(struct app *a);
/* Whether any is. */
bool app_action_whom_any(struct app *a);

#endif
