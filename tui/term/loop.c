/* The poll loop: one thread, one poll(2) for the terminal and every backend.
 * Nothing in a turn may block; what must, lives in a child process. */
#include "tui/term/loop.h"

#include <limits.h>

#include "backends/os/clock.h"

/* Only a loop with a speed adds to it. The wall clock is shared with other
 * processes through the journal, so it never skips. */
static int64_t skipped_ns;
static int64_t wall_shift_ms;

/* Figures grow old while a laptop sleeps, too: where there is a clock that goes
 * on then, it is taken. */
struct mono
loop_now(void)
{
	return (struct mono){ clock_since_boot().ns + skipped_ns };
}

int64_t
loop_wall_ms(void)
{
	return clock_wall_ms() + wall_shift_ms;
}

void
loop_set_demo_clock(void)
{
	int64_t seconds = clock_demo_s();

	if (seconds > 0)
		wall_shift_ms += seconds * 1000 - loop_wall_ms();
}

void
loop_free(struct loop *l)
{
	pollset_free(&l->ps);
}

static int
timeout_ms(struct mono deadline, struct mono now)
{
	int64_t ns = deadline.ns - now.ns;

	if (deadline.ns == INT64_MAX)
		return -1;
	if (ns <= 0)
		return 0;
	/* Rounded up: waking a moment early would spin. */
	return ns / 1000000 >= INT_MAX ? INT_MAX : (int)((ns + 999999) / 1000000);
}

void
loop_poll(struct pollset *ps, struct mono now, struct mono deadline)
{
	if (poll(ps->v, (nfds_t)ps->n, timeout_ms(deadline, now)) >= 0)
		return;
	for (size_t i = 0; i < ps->n; i++)
		ps->v[i].revents = 0;
}

/* Waits for a part of the time, and skips the rest if nothing happened. */
static void
poll_faster(struct loop *l, struct mono now, struct mono deadline)
{
	int ms = timeout_ms(deadline, now);

	if (poll(l->ps.v, (nfds_t)l->ps.n, ms < 0 ? ms : ms / l->speed) != 0)
		return;
	now = loop_now();
	if (mono_before(now, deadline))
		skipped_ns += deadline.ns - now.ns;
}

/* A turn costs as much for one descriptor that is ready as for ten. The caller's
 * own is the first one. */
static void
poll_after_rest(struct loop *l, struct mono now, struct mono deadline)
{
	struct mono end = mono_add_ms(now, l->rest_ms);

	mono_lower(&end, deadline);
	if (poll(l->ps.v, (nfds_t)l->ps.n, 0) > 0 ||
	    poll(l->ps.v, 1, timeout_ms(end, now)) > 0)
		return;
	loop_poll(&l->ps, loop_now(), deadline);
}

short
loop_turn(struct loop *l, int fd, short events, struct mono deadline)
{
	struct mono now = loop_now();
	short revents = 0;
	int64_t wall;

	pollset_clear(&l->ps);
	if (fd >= 0)
		pollset_add(&l->ps, fd, events);
	for (size_t i = 0; i < l->nbackends; i++)
		l->backends[i]->ops->prepoll(l->backends[i], &l->ps, now,
		    &deadline);
	if (l->speed > 1 && !l->ps.real_time)
		poll_faster(l, now, deadline);
	else if (l->rest_ms > 0 && fd >= 0)
		poll_after_rest(l, now, deadline);
	else
		loop_poll(&l->ps, now, deadline);
	if (fd >= 0)
		revents = l->ps.v[0].revents;
	now = loop_now();
	wall = loop_wall_ms();
	for (size_t i = 0; i < l->nbackends; i++)
		l->backends[i]->ops->postpoll(l->backends[i], &l->ps, now, wall);
	return revents;
}
