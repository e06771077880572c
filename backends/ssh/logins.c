/* Several logins to one host, as one transport. sshd's MaxSessions limits the
 * commands of each login, so a refused command moves to another one. It has run
 * nothing, and gets the input that was written to it once more.
 *
 * The logins stand and fall together: callers rely on a host not having
 * rebooted under a transport that is up. */
#include "backends/ssh/logins.h"

#include <stdio.h>
#include <string.h>

#include "backends/os/argvcopy.h"
#include "backends/ssh/opensshfault.h"
#include "core/base/buf.h"
#include "core/base/mem.h"

enum { LOGINS_MAX = 24, INPUT_MAX = 1024 * 1024 };

struct login {
	struct logins *all;
	struct transport *t; /* NULL: the place is free */
	bool is_up, is_down;
	bool has_served; /* a command has answered */
	size_t commands;
	char why[512]; /* it is down */
};

struct command {
	struct channel chan;
	struct command *next;
	struct login *login;   /* NULL: the command is over */
	struct channel *inner; /* NULL: it waits for its login */
	struct channel_cb cb;
	void *arg;
	char **argv; /* NULL: it can no longer move */
	struct buf input;
	bool input_ended, is_held;
	bool is_refused; /* the rest of stderr is from ssh */
};

struct logins {
	struct transport t;
	const struct transport_ops *ops;
	const struct conf_host *host;
	struct transport_cb cb;
	void *arg;
	struct login v[LOGINS_MAX];
	size_t limit; /* the commands that a login takes; 0: not known */
	struct command *first;
	bool is_down;
	struct mono now;
};

static struct logins *
logins_of(struct transport *t)
{
	return (struct logins *)(void *)t;
}

static struct command *
command_of(struct channel *c)
{
	return (struct command *)(void *)c;
}

/* --- Logins --- */

static void
on_up(void *arg)
{
	struct login *l = arg;

	l->is_up = true;
	if (l == l->all->v)
		l->all->cb.up(l->all->arg);
}

static void
on_down(void *arg, enum link_fault fault, const char *reason)
{
	struct login *l = arg;
	struct logins *all = l->all;

	l->is_down = true;
	snprintf(l->why, sizeof l->why, "%s", reason);
	if (all->is_down || (l != all->v && (!l->is_up || l->commands == 0)))
		return;
	all->is_down = true;
	all->cb.down(all->arg, fault, reason);
}

static const struct transport_cb login_cb = { .up = on_up, .down = on_down };

/* Returns the first login from that one on which has a free session, or a new
 * one; NULL if there are too many. */
static struct login *
find_login(struct logins *all, struct login *from)
{
	struct login *spare = NULL;

	for (struct login *l = from; l < all->v + LOGINS_MAX; l++) {
		if (l->t != NULL && !l->is_down &&
		    (all->limit == 0 || l->commands < all->limit))
			return l;
		if (l->t == NULL && spare == NULL)
			spare = l;
	}
	if (spare != NULL) {
		*spare = (struct login){ .all = all };
		spare->t =
		    all->ops->open(all->host, &login_cb, spare, all->now);
	}
	return spare;
}

/* --- Commands --- */

static void
settle(struct command *c)
{
	argvcopy_free(c->argv);
	c->argv = NULL;
	buf_free(&c->input);
}

static void
assign(struct command *c, struct login *l)
{
	if (c->login != NULL)
		c->login->commands--;
	if (l != NULL)
		l->commands++;
	c->login = l;
	c->inner = NULL;
	c->is_refused = false;
}

static void
on_data(void *arg, const char *p, size_t n)
{
	struct command *c = arg;

	c->login->has_served = true;
	c->is_refused = false;
	settle(c);
	c->cb.data(c->arg, p, n);
}

static void
on_err(void *arg, const char *p, size_t n)
{
	struct command *c = arg;

	c->is_refused |= c->argv != NULL && openssh_is_refusal(p, n);
	if (!c->is_refused)
		c->cb.err(c->arg, p, n);
}

/* A refused command ends its output too, and may have some after its move. */
static void
on_eof(void *arg)
{
	struct command *c = arg;

	if (c->cb.eof != NULL && c->argv == NULL)
		c->cb.eof(c->arg);
}

/* A login that refuses its only command has no session to give. */
static bool
move_on(struct command *c)
{
	struct login *l = c->login, *next;

	if (c->argv == NULL || (l->commands == 1 && !l->has_served))
		return false;
	if (l->commands > 1)
		l->all->limit = l->commands - 1;
	if ((next = find_login(l->all, l + 1)) == NULL)
		return false;
	assign(c, next);
	return true;
}

static void
on_closed(void *arg, int status, const char *why)
{
	struct command *c = arg;

	if (status == CHANNEL_REFUSED && move_on(c))
		return;
	assign(c, NULL);
	c->cb.closed(c->arg, status, why);
}

static const struct channel_cb command_cb = {
	.data = on_data, .err = on_err, .closed = on_closed, .eof = on_eof
};

static void
send_command(struct command *c)
{
	struct transport *t = c->login->t;

	c->inner =
	    t->ops->exec(t, (const char *const *)c->argv, &command_cb, c);
	if (c->input.len > 0)
		t->ops->write(c->inner, c->input.p, c->input.len);
	if (c->input_ended)
		t->ops->write(c->inner, NULL, 0);
	t->ops->hold(c->inner, c->is_held);
}

static struct command *
add_command(struct logins *all, struct login *l, const struct channel_cb *cb,
    void *arg)
{
	struct command *c = x_calloc(1, sizeof *c), **at = &all->first;

	*c = (struct command){ .chan.transport = &all->t,
		.cb = *cb,
		.arg = arg,
		.input = BUF_INIT(INPUT_MAX) };
	while (*at != NULL)
		at = &(*at)->next;
	*at = c;
	assign(c, l);
	return c;
}

static struct channel *
logins_exec(struct transport *t, const char *const argv[],
    const struct channel_cb *cb, void *arg)
{
	struct logins *all = logins_of(t);
	struct login *l = find_login(all, all->v);
	struct command *c = add_command(all, l != NULL ? l : all->v, cb, arg);

	c->argv = argvcopy_new(argv);
	if (c->login->is_up)
		send_command(c);
	return &c->chan;
}

/* A connection to a port takes no session. */
static struct channel *
logins_connect(struct transport *t, const char *address, int port,
    const struct channel_cb *cb, void *arg)
{
	struct logins *all = logins_of(t);
	struct command *c = add_command(all, all->v, cb, arg);

	c->inner = all->ops->connect(all->v->t, address, port, &command_cb, c);
	return &c->chan;
}

static int
logins_write(struct channel *chan, const char *p, size_t n)
{
	struct command *c = command_of(chan);

	if (c->login == NULL || c->input_ended ||
	    (c->inner != NULL && c->login->t->ops->write(c->inner, p, n) != 0))
		return -1;
	c->input_ended = p == NULL;
	if (p == NULL || c->argv == NULL || buf_offer(&c->input, p, n) == 0)
		return 0;
	if (c->inner == NULL)
		return -1;
	settle(c);
	return 0;
}

static size_t
logins_hold(struct channel *chan, bool output)
{
	struct command *c = command_of(chan);

	c->is_held = output;
	return c->inner != NULL ? c->login->t->ops->hold(c->inner, output) :
				  c->input.len;
}

static void
logins_close_channel(struct channel *chan)
{
	struct command *c = command_of(chan);

	if (c->inner != NULL)
		c->login->t->ops->channel_close(c->inner);
	assign(c, NULL);
}

/* --- The loop --- */

static void
logins_prepoll(struct transport *t, struct pollset *ps, struct mono now,
    struct mono *deadline)
{
	struct logins *all = logins_of(t);

	for (struct login *l = all->v; l < all->v + LOGINS_MAX; l++)
		if (l->t != NULL && !all->is_down)
			l->t->ops->prepoll(l->t, ps, now, deadline);
}

static void
serve_waiting(struct command *c)
{
	char *why;

	if (c->login == NULL || c->inner != NULL)
		return;
	if (!c->login->is_down) {
		if (c->login->is_up)
			send_command(c);
		return;
	}
	why = x_asprintf("sshd's MaxSessions allows no more commands, and a "
			 "further login failed: %s",
	    c->login->why);
	assign(c, NULL);
	c->cb.closed(c->arg, CHANNEL_REFUSED, why);
	x_free(why);
}

static void
sweep(struct logins *all, bool everything)
{
	for (struct login *l = all->v; l < all->v + LOGINS_MAX; l++)
		if (l->t != NULL && (everything || l->is_down)) {
			l->t->ops->close(l->t);
			l->t = NULL;
		}
	for (struct command **at = &all->first; *at != NULL;) {
		struct command *c = *at;

		if (c->login != NULL && !everything) {
			at = &c->next;
			continue;
		}
		*at = c->next;
		settle(c);
		x_free(c);
	}
}

static void
logins_postpoll(struct transport *t, const struct pollset *ps, struct mono now)
{
	struct logins *all = logins_of(t);

	all->now = now;
	for (struct login *l = all->v; l < all->v + LOGINS_MAX; l++)
		if (l->t != NULL && !all->is_down)
			l->t->ops->postpoll(l->t, ps, now);
	if (all->is_down)
		return;
	for (struct command *c = all->first; c != NULL; c = c->next)
		serve_waiting(c);
	sweep(all, false);
}

static void
logins_close(struct transport *t)
{
	sweep(logins_of(t), true);
	x_free(t);
}

static const struct transport_ops logins_ops = {
	.name = "logins",
	.exec = logins_exec,
	.connect = logins_connect,
	.write = logins_write,
	.hold = logins_hold,
	.channel_close = logins_close_channel,
	.prepoll = logins_prepoll,
	.postpoll = logins_postpoll,
	.close = logins_close,
};

struct transport *
logins_open(const struct transport_ops *ops, const struct conf_host *host,
    const char *directory, const struct transport_cb *cb, void *arg,
    struct mono now)
{
	struct logins *all = x_calloc(1, sizeof *all);
	struct login *l = all->v;

	*all = (struct logins){ .t.ops = &logins_ops,
		.host = host,
		.cb = *cb,
		.arg = arg,
		.now = now };
	l->all = all;
	l->t = directory != NULL ?
	    transport_open_shared(host, directory, &login_cb, l, now) :
	    ops->open(host, &login_cb, l, now);
	all->ops = l->t->ops;
	return &all->t;
}
