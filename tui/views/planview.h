#ifndef TUI_PLANVIEW_H
#define TUI_PLANVIEW_H

#include "tui/term/canvas.h"
#include "tui/session/planning.h"

/* The part of the body that has the steps: below what has changed and the
 * hosts, above the line about the selected one. */
struct rect plan_steps(const struct planning *p, struct rect body);

#endif
