#ifndef TUI_POOLREAD_H
#define TUI_POOLREAD_H

#include "tui/console/app.h"
#include "tui/session/work.h"

/* Zeroed at first. */
struct poolread {
	struct mono due;
	bool listing;
	uint64_t serial; /* of the inventory when the listing began */
};

void poolread_turn(struct poolread *p, const struct app *a, struct work *w);

#endif
