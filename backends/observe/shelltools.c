/* The two tools that run on beside the shells: xenstore-watch, whose every line
 * asks for a list at once, and xentop. The observer does without either, and
 * says so. */
#include <string.h>

#include "backends/observe/shellobs.h"
#include "backends/observe/shellpace.h"
#include "core/base/mem.h"

enum { TOP_MIN_S = 3 }; /* each block costs a slow dom0 half a second */

/* xenstore-watch prints the path that fired. */
static void
on_watch(void *arg, const char *p, size_t n)
{
	struct shellobs *o = arg;

	if (memchr(p, '\n', n) != NULL)
		o->list_again = true;
}

static void
on_top(void *arg, const char *p, size_t n)
{
	struct shellobs *o = arg;

	o->top_fresh = true;
	if (!o->top_garbage && xentop_feed(o->xentop, p, n) != 0)
		o->top_garbage = true;
}

/* When the last two blocks came; a new xentop starts from nothing. */
static void
note_block(struct shellobs *o)
{
	uint64_t blocks = xentop_blocks(o->xentop);

	if (blocks < o->top_blocks)
		o->top_block[0] = MONO_ZERO;
	if (blocks != 0 && blocks != o->top_blocks) {
		o->top_block[1] = o->top_block[0];
		o->top_block[0] = o->now;
	}
	o->top_blocks = blocks;
}

static void
tick_top(struct shellobs *o)
{
	char *text;

	if (o->top_garbage) {
		follow_stop(&o->top, "xentop prints invalid output", o->now);
		o->top_garbage = o->top_fresh = false;
	} else if (o->top.c != NULL && !o->top_fresh &&
	    mono_diff_ms(o->now, o->top_data) >
	    (SHELL_SLOW_S + o->top.seconds) * 1000) {
		follow_stop(&o->top, "xentop prints nothing", o->now);
	}
	if (o->top.c == NULL) {
		xentop_restart(o->xentop);
		o->top_data = o->now;
	}
	follow_tick(&o->top, o->now);
	if (o->top_fresh) {
		o->top_fresh = false;
		o->top_data = o->now;
	} else if (mono_diff_ms(o->now, o->top_data) >= SHELL_TOP_PAUSE_MS) {
		xentop_pause(o->xentop);
	}
	note_block(o);
	if (o->top.why == NULL) {
		shellobs_trouble(o, TROUBLE_TOP, NULL);
		return;
	}
	text = x_asprintf("%s: CPU metrics are coarse", o->top.why);
	shellobs_trouble(o, TROUBLE_TOP, text);
	x_free(text);
}

static void
tick_watch(struct shellobs *o)
{
	char *text;

	follow_tick(&o->watch, o->now);
	if (o->watch.why == NULL) {
		shellobs_trouble(o, TROUBLE_WATCH, NULL);
		return;
	}
	text = x_asprintf("%s: the list is polled every %.1f s",
	    o->watch.why, (double)SHELL_POLL_MS / 1000);
	shellobs_trouble(o, TROUBLE_WATCH, text);
	x_free(text);
}

void
shelltools_init(struct shellobs *o)
{
	int seconds = (o->refresh_ms + 500) / 1000;

	if (seconds < TOP_MIN_S)
		seconds = TOP_MIN_S;
	o->xentop = xentop_new();
	o->top_data = o->now;
	follow_init(&o->watch, o->t, SCRIPT_WATCH, o->host, 0, on_watch, o);
	follow_init(&o->top, o->t, SCRIPT_TOP, o->host, seconds, on_top, o);
}

/* Both wait for the shell: what keeps it from starting would keep them. A brief
 * visit needs xentop only for old guests and the counters that sysfs lacks, and
 * a calm one not even for those. */
static bool
wants_top(const struct shellobs *o)
{
	return o->ready && (!o->base.terms.brief || o->top.c != NULL ||
	    shellpace_needs_top(o) ||
	    (o->trouble[TROUBLE_SYSFS] != NULL && !o->emitted &&
	    o->base.terms.calm_ms == 0));
}

/* Most brief visits are over before a watch has paid for its channel. */
static bool
wants_watch(const struct shellobs *o)
{
	uint64_t lists = shellpace_rests(o) ? 6 : 2;

	return o->ready && (!o->base.terms.brief || o->watch.c != NULL ||
	    (o->seq > lists && mono_reached(o->first_by, o->now)));
}

void
shelltools_tick(struct shellobs *o)
{
	if (wants_top(o))
		tick_top(o);
	if (wants_watch(o))
		tick_watch(o);
}

void
shelltools_deadline(const struct shellobs *o, struct mono *deadline)
{
	if (wants_top(o))
		follow_deadline(&o->top, deadline);
	if (wants_watch(o))
		follow_deadline(&o->watch, deadline);
	if (xentop_waiting(o->xentop))
		mono_lower(deadline, mono_add_ms(o->top_data,
		    SHELL_TOP_PAUSE_MS));
}

void
shelltools_free(struct shellobs *o)
{
	follow_free(&o->watch);
	follow_free(&o->top);
	xentop_free(o->xentop);
}
