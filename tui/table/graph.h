#ifndef TUI_GRAPH_H
#define TUI_GRAPH_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "core/model/history.h"
#include "core/model/model.h"
#include "core/model/moments.h"
#include "core/base/mono.h"
#include "tui/widgets/doc.h"
#include "tui/term/text.h"

/* Graphs of histories, each in a frame. */

struct graph {
	const char *label;
	const struct history *h;
	int64_t now;    /* the figure of this moment; -1: unknown */
	int64_t full;   /* the top of its scale; 0: by its values */
	/* A value in words. */
	void (*words)(char out[TEXT_MAX], int64_t v);
	enum style style; /* STYLE_STALE: it has no value for now */
	int64_t capacity; /* near this it warns; 0: never */
	int64_t failure_age_ms; /* of a host's failure, which is marked; or 0 */
	int recorded;   /* how many of its oldest values are guard's */
};

/* The figures that hosts and VMs have a history of. */
enum { GRAPH_CPU, GRAPH_NETWORK, GRAPH_DISK, GRAPH_MEMORY, GRAPHS };

/* Each returns how many. A VM that does not run has none,
 * and its memory has one only if it varies. */
size_t graph_of_host(struct graph g[GRAPHS], const struct host *h);
size_t graph_of_vm(struct graph g[GRAPHS], const struct vm *vm);

/* when: of the values, from the newest back; now: of the right edge. */
void graph_draw(struct canvas *c, struct rect r, const struct graph *g,
    const struct moments *when, struct mono now);
/* Fills r with as many of them as it has room for. */
void graph_grid(struct canvas *c, struct rect r, const struct graph *g, size_t n,
    const struct moments *when, struct mono now);
void graph_put(struct doc *d, const struct graph *g, size_t n,
    const struct moments *when, struct mono now);

/* -1: nothing is known. */
int64_t graph_highest(const struct history *h);

/* graph.words for MiB; text_percent and text_rate serve for the others. */
void graph_mib(char out[TEXT_MAX], int64_t mib);

#endif
