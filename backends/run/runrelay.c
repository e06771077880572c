/* Runs that talk with another one: each is a run of its own for runremote.c,
 * with its record on its host, and a relay is between their pipes. To whoever
 * wants such a run it is one: the other's output is its output, and its end is
 * told when the other's last words are there, too.
 *
 * Both are begun at once. When one of them is refused, the other one is ended
 * before it has been joined to anything, so nothing has gone anywhere. */
#include "backends/run/runrelay.h"

#include <stdio.h>
#include <string.h>

#include "backends/run/relay.h"
#include "backends/observe/remote.h"
#include "core/base/mem.h"
#include "core/commands/request.h"

enum { LAST_WORDS_MS = 3000 };

enum side_state { SIDE_WAITS, SIDE_RUNS, SIDE_OVER };

struct side {
	char id[RUN_ID_MAX + 1];
	uint32_t host;
	enum side_state state;
};

/* v[0] is the run that was asked for. */
struct pair {
	struct pair *next;
	struct side v[2];
	struct relay *relay;
	bool joined;           /* there was a relay */
	char *why;             /* what is wrong, still to be told */
	bool ended;            /* so is the end of v[0]: */
	int status;
	struct mono tell_at;
};

struct runrelay {
	struct runner base;
	struct runner *inner;
	struct backend *remote;
	const struct conf *conf;
	struct runscript_places at;
	struct run_sink sink;
	struct pair *first;
	struct mono now;       /* of the last call */
};

static struct runrelay *
self(struct runner *r)
{
	return (struct runrelay *)(void *)r;
}

static void
free_pair(struct pair *p)
{
	relay_free(p->relay);
	x_free(p->why);
	x_free(p);
}

static struct pair *
find(struct runrelay *r, uint32_t host, const char *id, int *side)
{
	for (struct pair *p = r->first; p != NULL; p = p->next)
		for (*side = 0; *side < 2; ++*side)
			if (p->v[*side].host == host &&
			    strcmp(p->v[*side].id, id) == 0)
				return p;
	return NULL;
}

/* --- News ----------------------------------------------------------------------- */

static void
say(struct runrelay *r, const struct pair *p, const char *text, size_t n)
{
	const struct run_news news = { .what = RUN_OUTPUT, .id = p->v[0].id,
		.host = p->v[0].host, .status = -1, .text = text, .n = n };

	if (p->v[0].state == SIDE_RUNS)
		r->sink.news(r->sink.arg, &news);
}

/* The first reason is the cause of all others. */
static void
note(struct pair *p, const char *why)
{
	if (p->why == NULL && why != NULL)
		p->why = x_asprintf("%s\n", why);
}

static void
stop(struct runrelay *r, struct side *s)
{
	if (s->state != SIDE_OVER)
		r->inner->ops->cancel(r->inner, s->host, s->id);
}

/* Of the one that nobody else knows. */
static void
other_news(struct runrelay *r, struct pair *p, const struct run_news *n)
{
	struct side *s = &p->v[1];

	switch (n->what) {
	case RUN_STARTED:
		s->state = SIDE_RUNS;
		break;
	case RUN_OUTPUT:
		say(r, p, n->text, n->n);
		break;
	case RUN_ENDED:
		s->state = SIDE_OVER;
		r->inner->ops->forget(r->inner, s->host, s->id);
		break;
	case RUN_GUARDED:
	case RUN_ABSENT:
	case RUN_GONE:
	case RUN_UNHEARD:
		s->state = SIDE_OVER;
		if (!p->joined) /* else the relay knows better */
			note(p, n->why);
		break;
	}
	if (s->state == SIDE_OVER && !p->joined)
		stop(r, &p->v[0]);
}

/* Whether whoever asked for it is to hear of it now. */
static bool
own_news(struct runrelay *r, struct pair *p, struct run_news *n)
{
	struct side *s = &p->v[0];

	if (n->what == RUN_OUTPUT)
		return true;
	if (n->what == RUN_STARTED) {
		s->state = SIDE_RUNS;
		if (p->v[1].state == SIDE_OVER && !p->joined)
			stop(r, s);
		return true;
	}
	if (n->what == RUN_ENDED) {
		p->ended = true;
		p->status = n->status;
		p->tell_at = mono_add_ms(r->now, LAST_WORDS_MS);
		return false;
	}
	s->state = SIDE_OVER;
	if (n->what == RUN_GUARDED && p->why != NULL)
		n->why = p->why;
	if (!p->joined)
		stop(r, &p->v[1]);
	return true;
}

static void
on_news(void *arg, const struct run_news *n)
{
	struct runrelay *r = arg;
	int side;
	struct pair *p = find(r, n->host, n->id, &side);
	struct run_news told = *n;

	if (p != NULL && side == 1)
		other_news(r, p, n);
	else if (p == NULL || own_news(r, p, &told))
		r->sink.news(r->sink.arg, &told);
}

/* --- Turns ---------------------------------------------------------------------- */

static void
join(struct runrelay *r, struct pair *p)
{
	const struct relay_end ends[2] = {
		{ p->v[0].host, p->v[0].id }, { p->v[1].host, p->v[1].id },
	};

	p->joined = true;
	p->relay = relay_new(r->remote, r->conf, &r->at, ends, r->now);
}

static void
turn_relay(struct runrelay *r, struct pair *p, struct mono *deadline)
{
	if (relay_tick(p->relay, r->now, deadline))
		return;
	note(p, relay_why(p->relay));
	relay_free(p->relay);
	p->relay = NULL;
}

static void
tell_end(struct runrelay *r, struct pair *p)
{
	const struct run_news n = { .what = RUN_ENDED, .id = p->v[0].id,
		.host = p->v[0].host, .status = p->status };

	p->ended = false;
	p->v[0].state = SIDE_OVER;
	r->sink.news(r->sink.arg, &n);
}

/* false: both are over, and all is said. */
static bool
turn(struct runrelay *r, struct pair *p, struct mono *deadline)
{
	if (!p->joined && p->v[0].state == SIDE_RUNS &&
	    p->v[1].state == SIDE_RUNS && !p->ended)
		join(r, p);
	if (p->relay != NULL)
		turn_relay(r, p, deadline);
	if (p->why != NULL && p->why[0] != '\0' &&
	    p->v[0].state == SIDE_RUNS) {
		say(r, p, p->why, strlen(p->why));
		p->why[0] = '\0';
	}
	if (p->ended && (p->v[1].state == SIDE_OVER ||
	    mono_reached(p->tell_at, r->now)))
		tell_end(r, p);
	else if (p->ended)
		mono_lower(deadline, p->tell_at);
	return p->relay != NULL || p->v[0].state != SIDE_OVER ||
	    p->v[1].state != SIDE_OVER;
}

static void
runrelay_tick(struct runner *base, struct mono now, struct mono *deadline)
{
	struct runrelay *r = self(base);

	r->now = now;
	r->inner->ops->tick(r->inner, now, deadline);
	for (struct pair **at = &r->first; *at != NULL;) {
		struct pair *p = *at;

		if (turn(r, p, deadline)) {
			at = &p->next;
			continue;
		}
		*at = p->next;
		free_pair(p);
	}
}

/* --- Asked for -------------------------------------------------------------------- */

static int
start_pair(struct runrelay *r, const struct run *run, struct mono now)
{
	struct run there = { .host = run->to, .argv = run->there,
		.domid = REQUEST_NO_DOMID };
	struct pair *p = x_calloc(1, sizeof *p);

	p->v[0].host = run->host;
	p->v[1].host = run->to;
	if (remote_connection(r->remote, run->host) == 0 ||
	    remote_connection(r->remote, run->to) == 0)
		goto fail;
	if (snprintf(p->v[0].id, sizeof p->v[0].id, "%s", run->id) >=
	    (int)sizeof p->v[0].id || snprintf(p->v[1].id, sizeof p->v[1].id,
	    "%s-there", run->id) >= (int)sizeof p->v[1].id)
		goto fail;
	there.id = p->v[1].id;
	if (r->inner->ops->start(r->inner, &there, now) != 0)
		goto fail;
	/* Its news find it, whatever becomes of the other one. */
	p->next = r->first;
	r->first = p;
	if (r->inner->ops->start(r->inner, run, now) == 0)
		return 0;
	stop(r, &p->v[1]);
	p->v[0].state = SIDE_OVER;
	return -1;
fail:
	x_free(p);
	return -1;
}

static int
runrelay_start(struct runner *base, const struct run *run, struct mono now)
{
	struct runrelay *r = self(base);

	r->now = now;
	return run->there != NULL ? start_pair(r, run, now) :
	    r->inner->ops->start(r->inner, run, now);
}

static int
runrelay_attach(struct runner *base, uint32_t host, const char *id,
    const char *boot_id, struct mono now)
{
	struct runrelay *r = self(base);

	r->now = now;
	return r->inner->ops->attach(r->inner, host, id, boot_id, now);
}

static int
runrelay_cancel(struct runner *base, uint32_t host, const char *id)
{
	struct runrelay *r = self(base);

	return r->inner->ops->cancel(r->inner, host, id);
}

static void
runrelay_forget(struct runner *base, uint32_t host, const char *id)
{
	struct runrelay *r = self(base);

	r->inner->ops->forget(r->inner, host, id);
}

static bool
runrelay_busy(struct runner *base)
{
	struct runrelay *r = self(base);

	return r->inner->ops->busy(r->inner);
}

static void
runrelay_free(struct runner *base)
{
	struct runrelay *r = self(base);

	while (r->first != NULL) {
		struct pair *p = r->first;

		r->first = p->next;
		free_pair(p);
	}
	r->inner->ops->free(r->inner);
	x_free(r);
}

static const struct runner_ops runrelay_ops = {
	.name = "remote",
	.start = runrelay_start,
	.attach = runrelay_attach,
	.cancel = runrelay_cancel,
	.forget = runrelay_forget,
	.tick = runrelay_tick,
	.busy = runrelay_busy,
	.free = runrelay_free,
};

struct runner *
runrelay_new_at(struct backend *remote, const struct conf *conf,
    const struct run_sink *sink, const struct runscript_places *at)
{
	struct runrelay *r = x_calloc(1, sizeof *r);
	const struct run_sink own = { on_news, r };

	r->base.ops = &runrelay_ops;
	r->remote = remote;
	r->conf = conf;
	r->sink = *sink;
	r->at = *at;
	r->inner = runremote_new_at(remote, conf, &own, at);
	return &r->base;
}

struct runner *
runrelay_new(struct backend *remote, const struct conf *conf,
    const struct run_sink *sink)
{
	return runrelay_new_at(remote, conf, sink, &runscript_places);
}
