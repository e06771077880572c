#ifndef TUI_SESSION_SETTINGS_STEP_H
#define TUI_SESSION_SETTINGS_STEP_H

#include "core/commands/plan.h"
#include "core/model/model.h"

/* Appends the step that saves these changes, if they change anything. Unlike
 * settings_plan, it refuses if the file cannot be written. A job can save only
 * once, so if p has such a step, they precede its changes. */
int settings_step_add(struct plan *p, const char *changes, uint32_t host,
    const struct model *m, struct err *err);
/* The same as the first step, without which no other one begins. */
int settings_step_lead(struct plan *p, const char *changes, uint32_t host,
    const struct model *m, struct err *err);

#endif
