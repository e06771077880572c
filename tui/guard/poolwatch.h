#ifndef TUI_POOLWATCH_H
#define TUI_POOLWATCH_H

#include "tui/session/timelines.h"
#include "tui/session/work.h"

/* Guard's look at the pools: it lists them for their statistics, and forecasts
 * when each will be full. Set the first three members, and zero the rest. */
struct poolwatch {
	struct session *s;
	struct work *work;
	const char *cluster; /* NULL: all */

	struct timelines reader; /* stop it at the end */
	struct mono due, advice_due;
	bool listing;
};

void poolwatch_turn(struct poolwatch *w);

#endif
