/* See runcall.h. A channel that breaks says nothing about the command, so the one
 * question here is always what is known:
 *
 *   the script ended in order before it had begun: nothing was run (RUN_GUARDED);
 *   a word of the script says it;
 *   all else: RUN_UNHEARD, and the record on the host will tell. */
#include "backends/run/runcall.h"

#include <stdio.h>
#include <string.h>

#include "backends/os/scan.h"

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

static void
close_channel(struct runcall *c)
{
	if (c->c != NULL)
		c->t->ops->channel_close(c->c);
	c->c = NULL;
}

void
runcall_free(struct runcall *c)
{
	close_channel(c);
	runnews_free(&c->news);
	buf_free(&c->said);
}

void
runcall_lose(struct runcall *c)
{
	c->c = NULL;
}

/* --- What is known -------------------------------------------------------- */

static void
over(struct runcall *c, enum run_what what, int status, const char *why)
{
	close_channel(c);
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

	if (c->c == NULL)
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

	if (c->c != NULL)
		c->cb->output(c->arg, p, n);
}

/* --- The channel ---------------------------------------------------------- */

static void
on_data(void *arg, const char *p, size_t n)
{
	struct runcall *c = arg;

	c->silent = MONO_ZERO; /* tick knows the time */
	runnews_feed(&c->news, p, n);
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
	if (status >= 0)
		nothing_done(c, said);
	else
		c->cb->refused(c->arg, said);
}

static void
on_closed(void *arg, int status, const char *why)
{
	struct runcall *c = arg;

	c->c = NULL;
	if (!c->heard)
		on_refused(c, status, why);
	else
		unheard(c, why != NULL ? why :
		    "the remote shell that monitored it exited");
}

void
runcall_begin(struct runcall *c, struct transport *t, struct mono now)
{
	static const struct channel_cb channel_cb = {
		.data = on_data, .err = on_err, .closed = on_closed,
	};
	static const struct runnews_cb news_cb = {
		.word = on_word, .output = on_output,
	};
	const struct runorder *o = c->order;
	char token[RUNNEWS_TOKEN];

	runnews_token(token, now);
	runnews_free(&c->news);
	runnews_init(&c->news, token, &news_cb, c);
	buf_clear(&c->said);
	c->silent = mono_add_ms(now, SILENCE_MS);
	c->t = t;
	c->c = t->ops->exec(t, (const char *const *)o->argv, &channel_cb, c);
	t->ops->write(c->c, token, RUNNEWS_TOKEN - 1);
	t->ops->write(c->c, "\n", 1);
	if (o->input_len > 0)
		t->ops->write(c->c, o->input, o->input_len);
	t->ops->write(c->c, NULL, 0);
}

void
runcall_tick(struct runcall *c, struct mono now, struct mono *deadline)
{
	if (c->silent.ns == 0)
		c->silent = mono_add_ms(now, SILENCE_MS);
	if (mono_reached(c->silent, now))
		unheard(c, "no response for a minute");
	else
		mono_lower(deadline, c->silent);
}
