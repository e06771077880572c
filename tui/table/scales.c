/* Common scales for graphs side by side, so that the higher one is the busier.
 */
#include "tui/table/scales.h"

static void
raise_top(struct graph *g, const struct history *h)
{
	int64_t max = graph_highest(h);

	while (g->full < max)
		g->full *= 2;
}

void
scales_share(struct graph g[GRAPHS], const struct model *m)
{
	g[GRAPH_NETWORK].full = g[GRAPH_DISK].full = 1024;
	FOR_EACH_HOST (h, m) {
		if (h->health != HOST_LIVE)
			continue;
		raise_top(&g[GRAPH_NETWORK], &h->net);
		raise_top(&g[GRAPH_DISK], &h->disk);
	}
}
