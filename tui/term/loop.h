#ifndef TUI_LOOP_H
#define TUI_LOOP_H

#include <stddef.h>
#include <stdint.h>

#include "core/model/backend.h"
#include "core/base/mono.h"
#include "core/base/pollset.h"

/* The one poll loop, shared by the console and the verbs. The loop does not
 * own the backends. */
struct loop {
	struct backend **backends;
	size_t nbackends;
	struct pollset ps;
	int rest_ms; /* see loop_turn */
	int speed; /* above 1: idle time passes that much faster for loop_now */
};

void loop_free(struct loop *l);

/* One turn: asks every backend what it waits for, polls until something comes
 * or the deadline is there, lets every backend handle it. fd (-1: none) is
 * polled as well for the events given; returns its revents. A signal ends the
 * turn early. With rest_ms and nothing to do, only fd ends the first so many
 * ms of the wait, so that one turn serves all that came meanwhile. */
short loop_turn(struct loop *l, int fd, short events, struct mono deadline);

/* poll(2) until the deadline; after a signal nothing counts as ready. */
void loop_poll(struct pollset *ps, struct mono now, struct mono deadline);

/* Those of backends/os/clock.h, with what a simulation has skipped. */
struct mono loop_now(void);
int64_t loop_wall_ms(void);
/* For tests: the wall clock goes on from clock_demo_s. Only the demo may
 * call it, as it shares no journal. */
void loop_set_demo_clock(void);

#endif
