#ifndef TUI_DASHBOARD_H
#define TUI_DASHBOARD_H

#include "tui/widgets/layout.h"

/* The hosts' tiles and the selected row's graphs, where home has them. */
void
dashboard_draw(struct canvas *c, const struct layout *l, const struct frame *f);
/* The height that a dead host's tile needs to tell home's incident; 0 if no
 * tile can. */
int dashboard_incident_height(const struct layout *l, const struct frame *f);

/* For the room that other screens leave. Fewer lines show too little. */
enum { DASHBOARD_GRAPHS_H = 6 };
enum dashboard_graphs { DASHBOARD_ALL, DASHBOARD_DISK };

/* Those of the VM; for MODEL_NONE, those of the host. */
void dashboard_graphs(struct canvas *c, struct rect r, const struct frame *f,
    uint32_t vm, uint32_t host, enum dashboard_graphs which);

#endif
