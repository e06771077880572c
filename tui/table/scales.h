#ifndef TUI_SCALES_H
#define TUI_SCALES_H

#include "tui/table/graph.h"

/* Gives a host's graphs of network and disk the scale that suits all live
 * hosts. */
void scales_share(struct graph g[GRAPHS], const struct model *m);

#endif
