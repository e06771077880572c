/* See simline.h. A domain that ends takes its VNC server with it, and a link that
 * breaks all there is. */
#include "backends/sim/simline.h"

#include <stdlib.h>
#include <string.h>

#include "backends/sim/sim.h"
#include "backends/sim/simrfb.h"
#include "backends/guest/vncask.h"
#include "core/base/buf.h"
#include "core/base/mem.h"
#include "core/xen/vncplace.h"

enum { LOOK_MS = 200, IN_MAX = 1024 * 1024, OUT_MAX = 1024 * 1024 };

struct simchan {
	struct channel chan;
	struct simchan *next;
	struct channel_cb cb;
	void *arg;
	int port;            /* 0: a command, whose answer is in out */
	uint32_t domid;      /* that listens there */
	struct simrfb rfb;
	struct buf in, out;
	bool in_eof, held, closed;
};

struct simline {
	struct transport t;
	struct transport_cb cb;
	void *arg;
	struct backend *backend;
	uint32_t conf_host;
	bool up, down;
	struct simchan *first;
};

static const struct transport_ops simline_ops;

static struct simline *
self(struct transport *t)
{
	return (struct simline *)(void *)t;
}

static struct simchan *
chan_of(struct channel *c)
{
	return (struct simchan *)(void *)c;
}

static struct simhost *
reach(const struct simline *l, struct simworld **w)
{
	bool live = false;
	uint32_t host;

	*w = sim_reach(l->backend, l->conf_host, &host, &live);
	return *w != NULL && live ? &(*w)->hosts[host] : NULL;
}

/* --- What is there ------------------------------------------------------------------ */

static void
answer(struct simline *l, struct buf *out, const char *domid,
    const char *uuid)
{
	struct simworld *w;
	struct simhost *h = reach(l, &w);
	const struct simdom *d = h == NULL ? NULL :
	    simdom_at(h, (uint32_t)strtoul(domid, NULL, 10));
	char is[UUID_STR];

	if (d == NULL || d->vm == SIM_NONE) {
		buf_puts(out, VNCPLACE_MARK "gone\n");
		return;
	}
	uuid_format(is, &d->uuid);
	if (strcmp(is, uuid) != 0)
		buf_puts(out, VNCPLACE_MARK "other\n");
	else if (d->vnc_port <= 0)
		buf_puts(out, VNCPLACE_MARK "none\n");
	else
		buf_printf(out, VNCPLACE_MARK "at %d 127.0.0.1 open\n",
		    (int)d->vnc_port);
}

static const struct simdom *
listener(struct simline *l, int port)
{
	struct simworld *w;
	struct simhost *h = reach(l, &w);

	for (size_t i = 0; h != NULL && i < h->ndoms; i++)
		if (h->doms[i].vnc_port == port)
			return &h->doms[i];
	return NULL;
}

/* --- Channels ------------------------------------------------------------------------- */

static struct simchan *
add_channel(struct transport *t, const struct channel_cb *cb, void *arg)
{
	struct simline *l = self(t);
	struct simchan *c = x_calloc(1, sizeof *c);

	c->chan.transport = t;
	c->cb = *cb;
	c->arg = arg;
	buf_init(&c->in, IN_MAX);
	buf_init(&c->out, OUT_MAX);
	c->next = l->first;
	l->first = c;
	return c;
}

static struct channel *
line_exec(struct transport *t, const char *const argv[],
    const struct channel_cb *cb, void *arg)
{
	struct simchan *c = add_channel(t, cb, arg);
	size_t n = 0;

	while (argv[n] != NULL)
		n++;
	if (n == 7 && strcmp(argv[3], VNCASK_NAME) == 0)
		answer(self(t), &c->out, argv[5], argv[6]);
	return &c->chan;
}

static struct channel *
line_connect(struct transport *t, const char *address, int port,
    const struct channel_cb *cb, void *arg)
{
	const struct simdom *d = listener(self(t), port);
	struct simchan *c = add_channel(t, cb, arg);

	(void)address;
	c->port = port;
	if (d != NULL) {
		c->domid = d->domid;
		simrfb_init(&c->rfb, d->name);
	}
	return &c->chan;
}

static int
line_write(struct channel *chan, const char *p, size_t n)
{
	struct simchan *c = chan_of(chan);

	if (c->closed || c->in_eof)
		return -1;
	if (p == NULL)
		c->in_eof = true;
	return p != NULL ? buf_offer(&c->in, p, n) : 0;
}

static size_t
line_hold(struct channel *chan, bool output)
{
	struct simchan *c = chan_of(chan);

	c->held = output;
	return c->in.len;
}

static void
line_channel_close(struct channel *chan)
{
	chan_of(chan)->closed = true;
}

/* --- Turns ---------------------------------------------------------------------------- */

static void
end(struct simchan *c, int status, const char *why)
{
	if (c->closed)
		return;
	if (status == 0 && c->cb.eof != NULL)
		c->cb.eof(c->arg);
	c->closed = true;
	c->cb.closed(c->arg, status, why);
}

static void
say(struct simchan *c)
{
	if (c->out.len > 0 && !c->closed)
		c->cb.data(c->arg, c->out.p, c->out.len);
	buf_clear(&c->out);
}

static void
step(struct simline *l, struct simchan *c)
{
	const struct simdom *d = c->port != 0 ? listener(l, c->port) : NULL;
	int rc;

	if (c->closed || c->held)
		return;
	if (c->port == 0) {
		say(c);
		end(c, 0, NULL);
		return;
	}
	if (c->rfb.name == NULL) {
		end(c, -1, "nothing listens on that port");
		return;
	}
	if (d == NULL || d->domid != c->domid) {
		end(c, 0, NULL);
		return;
	}
	rc = simrfb_talk(&c->rfb, &c->in, &c->out);
	say(c);
	if (rc != 0 || c->in_eof)
		end(c, 0, NULL);
}

static void
sweep(struct simline *l, bool all)
{
	for (struct simchan **at = &l->first; *at != NULL;) {
		struct simchan *c = *at;

		if (!all && !c->closed) {
			at = &c->next;
			continue;
		}
		*at = c->next;
		buf_free(&c->in);
		buf_free(&c->out);
		x_free(c);
	}
}

static void
line_prepoll(struct transport *t, struct pollset *ps, struct mono now,
    struct mono *deadline)
{
	const struct simline *l = self(t);

	(void)ps;
	if (l->down)
		return;
	mono_lower(deadline, l->up ? mono_add_ms(now, LOOK_MS) : now);
	for (const struct simchan *c = l->first; c != NULL; c = c->next)
		if (!c->held && (c->port == 0 || c->in.len > 0 || c->in_eof ||
		    c->rfb.step == 0))
			mono_lower(deadline, now);
}

static void
line_postpoll(struct transport *t, const struct pollset *ps, struct mono now)
{
	struct simline *l = self(t);
	struct simworld *w;

	(void)ps;
	(void)now;
	if (l->down)
		return;
	if (reach(l, &w) == NULL) {
		l->down = true;
		l->cb.down(l->arg, FAULT_LOST, "the link to the host broke");
		return;
	}
	if (!l->up) {
		l->up = true;
		l->cb.up(l->arg);
	}
	for (struct simchan *c = l->first; c != NULL; c = c->next)
		step(l, c);
	sweep(l, false);
}

static void
line_close(struct transport *t)
{
	sweep(self(t), true);
	x_free(t);
}

/* Only simline_open makes one. */
static const struct transport_ops simline_ops = {
	.name = "sim",
	.exec = line_exec,
	.connect = line_connect,
	.write = line_write,
	.hold = line_hold,
	.channel_close = line_channel_close,
	.prepoll = line_prepoll,
	.postpoll = line_postpoll,
	.close = line_close,
};

bool
simline_is(const struct transport *t)
{
	return t->ops == &simline_ops;
}

struct transport *
simline_open(struct backend *b, uint32_t host, const struct transport_cb *cb,
    void *arg)
{
	struct simline *l = x_calloc(1, sizeof *l);
	struct simworld *w;

	l->t.ops = &simline_ops;
	l->cb = *cb;
	l->arg = arg;
	l->backend = b;
	l->conf_host = host;
	if (reach(l, &w) != NULL)
		return &l->t;
	x_free(l);
	return NULL;
}
