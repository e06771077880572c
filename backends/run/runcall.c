/* See runcall.h. A channel that breaks says nothing about the command, so the one
 * question here is always what is known:
 *
 *   the script ended in order before it had begun: nothing was run (RUN_GUARDED);
 *   a word of the script says it;
 *   all else: RUN_UNHEARD, and the record on the host will tell. */
#include "backends/run/runcall.h"

#include <stdio.h>
#include <string.h>

#include "backends/os/clock.h"
#include "backends/os/scan.h"
#include "core/base/quote.h"

enum {
	SILENCE_MS = 60000, /* the script says something every few seconds */
	SAID_MAX = 300,
};

void
runcall_init(struct runcall *c, const struct runorder *order,
    const struct runcall_cb *cb, void *arg)
{
	*c = (struct runcall){ .cb = cb, .arg = arg, .order = order };
	buf_init(&c->said, 2 * SAID_MAX);
}

void
runcall_close(struct runcall *c)
{
	if (c->c != NULL)
		c->t->ops->channel_close(c->c);
	c->c = NULL;
}

void
runcall_free(struct runcall *c)
{
	runcall_close(c);
	runnews_free(&c->news);
	buf_free(&c->said);
}

void
runcall_lose(struct runcall *c)
{
	c->c = NULL;
}

bool
runcall_is_idle(const struct runcall *c)
{
	return c->c != NULL && c->idle;
}

/* --- What is known -------------------------------------------------------- */

/* A shell is kept only if it has done its order in full. */
static void
over(struct runcall *c, enum run_what what, int status, const char *why)
{
	c->idle = what == RUN_ENDED && c->more;
	if (!c->idle)
		runcall_close(c);
	c->cb->news(c->arg, what, status, why);
}

static void
unheard(struct runcall *c, const char *why)
{
	over(c, RUN_UNHEARD, -1, why);
}

/* To a question it is no answer that nothing was done. */
static void
nothing_done(struct runcall *c, const char *why)
{
	over(c, c->order->kind == RUNORDER_START ? RUN_GUARDED : RUN_UNHEARD,
	    -1, why);
}

static void
on_end(struct runcall *c, const char *text)
{
	int64_t status;

	if (c->began && scan_number(text, strlen(text), &status) &&
	    status >= 0 && status <= 255)
		over(c, RUN_ENDED, (int)status, NULL);
	else
		unheard(c, "its exit report is invalid");
}

static void
on_word(void *arg, enum runnews_word word, const char *text)
{
	struct runcall *c = arg;

	if (c->c == NULL || c->idle)
		return;
	c->heard = true;
	switch (word) {
	case RUNNEWS_READY:
	case RUNNEWS_BEAT:
	case RUNNEWS_WORDS:
		break;
	case RUNNEWS_BEGAN:
		if (!c->began)
			c->cb->news(c->arg, RUN_STARTED, -1, NULL);
		c->began = true;
		break;
	case RUNNEWS_END:
		on_end(c, text);
		break;
	case RUNNEWS_NO:
		nothing_done(c, text);
		break;
	case RUNNEWS_ABSENT:
		if (c->order->kind == RUNORDER_START)
			nothing_done(c, "the remote shell exited before "
			    "running it");
		else
			over(c, RUN_ABSENT, -1, NULL);
		break;
	case RUNNEWS_GONE:
		over(c, RUN_GONE, -1, NULL);
		break;
	case RUNNEWS_LOST:
		unheard(c, text);
		break;
	case RUNNEWS_OK:
		over(c, RUN_ENDED, 0, NULL);
		break;
	}
}

static void
on_output(void *arg, const char *p, size_t n)
{
	struct runcall *c = arg;

	if (c->c != NULL && !c->idle)
		c->cb->output(c->arg, p, n);
}

/* --- The channel ---------------------------------------------------------- */

static void
end_input(struct runcall *c)
{
	if (c->c != NULL && c->more)
		c->t->ops->write(c->c, NULL, 0);
	c->more = false;
}

static void
on_data(void *arg, const char *p, size_t n)
{
	struct runcall *c = arg;

	c->silent = MONO_ZERO; /* tick knows the time */
	runnews_feed(&c->news, p, n);
	/* A forced command, such as the agent, runs until its input ends. */
	if (!c->heard)
		end_input(c);
}

static void
on_err(void *arg, const char *p, size_t n)
{
	struct runcall *c = arg;

	if (c->said.len < SAID_MAX)
		buf_add(&c->said, p, n < SAID_MAX ? n : SAID_MAX);
}

/* The server refused, or what it ran is not our script. */
static void
on_refused(struct runcall *c, int status, const char *why)
{
	char said[SAID_MAX];

	scan_sentence(said, sizeof said, c->said.p, c->said.len);
	if (said[0] == '\0')
		snprintf(said, sizeof said, "%s", why != NULL ? why :
		    "the login shell there ended without a message");
	/* An idle shell may have ended just as its next order was sent. */
	if (status >= 0 && !c->reused)
		nothing_done(c, said);
	else
		c->cb->refused(c->arg, status != CHANNEL_REFUSED, said);
}

static void
on_closed(void *arg, int status, const char *why)
{
	struct runcall *c = arg;

	c->c = NULL;
	if (c->idle)
		return;
	if (!c->heard)
		on_refused(c, status, why);
	else
		unheard(c, why != NULL ? why :
		    "the remote shell that monitored it exited");
}

static void
send_token(struct runcall *c, struct mono now)
{
	static const struct runnews_cb news_cb = {
		.word = on_word, .output = on_output,
	};
	char token[RUNNEWS_TOKEN];

	runnews_token(token, now);
	runnews_free(&c->news);
	runnews_init(&c->news, token, &news_cb, c);
	buf_clear(&c->said);
	c->silent = mono_add_ms(now, clock_limit(SILENCE_MS));
	c->idle = c->heard = c->began = false;
	c->t->ops->write(c->c, token, RUNNEWS_TOKEN - 1);
	c->t->ops->write(c->c, "\n", 1);
}

void
runcall_begin(struct runcall *c, struct transport *t, struct mono now)
{
	static const struct channel_cb channel_cb = {
		.data = on_data, .err = on_err, .closed = on_closed,
	};
	const struct runorder *o = c->order;

	c->t = t;
	c->c = t->ops->exec(t, (const char *const *)o->argv, &channel_cb, c);
	c->reused = false;
	c->more = true;
	send_token(c, now);
	if (o->input_len > 0) {
		t->ops->write(c->c, o->input, o->input_len);
		end_input(c);
	}
}

bool
runcall_reuse(struct runcall *c, const struct runorder *order, void *arg,
    struct mono now)
{
	struct buf lines = BUF_INIT(QUOTE_MAX);
	bool fits;

	fits = runorder_lines(order, &lines);
	if (fits) {
		c->order = order;
		c->arg = arg;
		c->reused = true;
		c->t->ops->write(c->c, lines.p, lines.len);
		send_token(c, now);
	}
	buf_free(&lines);
	return fits;
}

void
runcall_tick(struct runcall *c, struct mono now, struct mono *deadline)
{
	if (c->silent.ns == 0)
		c->silent = mono_add_ms(now, clock_limit(SILENCE_MS));
	if (mono_reached(c->silent, now))
		unheard(c, "no response for a minute");
	else
		mono_lower(deadline, c->silent);
}
