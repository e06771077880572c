#ifndef TUI_TIMELINES_H
#define TUI_TIMELINES_H

#include "core/monitor/timeline.h"
#include "tui/session/wiring.h"

/* Reads timelines from the history, or from the demo's past. */

/* Gets each one in order, also one with an error, and borrows it. */
struct timeline_sink {
	void (*put)(void *arg, const struct timeline *t);
	void *arg;
};

/* It blocks. */
void timelines_read(const struct conf *conf, const struct timeline_want *v,
    size_t n, const struct timeline_sink *to);

/* The same beside the loop. Zero it to begin. */
struct timelines {
	struct beside *child;
	struct timeline_sink sink;
};

/* Gives up what is still being read. */
void timelines_start(struct timelines *r, struct wiring *w,
    const struct timeline_want *v, size_t n, const struct timeline_sink *to);
void timelines_stop(struct timelines *r);

#endif
