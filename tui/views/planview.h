#ifndef TUI_PLANVIEW_H
#define TUI_PLANVIEW_H

#include "tui/term/canvas.h"
#include "tui/session/planning.h"

/* The part of the body that has the steps: below what has changed and the
 * hosts, above the line about the selected one. */
struct rect plan_steps(const struct planning *p, struct rect body);

/* One line: a host's memory before and after a plan. */
void plan_draw_host(struct canvas *c, struct rect r, const struct fleet_host *h,
    struct reorg_level l, const struct plan_mark *mark);
void plan_draw_more_hosts(struct canvas *c, struct rect r, int n);

#endif
