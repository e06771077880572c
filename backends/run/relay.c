/* See relay.h. A pipe in two pieces with the console in between.
 *
 * What one end says waits in the other one's queue; when that is long, the first
 * is held until it is short again, and so on back to whoever writes. When one end
 * is over, or its connection is, the other one gets all that it still said and
 * then the end of its input; if it has more to say, nobody takes it any more. That
 * is what a process knows from any pipe. */
#define _GNU_SOURCE /* memmem */
#include "backends/run/relay.h"

#include <stdio.h>
#include <string.h>

#include "backends/observe/remote.h"
#include "backends/run/runnews.h"
#include "backends/os/transport.h"
#include "core/base/buf.h"
#include "core/base/mem.h"
#include "core/base/utf8.h"

enum {
	/* With what one turn brings it stays below what a channel takes. */
	QUEUE_MAX = 128 * 1024,
	HEAD_MAX = 4096, /* a login script's words, and ours */
	LINE = 128,      /* bytes, so that a shell gets on */
	CONNECT_MS = 50000, /* the runs wait for a minute */
	AGAIN_MS = 500,
};

struct end {
	struct relay *relay;
	enum runjoin_input input;
	uint32_t host;
	char *id;            /* of its run */
	struct transport *t;
	struct channel *c;   /* NULL: not yet, or not any more */
	char token[RUNNEWS_TOKEN];
	struct buf head;     /* until it is joined */
	bool up, joined, held, eof;
	bool vain;           /* said something that nobody takes */
	bool over;
	size_t waits;        /* for its input */
	size_t said;         /* in this turn */
};

struct relay {
	struct backend *remote;
	const struct conf *conf;
	const struct runscript_places *at;
	struct end end[2];
	struct mono beat;
	struct mono end_at;  /* when both must be there */
	bool begun;
	char *why;
};

static struct end *
other(const struct end *e)
{
	return &e->relay->end[e == &e->relay->end[0]];
}

static void
complain(struct end *e, const char *why)
{
	struct relay *r = e->relay;

	if (r->why == NULL)
		r->why = x_asprintf("%s: %s", r->conf->hosts[e->host].name,
		    why);
}

static void
end_input(struct end *e)
{
	if (e->c != NULL && !e->eof)
		e->t->ops->write(e->c, NULL, 0);
	e->eof = true;
}

static void
over(struct end *e)
{
	e->c = NULL;
	e->over = true;
	end_input(other(e));
}

static void
give_up(struct end *e)
{
	if (e->c != NULL)
		e->t->ops->channel_close(e->c);
	over(e);
}

/* --- What one says to the other --------------------------------------------- */

static int
write_lines(struct end *e, const char *p, size_t n)
{
	char line[4 * LINE + 1];
	size_t len;

	for (; n > 0; p += len, n -= len) {
		len = n < LINE ? n : LINE;
		for (size_t i = 0; i < len; i++)
			snprintf(line + 4 * i, 5, "\\%03o",
			    (unsigned)(unsigned char)p[i]);
		line[4 * len] = '\n';
		if (e->t->ops->write(e->c, line, 4 * len + 1) != 0)
			return -1;
	}
	return 0;
}

static void
pass(struct end *to, const char *p, size_t n)
{
	if (n == 0)
		return;
	if (to->c == NULL) {
		other(to)->vain = true;
		return;
	}
	if ((to->input == RUNJOIN_LINES ? write_lines(to, p, n) :
	    to->t->ops->write(to->c, p, n)) == 0)
		return;
	complain(to, "it no longer accepts data");
	give_up(to);
}

/* The word behind the token, and what follows its line; NULL: not there yet. */
static const char *
find_word(const struct end *e, const char *word, const char **rest)
{
	char mark[RUNNEWS_TOKEN + 16];
	int n = snprintf(mark, sizeof mark, "\n%s %s", e->token, word);
	const char *at = memmem(e->head.p, e->head.len, mark, (size_t)n);
	const char *end = at == NULL ? NULL : memchr(at + n, '\n',
	    e->head.len - (size_t)(at + n - e->head.p));

	*rest = end != NULL ? end + 1 : NULL;
	return end != NULL ? at + n : NULL;
}

static void
take_head(struct end *e, const char *p, size_t n)
{
	size_t room = HEAD_MAX - e->head.len, part = n < room ? n : room;
	const char *rest, *text;
	char why[RUNNEWS_TEXT_MAX];

	buf_add(&e->head, p, part);
	if (find_word(e, "joined", &rest) != NULL) {
		e->joined = true;
		pass(other(e), rest,
		    (size_t)(e->head.p + e->head.len - rest));
		pass(other(e), p + part, n - part);
		buf_free(&e->head);
	} else if ((text = find_word(e, "no ", &rest)) != NULL) {
		utf8_clean(why, sizeof why, text, (size_t)(rest - 1 - text));
		complain(e, why);
		give_up(e);
	} else if (e->head.len == HEAD_MAX) {
		complain(e, "its shell does not respond as expected");
		give_up(e);
	}
}

static void
on_data(void *arg, const char *p, size_t n)
{
	struct end *e = arg;

	if (e->joined)
		pass(other(e), p, n);
	else if (e->c != NULL)
		take_head(e, p, n);
	e->said += n;
	if (e->said < QUEUE_MAX || e->held || e->c == NULL)
		return;
	e->t->ops->hold(e->c, true); /* the keyboard has its turn, too */
	e->held = true;
}

/* A broken pipe is told by what comes of it. */
static void
on_err(void *arg, const char *p, size_t n)
{
	(void)arg;
	(void)p;
	(void)n;
}

static void
on_closed(void *arg, int status, const char *why)
{
	struct end *e = arg;

	if (!e->joined || status != 0)
		complain(e, why != NULL ? why :
		    "the relay shell exited");
	over(e);
}

/* --- Connections ---------------------------------------------------------------- */

static void
on_up(void *arg)
{
	((struct end *)arg)->up = true;
}

static void
on_down(void *arg, enum link_fault fault, const char *reason)
{
	struct end *e = arg;

	(void)fault;
	if (!e->over)
		complain(e, reason);
	e->up = false;
	over(e); /* its channel went with it */
}

static void
join(struct end *e)
{
	static const struct channel_cb cb = {
		.data = on_data, .err = on_err, .closed = on_closed,
	};
	const struct relay *r = e->relay;
	const char *argv[RUNSCRIPT_ARGS + 1];
	size_t n = runjoin_argv(argv, r->at, r->conf->hosts[e->host].sudo,
	    e->id, e->input);

	argv[n] = NULL;
	e->c = e->t->ops->exec(e->t, argv, &cb, e);
	e->t->ops->write(e->c, e->token, strlen(e->token));
	e->t->ops->write(e->c, "\n", 1);
}

/* Neither is joined before both can be: what one says must have somewhere to
 * go. */
static void
connect_ends(struct relay *r, struct mono now, struct mono *deadline)
{
	static const struct transport_cb cb = { on_up, on_down };
	struct end *v = r->end;

	for (int i = 0; i < 2; i++)
		if (v[i].t == NULL && !v[i].over) {
			v[i].t = remote_line(r->remote, v[i].host, &cb, &v[i],
			    now);
			mono_lower(deadline, mono_add_ms(now, AGAIN_MS));
		}
	if (v[0].up && v[1].up) {
		r->begun = true;
		join(&v[0]);
		join(&v[1]);
		mono_lower(deadline, now);
	} else if (v[0].over || v[1].over || mono_reached(r->end_at, now)) {
		if (!v[0].over && !v[1].over)
			complain(&v[v[0].up], "no connection in time");
		v[0].over = v[1].over = true;
	} else {
		mono_lower(deadline, r->end_at);
	}
}

/* --- Turns ---------------------------------------------------------------------- */

static void
look(struct end *e)
{
	e->said = 0;
	e->waits = e->c == NULL ? 0 : e->t->ops->hold(e->c, e->held);
	if (e->vain && e->c != NULL && e->waits == 0)
		give_up(e);
}

static void
balance(struct end *e, struct mono now, struct mono *deadline)
{
	struct end *to = other(e);
	bool hold = to->c != NULL && to->waits > QUEUE_MAX;

	if (e->c == NULL || hold == e->held)
		return;
	e->t->ops->hold(e->c, hold);
	e->held = hold;
	mono_lower(deadline, now); /* the transport is to look again */
}

static void
beat(struct relay *r, struct mono now, struct mono *deadline)
{
	for (int i = 0; mono_reached(r->beat, now) && i < 2; i++) {
		struct end *e = &r->end[i];

		if (e->input == RUNJOIN_LINES && e->c != NULL && !e->eof)
			e->t->ops->write(e->c, "\n", 1);
	}
	if (mono_reached(r->beat, now))
		r->beat = mono_add_ms(now, RUNJOIN_BEAT_MS);
	mono_lower(deadline, r->beat);
}

bool
relay_tick(struct relay *r, struct mono now, struct mono *deadline)
{
	if (!r->begun)
		connect_ends(r, now, deadline);
	for (int i = 0; i < 2; i++)
		look(&r->end[i]);
	for (int i = 0; i < 2; i++)
		balance(&r->end[i], now, deadline);
	beat(r, now, deadline);
	return !r->end[0].over || !r->end[1].over;
}

/* --- Coming and going ------------------------------------------------------------- */

struct relay *
relay_new(struct backend *remote, const struct conf *conf,
    const struct runscript_places *at, const struct relay_end v[2],
    struct mono now)
{
	struct relay *r = x_calloc(1, sizeof *r);

	r->remote = remote;
	r->conf = conf;
	r->at = at;
	r->beat = now;
	r->end_at = mono_add_ms(now, CONNECT_MS);
	for (int i = 0; i < 2; i++) {
		struct end *e = &r->end[i];

		e->relay = r;
		e->host = v[i].host;
		e->id = x_strdup(v[i].id);
		e->input = i == 0 ? RUNJOIN_LINES : RUNJOIN_BYTES;
		buf_init(&e->head, HEAD_MAX);
		runnews_token(e->token, now);
	}
	return r;
}

const char *
relay_why(const struct relay *r)
{
	return r->why;
}

void
relay_free(struct relay *r)
{
	if (r == NULL)
		return;
	for (int i = 0; i < 2; i++) {
		struct end *e = &r->end[i];

		if (e->t != NULL)
			remote_drop_line(r->remote, e->t);
		buf_free(&e->head);
		x_free(e->id);
	}
	x_free(r->why);
	x_free(r);
}
