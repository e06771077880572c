#ifndef TUI_VIEWS_FORECAST_H
#define TUI_VIEWS_FORECAST_H

#include "core/base/mono.h"
#include "core/planner/replan.h"
#include "tui/term/canvas.h"

/* The screen that shows the failover plan of each host, before any has failed.
 * Its head has the hosts and the survivors' memory, and its list the VMs of the
 * chosen host. */

/* What follows if one host fails. */
struct forecast_case {
	bool is_ready; /* r is its plan */
	struct replan r;
	char error[512]; /* why there is none; or "" */
	struct mono due;
};

struct forecast {
	uint32_t host;   /* the chosen one, whose VMs the list has */
	uint32_t solved; /* the one that ui.planning is or was last about */
	struct forecast_case *cases; /* by host, once the screen has opened */
	size_t ncases;
	struct mono asked;
	int head_h;
	bool shows_all; /* each host has a box, and so needs its plan */
};

struct frame;

/* --- view_forecast.c --- */

/* What Enter does for a VM. */
struct forecast_remedy {
	enum forecast_way {
		FORECAST_DETAILS, /* it needs no remedy */
		FORECAST_RULES,
		FORECAST_COMMAND,
		FORECAST_BY_HAND,
	} way;
	char command[1200];
};

/* That host's plan, or NULL while there is none to show. */
const struct replan *forecast_plan_of(const struct frame *f, uint32_t host);
/* The chosen host's. */
const struct replan *forecast_plan(const struct frame *f);
/* The sentence in place of a plan that is missing. */
const char *forecast_why_none(const struct frame *f, uint32_t host);
/* A line for each kind of result, with its VMs, and one for the lost writes. */
void forecast_draw_results(struct canvas *c, struct rect r,
    const struct replan *plan, const struct model *m);
void forecast_remedy(struct forecast_remedy *out, const struct frame *f,
    uint32_t vm);
/* "2 VMs restart, 1 stays down". Returns whether any stays down. */
bool forecast_summary(char *out, size_t size, const struct replan *r);
/* Whether VMs would restart, but guard would not fail that host over. */
bool forecast_is_manual(const struct replan *r, const struct model *m);

/* --- forecast_head.c --- */

/* Whether the screen offers that host. */
bool forecast_has_host(const struct model *m, uint32_t host);
/* Whether VMs would stay down or wait after its failure. */
bool forecast_is_troubled(const struct frame *f, uint32_t host);
/* The lines that the head takes of a screen of that size. */
int forecast_head_height(const struct frame *f, int w, int h);
/* Whether such a screen has a box for each host. */
bool forecast_head_shows_all(const struct frame *f, int w, int h);
void forecast_head_draw(struct canvas *c, struct rect r, const struct frame *f);
/* The host in that cell of the head, on a screen of h lines; or MODEL_NONE. */
uint32_t
forecast_host_at(const struct frame *f, struct rect r, int h, int x, int y);

#endif
