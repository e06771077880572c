#ifndef TUI_WALL_INT_H
#define TUI_WALL_INT_H

#include "core/alarms/incident.h"
#include "tui/wall/wall.h"

/* What the wall's own files share; nobody else includes this. */

/* Of a host, a cluster or everything. */
struct wall_sum {
	uint32_t hosts, live;
	uint32_t resting;        /* silent, and meant to be */
	uint32_t vms, running, unsure;
	uint32_t crashed;        /* of which nobody knows */
	int64_t cpu_pm, cpus;    /* of live hosts; per mille of one pCPU */
	int64_t used_kb, mem_kb;
};

/* A host as it is shown. */
struct wall_host {
	const struct host *host;
	struct wall_sum sum;
	const struct alarm *alarm; /* the worst about it or its VMs, or NULL */
	const struct vm **vms;     /* with domains here, in no order */
	size_t nvms;
	const struct incident *incident; /* its failure, or NULL */
	bool dead;                 /* out of reach, and not meant to be */
	bool calm;                 /* somebody knows, or wants it so */
	int rank;                  /* how bad it is; 0: well */
};

/* The tiles of one page. */
struct wall_grid {
	enum wall_size { WALL_SMALL, WALL_MEDIUM, WALL_LARGE, WALL_HUGE } size;
	int columns, rows, w, h; /* of tiles; and cells of one, its gap too */
	size_t pinned;           /* of the hosts, on every page */
	size_t pages;
};

/* Everything that a frame needs, worked out from the model. */
struct wall_view {
	struct wall_host *hosts; /* the worst first */
	size_t nhosts;
	struct wall_sum *clusters, all;
	const struct vm **vms;       /* by host; on several: several times */
	size_t nclusters;
	const struct alarm **alarms; /* that go on, the loud ones first */
	size_t nalarms, nloud;
	unsigned unprotected;        /* VMs; 0 without the journal */
	struct mono newest;          /* when any host last said something */
	bool any;                    /* one ever did */
};

void wall_look(struct wall_view *v, const struct wall *w);
void wall_view_free(struct wall_view *v);

/* Where everything is. */
struct wall_layout {
	struct rect header, headline, clusters, tiles, news, footer;
};

void wall_lay_out(struct wall_layout *l, const struct wall *w);
struct wall_grid wall_grid(struct rect area, size_t nhosts, size_t nbad);

/* All that is to be live is. */
static inline bool
wall_is_whole(const struct wall_sum *s)
{
	return s->live + s->resting == s->hosts;
}

/* Whether somebody knows of the worst about a host (vm MODEL_NONE) or VM. */
bool wall_is_known(const struct wall *w, uint32_t host, uint32_t vm);
/* Who knows of an alarm that is not loud: "known to anna". */
enum { WALL_KNOWN = 100 };
void wall_known(char out[WALL_KNOWN], const struct alarm *x);

void wall_header(struct canvas *c, struct rect r, const struct wall *w,
    const struct wall_view *v);
void wall_headline(struct canvas *c, struct rect r, const struct wall *w,
    const struct wall_view *v);

/* The glyph that moves with the seconds; and the time of day behind it. */
enum { WALL_CLOCK = 32 };
char wall_beat(const struct wall *w);
void wall_clock(char out[WALL_CLOCK], const struct wall *w);
/* "hosts 3/4  VMs 6+3?  CPU 32.8%  Mem 69G/112G" */
void wall_totals(char *out, size_t size, const struct wall_sum *s);

void wall_tile(struct canvas *c, struct rect r, const struct wall *w,
    const struct wall_host *h);
/* As many of its VMs as there is room for; returns the lines used. */
int wall_vms(struct canvas *c, struct rect r, const struct wall *w,
    const struct wall_host *h);
/* As many as fill r. */
void wall_graphs(struct canvas *c, struct rect r, const struct wall *w,
    const struct host *h);
/* The busiest VMs of all hosts, on the first line of r. */
void wall_busiest(struct canvas *c, struct rect r, const struct wall *w);

#endif
