#ifndef TUI_TABLE_GRAPH_RECORDED_H
#define TUI_TABLE_GRAPH_RECORDED_H

#include "core/model/recorded.h"
#include "tui/table/graph.h"

/* Each fills the part of n graphs that has no polls yet with the model's
 * recorded loads. The graphs then borrow `room`. */

void graph_recorded_host(struct graph *g, size_t n, struct recorded_loads *room,
    const struct model *m, uint32_t host);
void graph_recorded_vm(struct graph *g, size_t n, struct recorded_loads *room,
    const struct model *m, uint32_t vm);
/* With the sum of its hosts. */
void graph_recorded_cluster(struct graph *g, size_t n,
    struct recorded_loads *room, const struct model *m, uint32_t cluster);

#endif
