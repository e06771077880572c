/* See vncconn.h.
 *
 * The viewer's end is a socket here, the other one a channel of the connection
 * to the host. Neither is read while the other has much to take still, so that a
 * slow one slows down whoever sends, and nothing piles up here. An end that has
 * said all may go on listening; when a server hangs up, its viewer is given a
 * moment to do so as well.
 *
 * Callbacks only leave word; what follows from it is done in postpoll. */
#include "backends/guest/vncconn.h"

#include <errno.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "backends/guest/vncask.h"
#include "core/base/buf.h"
#include "core/base/mem.h"

enum {
	PIECE = 32 * 1024,
	PIECES_PER_TURN = 4,
	QUEUE = 128 * 1024,    /* either way; then the sender waits */
	OUT_MAX = 1024 * 1024, /* that, and what a turn may still bring */
	SAID_MAX = 16 * 1024,
	FIND_MS = 20000,       /* until the server has been found */
	AGAIN_MS = 500,
	LEAVE_MS = 5000,
	LOST_MS = 2000,
	QUIET_MS = 60000,
};

enum step {
	STEP_LINE,    /* a connection to the host is wanted, */
	STEP_LOGIN,   /* being made */
	STEP_ASK,     /* the host is asked where */
	STEP_CARRY,
	STEP_DOUBT,   /* did the server hang up, or is the connection lost? */
	STEP_OVER,
};

struct vncconn {
	int fd;
	const struct vnc_want *where;
	struct vnclines *lines;
	const struct conf *conf;
	enum step step;
	struct vncline *line;
	struct channel *chan;     /* NULL: none, or it has ended */
	struct mono end;          /* MONO_NEVER, or it is given up */
	struct mono again;        /* when the next try is due */
	struct buf said;          /* by the host, when it was asked */
	struct vncplace place;
	struct buf out;           /* for the viewer */
	uint64_t heard, marked;   /* bytes from the server; in the last turn */
	bool held;                /* the server waits */
	bool server_eof, viewer_eof, eof_told;
	bool hung_up;             /* the server, before the viewer did */
	size_t slot;
	char why[512];
};

static const char *
host_name(const struct vncconn *c)
{
	return c->conf->hosts[c->line->host].name;
}

/* --- What the channel says ------------------------------------------------------ */

static void
on_said(void *arg, const char *p, size_t n)
{
	struct vncconn *c = arg;

	if (c->said.len + n > SAID_MAX)
		buf_clear(&c->said);
	buf_add(&c->said, p, n < SAID_MAX ? n : 0);
}

static void
on_noise(void *arg, const char *p, size_t n)
{
	(void)arg;
	(void)p;
	(void)n;
}

static void
on_data(void *arg, const char *p, size_t n)
{
	struct vncconn *c = arg;

	c->heard += n;
	if (buf_add(&c->out, p, n) != 0) {
		c->step = STEP_OVER;
		return;
	}
	if (c->out.len < QUEUE || c->held)
		return;
	c->line->t->ops->hold(c->chan, true);
	c->held = true;
}

static void
on_eof(void *arg)
{
	((struct vncconn *)arg)->server_eof = true;
}

static void
on_closed(void *arg, int status, const char *why)
{
	struct vncconn *c = arg;

	c->chan = NULL;
	c->server_eof = true;
	if (why != NULL && c->heard == 0)
		snprintf(c->why, sizeof c->why, "%s", why);
	else if (status < 0) /* perhaps sooner than the line tells it */
		snprintf(c->why, sizeof c->why, "the connection to %s is lost",
		    host_name(c));
}

/* --- On the way there ------------------------------------------------------------- */

static void
drop_channel(struct vncconn *c)
{
	if (c->chan != NULL && !c->line->down)
		c->line->t->ops->channel_close(c->chan);
	c->chan = NULL;
}

/* Once more, a little later: as if nothing had been tried. */
static void
try_again(struct vncconn *c, struct mono now)
{
	drop_channel(c);
	vnclines_give(c->lines, c->line);
	c->line = NULL;
	c->step = STEP_LINE;
	c->again = mono_add_ms(now, AGAIN_MS);
}

static void
want_line(struct vncconn *c, struct mono now)
{
	if (!mono_reached(c->again, now))
		return;
	c->again = mono_add_ms(now, AGAIN_MS);
	if (c->where->host == VNC_NOWHERE) {
		snprintf(c->why, sizeof c->why, "%s is not running",
		    c->where->name);
		return;
	}
	c->line = vnclines_take(c->lines, c->where->host, now);
	if (c->line != NULL)
		c->step = STEP_LOGIN;
	else
		snprintf(c->why, sizeof c->why, "%s is not connected",
		    c->conf->hosts[c->where->host].name);
}

static void
ask(struct vncconn *c)
{
	static const struct channel_cb cb = {
		.data = on_said, .err = on_noise, .closed = on_closed,
	};

	if (!c->line->up)
		return;
	buf_clear(&c->said);
	c->why[0] = '\0';
	c->step = STEP_ASK;
	c->chan = vncask(c->line->t, &c->conf->hosts[c->line->host],
	    c->where->domid, &c->where->uuid, &cb, c);
}

static void
go_there(struct vncconn *c, struct mono now)
{
	static const struct channel_cb cb = {
		.data = on_data, .err = on_noise, .closed = on_closed,
		.eof = on_eof,
	};
	const struct vncplace_about about = { c->where->name, host_name(c),
		c->conf->hosts[c->line->host].user };
	enum vncplace_answer a;
	struct err err = { 0 };

	if (c->chan != NULL)
		return;
	if (c->why[0] != '\0') { /* it could not even be asked */
		c->step = STEP_OVER;
		return;
	}
	a = vncplace_read(&c->place, c->said.p != NULL ? c->said.p : "",
	    c->said.len, &about, &err);
	if (a != VNCPLACE_FOUND)
		snprintf(c->why, sizeof c->why, "%s", err.msg);
	if (a == VNCPLACE_MOVED) {
		try_again(c, now);
	} else if (a == VNCPLACE_NONE) {
		c->step = STEP_OVER;
	} else {
		c->server_eof = false;
		c->step = STEP_CARRY;
		c->chan = c->line->t->ops->connect(c->line->t,
		    c->place.address, c->place.port, &cb, c);
	}
}

/* --- Both ways -------------------------------------------------------------------- */

static void
give_viewer(struct vncconn *c)
{
	while (c->out.len > 0) {
		ssize_t n = send(c->fd, c->out.p, c->out.len, MSG_NOSIGNAL);

		if (n < 0 && errno == EINTR)
			continue;
		if (n < 0 && errno != EAGAIN)
			c->step = STEP_OVER;
		if (n < 0)
			break;
		buf_drop(&c->out, (size_t)n);
	}
	if (c->held && c->out.len < QUEUE / 2 && c->chan != NULL) {
		c->line->t->ops->hold(c->chan, false);
		c->held = false;
	}
}

static bool
may_read(const struct vncconn *c)
{
	return c->step == STEP_CARRY && c->chan != NULL && !c->viewer_eof &&
	    c->line->t->ops->hold(c->chan, c->held) < QUEUE;
}

static void
hear_viewer(struct vncconn *c)
{
	char bytes[PIECE];

	for (int i = 0; i < PIECES_PER_TURN && may_read(c); i++) {
		ssize_t n = read(c->fd, bytes, sizeof bytes);

		if (n < 0 && (errno == EAGAIN || errno == EINTR))
			return;
		if (n > 0 && c->line->t->ops->write(c->chan, bytes,
		    (size_t)n) == 0)
			continue;
		c->line->t->ops->write(c->chan, NULL, 0);
		c->viewer_eof = true;
		if (n != 0)
			c->step = STEP_OVER;
	}
}

static void
carry(struct vncconn *c, short revents, struct mono now)
{
	give_viewer(c);
	if ((revents & ~POLLOUT) != 0)
		hear_viewer(c);
	if (!c->server_eof || c->out.len > 0)
		return;
	if (!c->eof_told) {
		shutdown(c->fd, SHUT_WR);
		c->end = mono_add_ms(now, LEAVE_MS);
		c->eof_told = true;
		c->hung_up = !c->viewer_eof;
	}
	if (c->chan != NULL)
		return;
	c->step = c->hung_up && c->why[0] == '\0' ? STEP_DOUBT : STEP_OVER;
	if (c->step == STEP_DOUBT) /* OpenSSH ends its channels first */
		c->end = mono_add_ms(now, LOST_MS);
}

/* A server greets first (RFC 6143, 7.1.1). */
static void
listen_only(struct vncconn *c)
{
	static const char greeting[] = "RFB ";
	const size_t n = sizeof greeting - 1;

	if (c->server_eof && c->chan != NULL && !c->viewer_eof) {
		c->line->t->ops->write(c->chan, NULL, 0);
		c->viewer_eof = true;
	}
	if (c->out.len < n && c->chan != NULL)
		return; /* its end will say why */
	c->step = STEP_OVER;
	if (c->why[0] == '\0' && (c->out.len < n ||
	    memcmp(c->out.p, greeting, n) != 0))
		snprintf(c->why, sizeof c->why, "what answers on %s at port %d "
		    "is not a VNC server", host_name(c), c->place.port);
}

/* --- Turns -------------------------------------------------------------------------- */

void
vncconn_prepoll(struct vncconn *c, struct pollset *ps, struct mono now,
    struct mono *deadline)
{
	short events = c->out.len > 0 ? POLLOUT : 0;

	if (may_read(c))
		events |= POLLIN;
	if (c->fd >= 0 && events != 0)
		c->slot = pollset_add(ps, c->fd, events);
	mono_lower(deadline, c->end);
	if (c->line != NULL)
		vncline_prepoll(c->line, ps, now, deadline);
	if (c->step == STEP_LINE)
		mono_lower(deadline, c->again);
}

static void
advance(struct vncconn *c, short revents, struct mono now)
{
	switch (c->step) {
	case STEP_LINE:
		want_line(c, now);
		break;
	case STEP_LOGIN:
		ask(c);
		break;
	case STEP_ASK:
		go_there(c, now);
		break;
	case STEP_CARRY:
		if (c->fd >= 0)
			carry(c, revents, now);
		else
			listen_only(c);
		break;
	case STEP_DOUBT:
	case STEP_OVER:
		break;
	}
}

/* One that is served has all the time there is. When its viewer has said all, or
 * is gone, the server should come to an end, too. */
static void
wait_on(struct vncconn *c, struct mono now)
{
	if (!c->viewer_eof)
		c->end = MONO_NEVER;
	else if (c->heard != c->marked || c->out.len > 0)
		c->end = mono_add_ms(now, QUIET_MS);
	c->marked = c->heard;
}

/* Of those that must be served within a time, whether it is over. */
static bool
is_late(struct vncconn *c, struct mono now)
{
	if (!mono_reached(c->end, now))
		return false;
	if (c->heard == 0 && c->why[0] == '\0')
		snprintf(c->why, sizeof c->why, "the VNC server of %s did not "
		    "answer in time", c->where->name);
	return true;
}

bool
vncconn_postpoll(struct vncconn *c, const struct pollset *ps, struct mono now)
{
	short revents = c->fd >= 0 ? pollset_revents(ps, c->slot, c->fd) : 0;
	enum step was;

	if (c->line != NULL)
		vncline_postpoll(c->line, ps, now);
	if (c->line != NULL && c->line->down) {
		c->chan = NULL; /* they went with it */
		snprintf(c->why, sizeof c->why, "%s", c->line->why);
		return false;
	}
	do {
		was = c->step;
		advance(c, revents, now);
	} while (c->step != was);
	if (c->heard > 0 && !c->eof_told)
		wait_on(c, now);
	return c->step != STEP_OVER && !is_late(c, now);
}

const char *
vncconn_why(const struct vncconn *c)
{
	return c->why[0] != '\0' ? c->why : NULL;
}

const struct vncplace *
vncconn_place(const struct vncconn *c)
{
	return &c->place;
}

struct vncconn *
vncconn_new(int fd, const struct vnc_want *where, struct vnclines *lines,
    const struct conf *conf, struct mono now)
{
	struct vncconn *c = x_calloc(1, sizeof *c);

	c->fd = fd;
	c->where = where;
	c->lines = lines;
	c->conf = conf;
	c->end = mono_add_ms(now, FIND_MS);
	c->again = now;
	buf_init(&c->said, SAID_MAX);
	buf_init(&c->out, OUT_MAX);
	return c;
}

void
vncconn_free(struct vncconn *c)
{
	drop_channel(c);
	vnclines_give(c->lines, c->line);
	if (c->fd >= 0)
		close(c->fd);
	buf_free(&c->said);
	buf_free(&c->out);
	x_free(c);
}
