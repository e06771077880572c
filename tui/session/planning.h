#ifndef TUI_PLANNING_H
#define TUI_PLANNING_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "core/planner/replan.h"

/* A reorganisation while it is looked at, changed and agreed to. */

enum planning_state {
	PLANNING_NONE,
	PLANNING_WAITS,  /* it is being worked out */
	PLANNING_FORECASTS, /* likewise, but only for the forecast */
	PLANNING_READY,
	PLANNING_FAILED, /* why is in error */
};

/* One that left for a maintenance, and does not come back at its end. */
struct planning_stay {
	uint32_t vm; /* of the model */
	char why[300];
};

struct planning {
	enum planning_state state;
	struct replan r;
	size_t row;       /* selected line, */
	uint32_t vm;      /* which is about that one of the model's */
	int top;
	bool asked;       /* hosts were asked what the steps depend on, */
	bool heard;       /* and what they have against them is known */
	uint32_t *down;   /* the model's hosts that --confirm-down names */
	size_t ndown;
	char *reason;     /* for a maintenance; or NULL */
	bool dry;         /* it is only to be shown */
	bool wants_run;   /* as soon as they have answered */
	uint32_t ahead[16]; /* keys that wait until it is computed */
	size_t nahead;
	bool yes;         /* it was said beforehand that it is wanted; */
	bool cold;        /* even when VMs are shut down for it */
	unsigned allowed; /* as struct order has it */
	/* What has changed since, so that it cannot be carried out; "":
	 * nothing. As of that model, looked at then. */
	char changed[200];
	uint64_t generation;
	struct mono looked;
	struct planning_stay *stays;
	size_t nstays;
	char error[512];
};

/* A line that can be selected: a step, a VM that is left, one that the operator has
 * left out, one that stays for somebody wanted that. */
enum planning_kind { PLANNING_MOVE, PLANNING_LEFT, PLANNING_OUT, PLANNING_STAY };

struct planning_line {
	enum planning_kind kind;
	const struct move *move;
	const struct left *left;
	const struct planning_stay *stay;
	uint32_t vm; /* of the model */
};

void planning_close(struct planning *p);

bool planning_is_confirmed(const struct planning *p, uint32_t host);
/* A host of the goal that answers; or NULL. */
const struct host *planning_live_host(const struct planning *p,
    const struct model *m);

size_t planning_count(const struct planning *p);
struct planning_line planning_line(const struct planning *p, size_t i);
/* Where the selected VM is now; else where it was. */
size_t planning_row(const struct planning *p);

#endif
