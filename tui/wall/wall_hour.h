#ifndef TUI_WALL_HOUR_H
#define TUI_WALL_HOUR_H

#include "tui/session/timelines.h"
#include "tui/wall/wall.h"

/* Keeps wall->hours current, from guard's history. Set the first two members,
 * and zero the rest. */
struct wall_hour {
	struct wall *wall;
	struct wiring *wiring;

	struct timelines reader;
	struct mono due;
};

void wall_hour_turn(struct wall_hour *h, struct mono now, int64_t wall_ms);
void wall_hour_close(struct wall_hour *h);

#endif
