#ifndef TUI_ADMITTING_H
#define TUI_ADMITTING_H

#include "tui/console/app.h"
#include "tui/session/wiring.h"

/* Finds out beside the loop what an action takes from the cluster, for the box that
 * waits for it. Mostly that is known before anybody sees the box: so long keys wait, and
 * what is typed ahead meets what it is meant for. */

struct admitting {
	struct beside *beside; /* the wiring's, or NULL */
	const struct app *app;
	uint32_t look;         /* app.looks, the last that was begun */
	struct mono began;
	bool busy;
	struct admission found; /* verdict ADMISSION_OPEN: not yet */
};

void admitting_open(struct admitting *x, struct wiring *w,
    const struct app *a);

/* What was found out for the box, once; NULL: nothing is waited for, or still. */
const struct admission *admitting_take(struct admitting *x, struct mono now);

/* Each turn, after the keys: begins to look. Lowers *deadline. */
void admitting_turn(struct admitting *x, struct mono now,
    struct mono *deadline);

/* Whether keys and the screen wait. */
bool admitting_holds(const struct admitting *x, struct mono now);

#endif
