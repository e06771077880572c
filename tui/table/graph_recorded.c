/* Joins guard's recorded loads and the console's own polls into one graph. Each
 * poll pushes a recorded value out at the left. */
#include "tui/table/graph_recorded.h"

_Static_assert((int)GRAPH_NETWORK == RECORDED_NETWORK &&
	(int)GRAPH_DISK == RECORDED_DISK && (int)GRAPHS == RECORDED_LOADS,
    "a graph's index is that of its load");

static void
push_newest(struct history *to, const struct history *from, size_t n)
{
	while (n-- > 0) {
		int64_t v = history_get(from, n);

		history_push(to, v == HISTORY_GAP ? -1 : v);
	}
}

static void
extend(struct graph *g, size_t n, struct recorded_loads *room,
    const struct recorded_loads *past)
{
	for (size_t k = 0; k < n; k++) {
		size_t own = g[k].h->n, older = HISTORY_LEN - own;

		older = older < past->of[k].n ? older : past->of[k].n;
		if (older == 0)
			continue;
		/* It ends at the polls' place in the ring, so that the plot
		 * scrolls as theirs does. */
		room->of[k] = (struct history){
			.next = (uint16_t)((g[k].h->next + HISTORY_LEN - own -
					       older) %
			    HISTORY_LEN)
		};
		push_newest(&room->of[k], &past->of[k], older);
		push_newest(&room->of[k], g[k].h, own);
		g[k].h = &room->of[k];
		g[k].recorded = (int)older;
	}
}

void
graph_recorded_host(struct graph *g, size_t n, struct recorded_loads *room,
    const struct model *m, uint32_t host)
{
	const struct recorded *r = recorded_of(m);

	if (r != NULL)
		extend(g, n, room, &r->hosts[host]);
}

void
graph_recorded_vm(struct graph *g, size_t n, struct recorded_loads *room,
    const struct model *m, uint32_t vm)
{
	const struct recorded *r = recorded_of(m);

	if (r != NULL && r->vm == vm)
		extend(g, n, room, &r->of_vm);
}

/* -1 if no host has a value. CPU is a share, so it is weighted instead. */
static int64_t
sum_hosts(const struct recorded *r, const struct model *m, uint32_t cluster,
    size_t graph, size_t back)
{
	int64_t sum = 0, cpus = 0;

	FOR_EACH_HOST (h, m) {
		int64_t v = history_get(&r->hosts[h->id].of[graph], back);

		if (h->cluster != cluster || h->facts.cpus <= 0 ||
		    v == HISTORY_GAP)
			continue;
		sum += graph == GRAPH_CPU ? v * h->facts.cpus : v;
		cpus += h->facts.cpus;
	}
	return cpus == 0 ? -1 : graph == GRAPH_CPU ? sum / cpus : sum;
}

void
graph_recorded_cluster(struct graph *g, size_t n, struct recorded_loads *room,
    const struct model *m, uint32_t cluster)
{
	const struct recorded *r = recorded_of(m);
	struct recorded_loads sum = { 0 };

	if (r == NULL)
		return;
	for (size_t k = 0; k < GRAPHS; k++)
		for (size_t back = HISTORY_LEN; back-- > 0;) {
			int64_t v = sum_hosts(r, m, cluster, k, back);

			if (v >= 0 || sum.of[k].n > 0)
				history_push(&sum.of[k], v);
		}
	extend(g, n, room, &sum);
}
