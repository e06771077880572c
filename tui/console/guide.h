#ifndef TUI_GUIDE_H
#define TUI_GUIDE_H

#include "tui/console/app.h"

/* The line that leads a newcomer through the demo's pair. */

enum guide_stage {
	GUIDE_NONE,
	GUIDE_PLUG,
	GUIDE_FAILOVER,
	GUIDE_REPAIR,
	GUIDE_FAILBACK,
	GUIDE_FAREWELL,
	GUIDE_SLOW, /* a noisy neighbour has begun meanwhile */
};

struct guide {
	enum guide_stage stage;
	uint32_t host;     /* that fails */
	struct mono since; /* of the stage */
};

/* After the fault in a->fx, which the model shows only seconds later. */
void guide_fault(struct guide *g, const struct app *a);
/* Whether the first frame should wait a moment, for guard to arm HA. */
bool
guide_holds_screen(const struct guide *g, const struct app *a, struct mono now);
/* Goes on to the next stage once this one is done, and sets ui.guide. */
void guide_follow(struct guide *g, struct app *a);

#endif
