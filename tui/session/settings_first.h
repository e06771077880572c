#ifndef TUI_SESSION_SETTINGS_FIRST_H
#define TUI_SESSION_SETTINGS_FIRST_H

#include "core/commands/plan.h"
#include "core/model/model.h"

/* Makes saving these changes the first step of p, without which no other one
 * begins. Unlike settings_plan, it refuses if the file cannot be written.
 * A job can save only once, so if p has such a step, they precede its changes.
 */
int settings_first_plan(struct plan *p, const char *changes, uint32_t host,
    const struct model *m, struct err *err);

#endif
