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

/* --- plan_boxes.c --- */

/* Whether a plan shows that host: it changes, or is to be empty. */
bool plan_shows_host(const struct fleet_host *h, struct reorg_level l);
/* One line: a host's memory after a plan, with a mark of what it gains. */
void plan_draw_gain(struct canvas *c, struct rect r, int name_w,
    const struct fleet_host *h, struct reorg_level l);
/* Draws why a host has no bars; false if it has some. */
bool plan_draw_reason(struct canvas *c, struct rect r,
    const struct fleet_host *h, struct reorg_level l,
    const struct plan_mark *mark);
/* The lines that a box for each such host takes; 0 if they need more. */
int plan_boxes_height(const struct replan *p, int w, int most);
void plan_boxes_draw(struct canvas *c, struct rect r, const struct replan *p);

#endif
