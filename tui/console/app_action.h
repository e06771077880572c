#ifndef TUI_APP_ACTION_H
#define TUI_APP_ACTION_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "core/actions/action.h"
#include "tui/call/verb_act_parse.h"

/* Begins actions on VMs. What comes of it is in ui.act, and the operator is told. */

struct app;

/* Whether this is now, and hosts; says why not. */
bool app_can_act(struct app *a);

/* On what is selected or marked. */
void app_action(struct app *a, enum action_kind kind);
/* The same, but it asks even before a harmless one. */
void app_action_preview(struct app *a, enum action_kind kind);

/* As a command line says it. It takes the order over; one without targets is for
 * what is selected or marked. */
void app_action_said(struct app *a, struct order *o, const struct verb_act_args *w);

/* All steps of the plan that is looked at. */
void app_action_plan(struct app *a);

#endif
