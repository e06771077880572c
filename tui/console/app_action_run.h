#ifndef TUI_APP_ACTION_RUN_H
#define TUI_APP_ACTION_RUN_H

#include <stdbool.h>

#include "core/commands/plan.h"

/* What becomes of ui.act in the end; its box is closed then. */

struct app;

/* It is done. */
void app_action_run(struct app *a);
/* What would run is shown instead. */
void app_action_dry(struct app *a);
/* Nothing is done; false: there was no action on its way. */
bool app_action_leave(struct app *a);

/* The steps are wanted now; takes the plan over. */
void app_carry_out(struct app *a, struct plan *p);

/* Shows the job of a plan that was just applied, in the plan's place. */
void app_job_watch(struct app *a, uint64_t job);

#endif
