/* When the screen is drawn: only when something changed, the terminal has taken the
 * frame before, and that is old enough, so that nothing ever queues between a key and
 * its answer. */
#include "tui/console/console_int.h"

enum {
	KEY_FRAME_MS = 5,    /* least time between frames after keys */
	MODEL_FRAME_MS = 250, /* and when only figures changed; */
	GUEST_FRAME_MS = 30, /* and when a guest's screen changed */
	FRAME_SHARE = 20,    /* at most one part in so many of the time */
	BUSY_MS = 30,        /* a slow terminal is looked at again */
};

/* The second that the header's clock shows. */
static int64_t
second_of(const struct console *c, int64_t wall_ms)
{
	const struct ui_time *t = &c->app.ui.time;

	return (t->mode == TIME_NOW ? wall_ms : t->wall_ms) / 1000;
}

/* Least time since the last frame. */
static int64_t
rest_ms(const struct console *c, bool guest)
{
	int64_t ms = guest ? GUEST_FRAME_MS : MODEL_FRAME_MS;

	if (c->dirty)
		return KEY_FRAME_MS;
	if (!guest && ms < c->frame_cost_ms * FRAME_SHARE)
		ms = c->frame_cost_ms * FRAME_SHARE;
	return ms < term_rest_ms(c->term) ? term_rest_ms(c->term) : ms;
}

/* What the operator was told is over, or jobs have gone on. */
static bool
has_news(const struct console *c, struct mono now)
{
	const struct app *a = &c->app;

	return (a->ui.msg[0] != '\0' && mono_reached(a->ui.msg_until, now)) ||
	    (a->jobs != NULL && jobs_generation(a->jobs) != c->shown_jobs);
}

static bool
has_figures(const struct console *c, struct mono now, int64_t wall_ms)
{
	if (c->app.ui.reader)
		return reader_due(&c->app, now);
	return term_owes(c->term) || second_of(c, wall_ms) != c->shown_second ||
	    c->travel.changes != c->shown_changes ||
	    model_generation(c->app.model) != c->shown_generation;
}

bool
console_due(struct console *c, struct mono now, int64_t wall_ms,
    struct mono *when)
{
	bool guest = vmcon_changes(&c->app.vmcon) != c->shown_guest;
	struct mono from = mono_add_ms(c->last_frame, rest_ms(c, guest));

	if (guide_holds_screen(&c->guide, &c->app, now)) {
		mono_lower(when, mono_add_ms(now, BUSY_MS));
		return false;
	}
	c->dirty |= has_news(c, now);
	if (!c->dirty && !guest && !has_figures(c, now, wall_ms))
		return false;
	if (mono_reached(from, now) && !term_busy(c->term, now))
		return true;
	mono_lower(when, mono_reached(from, now) ? mono_add_ms(now, BUSY_MS) :
	    from);
	return false;
}

void
console_show(struct console *c, struct mono now, int64_t wall_ms)
{
	guide_follow(&c->guide, &c->app);
	app_tick(&c->app, now, wall_ms);
	app_draw(&c->app, &c->canvas);
	reader_shown(&c->app);
	/* On a slow line, only the answer to a key may put changed rows off. */
	term_show(c->term, &c->canvas, mono_before(c->last_frame, c->last_key),
	    now);
	c->frame_cost_ms = mono_diff_ms(loop_now(), now);
	c->dirty = false;
	c->shown_guest = vmcon_changes(&c->app.vmcon);
	c->last_frame = now;
	c->shown_second = second_of(c, wall_ms);
	c->shown_changes = c->travel.changes;
	c->shown_generation = model_generation(c->app.model);
	if (c->app.jobs != NULL)
		c->shown_jobs = jobs_generation(c->app.jobs);
}
